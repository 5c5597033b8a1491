#!/usr/bin/env python3
"""Checks the layout of the HTML report and review in Chromium, on screen and as PDF.

The verdict must be on the first screen. On a laptop, so must the marked topology; on a phone, it follows the
verdict's reasons. Each card must show the spec's lines. Diagrams must be drawn, and no label may overlap another or be
cut off. On paper, the folded details must be left out and no content may be cut off.
check-page.py checks accessibility and scripting.
"""

import argparse
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

try:
    from playwright.sync_api import Page, sync_playwright
except ImportError:
    print("check_layout: skipped, Python has no playwright")
    sys.exit(0)

SCREENS = ((1280, 800), (400, 800))
MOST_PAGES = 15
# The width of A4 without the stylesheet's margins, in CSS pixels.
PAPER_WIDTH = 688
# How much of the map must be visible without scrolling, in pixels.
MAP_HEIGHT = 200
# The width in pixels from which the topology is next to the text.
TWO_COLUMNS = 1024

OVERFLOW = "document.documentElement.scrollWidth - document.documentElement.clientWidth"
BACKGROUND = "element => getComputedStyle(element).backgroundColor"
IS_FLOATING = "svg => getComputedStyle(svg.closest('figure')).float !== 'none'"
# The labels of the visible charts that overlap, or that do not fit their box, chart or screen.
LABEL_PROBLEMS = """() => {
  const found = [], box = (element) => element.getBoundingClientRect();
  const sticksOut = (a, b) =>
    Math.max(b.left - a.left, a.right - b.right, b.top - a.top, a.bottom - b.bottom) > 1;
  const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
    && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
  for (const svg of document.querySelectorAll('figure svg')) {
    if (!svg.checkVisibility()) continue;
    const labels = [...svg.querySelectorAll('text')].filter((text) => box(text).width > 0);
    labels.forEach((label, index) => {
      const frames = [svg, label.closest('.node')?.firstElementChild, label.closest('.diagram')];
      if (frames.some((frame) => frame && sticksOut(box(label), box(frame))))
        found.push(`the label '${label.textContent}' is cut off`);
      for (const other of labels.slice(0, index).filter((text) => overlap(box(text), box(label))))
        found.push(`the labels '${other.textContent}' and '${label.textContent}' overlap`);
    });
  }
  return found;
}"""


def screen_problems(page: Page, height: int) -> Iterator[str]:
    verdict = page.locator(".verdict")
    box = verdict.bounding_box()
    if box is None or box["y"] + box["height"] > height:
        yield "the verdict is not on the first screen"
    if verdict.evaluate(BACKGROUND) == "rgba(0, 0, 0, 0)":
        yield "the verdict has no color"
    if page.locator(".topology svg text", has_text="…").count() > 0:
        yield "a label of the topology is truncated"
    # The open problems of a proposal come before its topology, which can then be on the second screen.
    screens = 1 + page.locator(".verdict + ul").count()
    for topology in page.locator(".topology svg:visible").all():
        box = topology.bounding_box()
        if box and box["x"] + box["width"] > page.evaluate("innerWidth"):
            yield "the topology is wider than the screen"
        if page.evaluate("innerWidth") < TWO_COLUMNS:
            reasons = [each.bounding_box() for each in page.locator(".verdict ~ :is(p, ul, ol):visible").all()]
            if box is None or any(reason and reason["y"] > box["y"] for reason in reasons):
                yield "the topology comes before the reasons for the verdict"
        elif page.get_by_role("heading", name="Decision", exact=True).count() > 0:
            table = page.locator("table", has=page.locator("th", has_text="result")).first.bounding_box()
            if table is None or table["y"] > screens * height:
                yield "the review's requirements are not on the first screen"
            if topology.evaluate(IS_FLOATING):
                yield "the review's topology narrows the text after it"
        elif box is None or box["y"] + min(box["height"], MAP_HEIGHT) > screens * height:
            yield "the topology is not on the first screen"
    if page.evaluate(OVERFLOW) > 0:
        yield "the page scrolls sideways"
    yield from page.evaluate(LABEL_PROBLEMS)
    if page.locator(".diagram-source:not(figure + *)").count() > 0:
        yield "a diagram is shown only as source"
    cards = page.locator(".finding").count()
    if page.locator(".finding:has(.source mark:visible)").count() != cards:
        yield "a card does not show the spec's lines"


def page_count(pdf: bytes) -> int:
    return len(re.findall(rb"/Type\s*/Page\b", pdf))


def paper_problems(page: Page, pdf: Path | None) -> Iterator[str]:
    page.emulate_media(media="print")
    page.set_viewport_size({"width": PAPER_WIDTH, "height": 1000})
    if page.evaluate(OVERFLOW) > 0:
        yield "content is wider than the paper"
    if page.locator("nav:visible, form:visible").count() > 0:
        yield "controls are printed"
    if page.locator(".more:visible").count() > 0:
        yield "folded details are printed"
    pages = page_count(page.pdf(path=pdf, format="A4"))
    if pages > MOST_PAGES:
        yield f"it has {pages} pages"


def problems(page: Page, file: Path, output: Path | None) -> Iterator[str]:
    page.emulate_media(media="screen")
    page.goto(file.as_uri())
    for width, height in SCREENS:
        page.set_viewport_size({"width": width, "height": height})
        for problem in screen_problems(page, height):
            yield f"{file.stem} at {width} pixels: {problem}"
        if output:
            page.screenshot(path=output / f"{file.stem}-{width}.png", full_page=True)
    for problem in paper_problems(page, output / f"{file.stem}.pdf" if output else None):
        yield f"{file.stem} as PDF: {problem}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dsdesign")
    parser.add_argument("specs", nargs="+", type=Path)
    parser.add_argument("--screens", type=Path, help="keep screenshots and PDFs in this directory")
    options = parser.parse_args()
    names = ("chromium", "chromium-browser", "google-chrome")
    chromium = next(filter(None, map(shutil.which, names)), None)
    if chromium is None:
        print("check_layout: skipped, Chromium is not installed")
        return 0
    if options.screens:
        options.screens.mkdir(parents=True, exist_ok=True)
    found: list[str] = []
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=chromium).new_page()
        for spec in options.specs:
            for command in (["analyze", "--evidence", "none"], ["review"]):
                file = Path(folder) / f"{spec.stem}-{command[0]}.html"
                arguments = [*command, spec, "--format", "html", "-o", file]
                subprocess.run([options.dsdesign, *arguments], check=True)
                found += problems(page, file, options.screens)
    for problem in found:
        print(problem)
    print(f"check_layout: {2 * len(options.specs)} pages, {len(found)} problems")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
