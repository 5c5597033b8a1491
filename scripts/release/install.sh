#!/usr/bin/env bash
# Installs the binary, man pages, shell completions and agent skill under a prefix.
#   scripts/release/install.sh DSDESIGN PREFIX
#   scripts/release/install.sh --remove PREFIX
set -euo pipefail
program=$1
prefix=$2
manuals=$(dirname "$0")/../../man

# put MODE PATH COMMAND...: installs the command's output as PATH.
put() {
  local mode=$1 path=$prefix/$2
  shift 2
  if [ "$program" = --remove ]; then
    rm -f "$path"
    return
  fi
  install -d "$(dirname "$path")"
  "$@" >"$path.new"
  chmod "$mode" "$path.new"
  mv -f "$path.new" "$path"
}

put 755 bin/dsdesign cat "$program"
for page in "$manuals"/*.[0-9]; do put 644 "share/man/man${page##*.}/${page##*/}" cat "$page"; done
put 644 share/bash-completion/completions/dsdesign "$program" --generate-completion-script bash
put 644 share/zsh/site-functions/_dsdesign "$program" --generate-completion-script zsh
put 644 share/fish/vendor_completions.d/dsdesign.fish "$program" --generate-completion-script fish
put 644 share/dsdesign/skills/dsdesign/SKILL.md "$program" mcp --skill
