#!/usr/bin/env python3
"""Runs the steps of the action, the GitLab job and the hook on a repository of its own.

    "$(scripts/test/venv.sh pyyaml pre-commit check-jsonschema)/python" scripts/check/check-ci.py DSDESIGN [WHEEL]

The code hosts are played by a server on loopback that keeps comments. With WHEEL the action installs that.
"""
import http.server
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import urllib.parse

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[2]
TOOLS = pathlib.Path(sys.executable).parent
FILE = "design/my system.dsdesign.yaml"
SAFE = """\
dsdesign: 1
system: {name: Bank}
topology: {regions: {eu: {zones: [a, b, c]}}}
stores:
  db:
    product: postgresql
    settings: {synchronous_standby_names: "ANY 1 (b, c)"}
    replicas: [eu/a, eu/b, eu/c]
    failover: {mode: automatic, fencing: stonith}
data: {balance: {store: db, class: money}}
operations:
  pay: {reads: [balance], writes: [balance], guard: row-lock, requirements: {data_loss: none}}
"""
LOSSY = SAFE.replace("ANY 1 (b, c)", "")
BACKED_UP = {"design/main.tf": 'resource "aws_db_instance" "db" {\n  engine = "postgres"\n  backup_retention_period = 7\n}\n'}
NOT_BACKED_UP = {"design/main.tf": BACKED_UP["design/main.tf"].replace("7", "0")}
NO_BACKUP = "replication-instead-of-backup"
LOSS = "async-failover-loses-writes"


class Host(http.server.BaseHTTPRequestHandler):
    """The comments of one pull request, as GitHub and GitLab serve them."""
    comments = []
    foreign = set()  # the positions of comments by another account
    LIST = r"/repos/a/b/issues/7/comments|/projects/1/merge_requests/7/notes"
    ONE = r"(?:/repos/a/b/issues/comments|/projects/1/merge_requests/7/notes)/(\d+)"

    def serve(self):
        path = urllib.parse.urlparse(self.path).path
        text = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        body = text and (json.loads(text)["body"] if "/repos/" in path else urllib.parse.parse_qs(text)["body"][0])
        one, status = re.fullmatch(self.ONE, path), 200
        token = self.headers["PRIVATE-TOKEN"] or self.headers.get("Authorization", "").removeprefix("Bearer ")
        us = {"id": 1, "login": "ada" if token == "personal" else "github-actions[bot]"}
        authors = [{"id": 2, "login": "other"} if i in self.foreign else us for i in range(len(self.comments))]
        page = int(urllib.parse.parse_qs(urllib.parse.urlparse(self.path).query).get("page", ["1"])[0])
        reply = [{"id": i, "body": text, "user": authors[i], "author": authors[i]}
                 for i, text in enumerate(self.comments)][100 * (page - 1):100 * page]
        if token not in ("good", "personal"):
            status = 403
        elif path == "/user":
            # A workflow's token cannot look up its account.
            status, reply = 200 if token == "personal" or self.headers["PRIVATE-TOKEN"] else 403, us
        elif one and self.command == ("PATCH" if "/repos/" in path else "PUT"):
            self.comments[int(one[1])] = body
        elif not re.fullmatch(self.LIST, path):
            status = 404
        elif self.command == "POST":
            self.comments.append(body)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(reply).encode())

    do_GET = do_POST = do_PATCH = do_PUT = serve

    def log_message(self, *_):
        pass


def run(command, folder, **variables):
    kept = {name: os.environ[name] for name in ("PATH", "LD_LIBRARY_PATH") if name in os.environ}
    people = {f"GIT_{role}_{part}": "check" for role in ("AUTHOR", "COMMITTER") for part in ("NAME", "EMAIL")}
    return subprocess.run(command, cwd=folder, env={**kept, **people, "HOME": str(WORK), **variables}, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def git(folder, *arguments):
    done = run(["git", *arguments], folder)
    assert done.returncode == 0, done.stdout
    return done.stdout.strip()


def commit(folder, text):
    """`text` is the spec, or the files that replace the design folder."""
    shutil.rmtree((folder / FILE).parent, ignore_errors=True)
    (folder / FILE).parent.mkdir()
    for path, content in (text if isinstance(text, dict) else {FILE: text}).items():
        (folder / path).write_text(content)
    git(folder, "add", "--all")
    git(folder, "commit", "--allow-empty", "-m", "change")
    return git(folder, "rev-parse", "HEAD")


def pull_request(before, after):
    """A checkout of depth 1, as CI makes it, and the commit that it is compared with."""
    folder = pathlib.Path(tempfile.mkdtemp(dir=WORK))
    origin = folder / "origin"
    git(folder, "init", "origin")
    git(origin, "commit", "--allow-empty", "-m", "begin")
    base = commit(origin, before) if before else git(origin, "rev-parse", "HEAD")
    commit(origin, after)
    git(folder, "clone", "--depth", "1", f"file://{origin}", "checkout")
    return folder / "checkout", base


def action(before, after, token="good", **inputs):
    checkout, base = pull_request(before, after)
    definition = yaml.safe_load((ROOT / "action.yml").read_text())
    values = {f"inputs.{name}": entry["default"] for name, entry in definition["inputs"].items()}
    values.update({f"inputs.{name}": value for name, value in {"file": FILE, "token": token, **inputs}.items()})
    values["inputs.file"] = values["inputs.file"].format(checkout=checkout)
    values.update({"github.event.pull_request.base.sha": base, "github.event.pull_request.number": "7"})
    files = {f"GITHUB_{name}": checkout.parent / name for name in ("PATH", "OUTPUT", "STEP_SUMMARY")}
    for path in files.values():
        path.touch()
    for step in definition["runs"]["steps"]:
        own = {name: values[text.strip("${} ")] for name, text in step["env"].items()}
        path = os.pathsep.join([*files["GITHUB_PATH"].read_text().splitlines(), os.environ["PATH"]])
        done = run(["bash", "-eo", "pipefail", "-c", step["run"]], checkout, **own, **files, PATH=path,
                   GITHUB_ACTION_PATH=ROOT, GITHUB_API_URL=URL, GITHUB_REPOSITORY="a/b", RUNNER_TEMP=checkout.parent)
        if done.returncode:
            break
    return done, checkout


def check_action(wheel):
    Host.comments[:] = ["Looks good"]
    done, _ = action(SAFE, SAFE + "# a remark\n", package=wheel)
    assert done.returncode == 0 and len(Host.comments) == 1, done.stdout
    done, checkout = action(SAFE, LOSSY, sarif="out.sarif")
    assert done.returncode == 1 and f"::error file={FILE},line=7" in done.stdout, done.stdout
    assert "A guarantee got weaker" in Host.comments[1] and LOSS in (checkout / "out.sarif").read_text()
    assert (checkout.parent / "OUTPUT").read_text() == "weaker=true\n"
    done, _ = action(LOSSY, LOSSY + "# a remark\n")
    assert done.returncode == 0 and len(Host.comments) == 2 and "weaker" not in Host.comments[1], done.stdout
    done, checkout = action(None, LOSSY, token="of a fork")
    assert done.returncode == 1 and "could not comment" in done.stdout, done.stdout
    assert LOSS in (checkout.parent / "STEP_SUMMARY").read_text()


def gitlab(before, after, **variables):
    checkout, base = pull_request(before, after)
    job = yaml.safe_load((ROOT / "ci/gitlab.yml").read_text())["dsdesign"]
    done = run(["bash", "-eo", "pipefail", "-c", "\n".join(job["script"])], checkout,
               **{**job["variables"], "DSDESIGN_FILE": FILE, **variables}, DSDESIGN_TOKEN="good", CI_API_V4_URL=URL,
               CI_MERGE_REQUEST_PROJECT_ID="1", CI_MERGE_REQUEST_IID="7", CI_MERGE_REQUEST_DIFF_BASE_SHA=base)
    if done.returncode == 2:
        return done, None
    assert all((checkout / path).exists() for path in job["artifacts"]["paths"]), done.stdout
    return done, json.loads((checkout / job["artifacts"]["reports"]["codequality"]).read_text())


def check_gitlab():
    Host.comments[:] = ["Looks good"]
    done, report = gitlab(SAFE, LOSSY)
    assert done.returncode == 1 and "A guarantee got weaker" in Host.comments[1], done.stdout
    assert (report[0]["check_name"], report[0]["location"]) == (LOSS, {"path": FILE, "lines": {"begin": 7}}), report
    done, _ = gitlab(LOSSY, SAFE)
    assert done.returncode == 0 and len(Host.comments) == 2 and "No guarantee got weaker" in Host.comments[1], done.stdout
    assert gitlab(None, LOSSY)[0].returncode == 1


def check_moved_spec():
    padded = SAFE + "".join(f"# remark {number}\n" for number in range(200))
    for before, file in [(SAFE, "{checkout}/" + FILE), ({"design/old.yaml": SAFE}, FILE), ({"design/old.yaml": padded}, FILE)]:
        done, checkout = action(before, LOSSY, file=file, **{"fail-on": "never"})
        assert done.returncode == 1 and (checkout.parent / "OUTPUT").read_text() == "weaker=true\n", done.stdout
        if file == FILE:
            assert gitlab(before, LOSSY, DSDESIGN_FAIL_ON="never")[0].returncode == 1
    (WORK / "elsewhere.yaml").write_text(LOSSY)
    for done, _ in [action(SAFE, SAFE, file=str(WORK / "elsewhere.yaml")), gitlab(SAFE, SAFE, DSDESIGN_FILE=str(WORK / "elsewhere.yaml"))]:
        assert done.returncode == 2 and "outside the repository" in done.stdout, done.stdout


def check_booleans():
    for value, code in [("yes", 1), ("True", 1), ("no", 0), ("ture", 2), ("", 2)]:
        for done, _ in [action(SAFE, LOSSY, **{"fail-on": "never", "fail-on-weaker": value}),
                        gitlab(SAFE, LOSSY, DSDESIGN_FAIL_ON="never", DSDESIGN_FAIL_ON_WEAKER=value)]:
            assert done.returncode == code and ("must be true or false" in done.stdout) == (code == 2), done.stdout


def check_comment_author():
    quoted = f"<!-- dsdesign: {FILE} -->\nI copied this."
    for job in [action, lambda *specs: action(*specs, token="personal"), gitlab]:
        Host.comments[:], Host.foreign = [quoted], {0}
        job(SAFE, LOSSY)
        job(LOSSY, SAFE)
        Host.foreign = set()
        assert len(Host.comments) == 2 and Host.comments[0] == quoted and "No guarantee" in Host.comments[1], Host.comments


def check_long_discussion():
    for job in [action, gitlab]:
        Host.comments[:] = ["Looks good"] * 200
        job(SAFE, LOSSY)
        job(LOSSY, SAFE)
        assert len(Host.comments) == 201 and "No guarantee" in Host.comments[200], Host.comments[200:]


def check_stage():
    assert yaml.safe_load((ROOT / "ci/gitlab.yml").read_text())["dsdesign"].get("stage") == "test"


def check_sarif_folder():
    done, checkout = action(SAFE, SAFE, sarif="new/folder/out.sarif")
    assert done.returncode == 0 and (checkout / "new/folder/out.sarif").exists(), done.stdout
    done, _ = action(SAFE, SAFE, sarif="design")
    assert done.returncode == 2 and "design: error" in done.stdout, done.stdout


def check_scan():
    for before, after, code in [(BACKED_UP, NOT_BACKED_UP, 1), (NOT_BACKED_UP, NOT_BACKED_UP, 0), (None, NOT_BACKED_UP, 1)]:
        for job in [lambda: action(before, after, scan="design\n"), lambda: action(before, after, scan="."),
                    lambda: gitlab(before, after, DSDESIGN_SCAN="design")]:
            Host.comments[:] = []
            done, _ = job()
            assert done.returncode == code and (NO_BACKUP in "".join(Host.comments)) == bool(code), done.stdout


def check_hook():
    hooks = WORK / "hooks"
    shutil.copytree(ROOT / "ci", hooks / "ci")
    shutil.copy(ROOT / ".pre-commit-hooks.yaml", hooks)
    git(hooks, "init")
    config = {"repos": [{"repo": str(hooks), "rev": commit(hooks, ""), "hooks": [{"id": "dsdesign"}]}]}
    checkout, _ = pull_request(None, SAFE)
    (checkout / ".pre-commit-config.yaml").write_text(yaml.safe_dump(config))
    assert run([TOOLS / "pre-commit", "install"], checkout).returncode == 0
    for text, refusal in [(SAFE + "# a remark\n", None), (LOSSY, "got weaker"), (SAFE + "stors: {}\n", "stors")]:
        (checkout / FILE).write_text(text)
        git(checkout, "add", "--all")
        done = run(["git", "commit", "-m", "change"], checkout)
        assert (done.returncode != 0) == bool(refusal) and (refusal or "Passed") in done.stdout, done.stdout
    (checkout / FILE).unlink()
    (checkout / "system.yaml").write_text(LOSSY)
    git(checkout, "add", "--all")
    assert "got weaker" in run(["git", "commit", "-m", "rename"], checkout).stdout

    config["repos"][0]["hooks"] = [{"id": "dsdesign-scan", "args": ["design"]}]
    for before, refused in [(BACKED_UP, True), (NOT_BACKED_UP, False)]:
        checkout, _ = pull_request(None, before)
        (checkout / ".pre-commit-config.yaml").write_text(yaml.safe_dump(config))
        assert run([TOOLS / "pre-commit", "install"], checkout).returncode == 0
        (checkout / "design/main.tf").write_text(NOT_BACKED_UP["design/main.tf"] + "# a remark\n")
        git(checkout, "add", "--all")
        done = run(["git", "commit", "-m", "change"], checkout)
        assert (done.returncode != 0) == refused and (NO_BACKUP if refused else "Passed") in done.stdout, done.stdout


def check_schemas():
    for schema, path in [("github-actions", "action.yml"), ("gitlab-ci", "ci/gitlab.yml"), ("github-workflows", ".github/workflows/release.yml")]:
        done = run([TOOLS / "check-jsonschema", "--builtin-schema", f"vendor.{schema}", path], ROOT)
        assert done.returncode == 0, done.stdout


with tempfile.TemporaryDirectory() as temporary, http.server.HTTPServer(("127.0.0.1", 0), Host) as server:
    WORK, URL = pathlib.Path(temporary), f"http://127.0.0.1:{server.server_port}"
    threading.Thread(target=server.serve_forever, daemon=True).start()
    (WORK / "bin").mkdir()
    (WORK / "bin/dsdesign").symlink_to(pathlib.Path(sys.argv[1]).resolve())
    os.environ["PATH"] = f"{WORK / 'bin'}{os.pathsep}{os.environ['PATH']}"
    check_schemas()
    check_action(str(pathlib.Path(sys.argv[2]).resolve()) if sys.argv[2:] else "")
    check_gitlab()
    check_moved_spec()
    check_booleans()
    check_comment_author()
    check_long_discussion()
    check_stage()
    check_sarif_folder()
    check_scan()
    check_hook()
    print("ci: the action, the GitLab job and the hook do their steps")
