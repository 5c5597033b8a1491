#!/usr/bin/env bash
# Installs each package into an empty directory outside the checkout, and analyzes a spec with it.
#   scripts/release/check-dist.sh DIRECTORY   the packages that scripts/release/dist.py built
#   scripts/release/check-dist.sh --source    make install in a clone, with this checkout's release binary
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# reviews NAME PREFIX: checks that the binary under PREFIX analyzes a spec in an empty environment.
reviews() {
  local name=$1 prefix=$2 status=0
  set -- env -i "$prefix/bin/dsdesign"
  (cd "$work" && "$@" init order-platform | "$@" analyze - --fail-on critical) >"$work/report" || status=$?
  if [ "$status" != 1 ] || ! grep -q async-failover-loses-writes "$work/report"; then
    echo "dist: $name: expected exit code 1 and async-failover-loses-writes; the exit code was $status"
    exit 1
  fi
  (cd "$work" && "$@" init booking </dev/null | "$@" analyze -) >"$work/report"
  grep -q "the booking blueprint" "$work/report" || { echo "dist: $name: the blueprint has no design"; exit 1; }
  (cd "$work" && "$@" init protocol | "$@" test - --schedules 100) >"$work/report" 2>&1 ||
    grep -q "needs the programs of a PostgreSQL server" "$work/report" || { cat "$work/report"; exit 1; }
  echo "dist: $name: $(head -n 1 "$work/report")"
  ls "$prefix"/share/{man/man1/dsdesign.1*,bash-completion/completions/dsdesign,zsh/*/_dsdesign} \
    "$prefix/share/dsdesign/skills/dsdesign/SKILL.md" >/dev/null
  echo "dist: $name installs and runs"
}

if [ "$1" = --source ]; then
  git clone --quiet "file://$PWD" "$work/clone"
  # scripts/release/check-package.sh checks that a clone builds, so a second release build would add nothing.
  make -C "$work/clone" --assume-old=build install RELEASE="$PWD/.build/release/dsdesign" PREFIX="$work/prefix" \
    >"$work/log" 2>&1 || { tail -n 30 "$work/log"; exit 1; }
  reviews "a clone" "$work/prefix"
  make -s -C "$work/clone" uninstall PREFIX="$work/prefix"
  if find "$work/prefix" -type f | grep .; then
    echo "dist: make uninstall left these files"
    exit 1
  fi
  exit 0
fi

folder=$(cd "$1" && pwd)
mkdir "$work/archive"
tar -xzf "$folder"/*.tar.gz -C "$work/archive" --strip-components 1
reviews "the archive" "$work/archive"

python3 -m venv "$work/venv"
"$work/venv/bin/pip" install --quiet --disable-pip-version-check --no-index --find-links "$folder" dsdesign
reviews "the wheel" "$work/venv"

if ! command -v dpkg >/dev/null; then
  echo "dist: Debian package skipped, dpkg is not installed"
  [ "${CI:-}" != true ] || [ "$(uname)" = Darwin ] || exit 1
  exit 0
fi
root=$work/root
mkdir -p "$root/var/lib/dpkg"
PATH=$PATH:/usr/sbin:/sbin dpkg --root="$root" --log="$work/log" --force-not-root --path-include='*' \
  --install "$folder"/*.deb >/dev/null
reviews "the Debian package" "$root/usr"

if command -v lintian >/dev/null; then
  lintian --fail-on error "$folder"/*.deb
  echo "dist: the Debian package passes lintian"
else
  echo "dist: lintian skipped, it is not installed"
  [ "${CI:-}" != true ] || exit 1
fi
