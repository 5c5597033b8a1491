#!/usr/bin/env python3
"""Regenerates docs/guide/report.png, the manual's picture of the HTML report.

Usage: scripts/generate/screenshot.py DSDESIGN
"""

import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from playwright.sync_api import sync_playwright

ROOT = Path(__file__).resolve().parents[2]
SPEC = "templates/systems/order-platform.yaml"


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    tool = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        report = Path(folder) / "report.html"
        subprocess.run([tool, "analyze", SPEC, "-o", report], cwd=ROOT, check=True)
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        page = browser.new_page(viewport={"width": 1100, "height": 720})
        page.goto(report.as_uri())
        page.screenshot(path=ROOT / "docs" / "guide" / "report.png")
        browser.close()


if __name__ == "__main__":
    main()
