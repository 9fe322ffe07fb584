#!/usr/bin/env bash
# Installs Mycelium for one user, or brings it up to date; without root. --help tells more.
set -euo pipefail

version='@VERSION@'
url='@URL@'
# For which there are archives; `any` has no Java of its own.
machines='@MACHINES@'
# Who signed them: an Ed25519 key as OpenSSH has it.
key='@KEY@'

usage() {
  cat <<USAGE
Usage: install.sh [--from URL-OR-DIRECTORY] [--to DIRECTORY] [--uninstall]
  --from       where the archives of Mycelium $version are (default: ${url:-the directory of this script})
  --to         gets bin/mycelium, lib/mycelium, and its man page and completion in share/ (default: ~/.local)
  --uninstall  removes these; the data of nodes stays in their homes, such as ~/.mycelium/node
USAGE
}
fail() { echo "install.sh: $*" >&2; exit 1; }
misused() { echo "install.sh: $*" >&2; usage >&2; exit 64; }

# fetch NAME: into the folder of this run.
fetch() {
  case $from in
    *://*)
      if command -v curl >/dev/null; then
        curl -fsSL --retry 2 -o "$new/$1" "$from/$1"
      else
        wget -nv -O "$new/$1" "$from/$1"
      fi ;;
    *) cp "$from/$1" "$new/$1" ;;
  esac || fail "$from/$1 could not be downloaded; nothing was changed."
}

# Whether the key signed the file: OpenSSL can tell from version 3 on, OpenSSH from version 8.1 on.
verify() {
  if [[ $(openssl version 2>/dev/null) == 'OpenSSL '[3-9]* ]]; then
    sed '/^--/d' "$1.sig" | openssl base64 -d | tail -c 64 >"$new/signature"
    { printf 'SSHSIG\0\0\0\4file\0\0\0\0\0\0\0\6sha512\0\0\0\100'; openssl dgst -sha512 -binary "$1"; } >"$new/signed"
    { echo '-----BEGIN PUBLIC KEY-----'
      { printf '\60\52\60\5\6\3\53\145\160\3\41\0'; echo "$key" | openssl base64 -d | tail -c 32; } | openssl base64
      echo '-----END PUBLIC KEY-----'; } >"$new/key"
    openssl pkeyutl -verify -pubin -inkey "$new/key" -rawin -in "$new/signed" -sigfile "$new/signature"
  else
    echo "mycelium ssh-ed25519 $key" >"$new/key"
    ssh-keygen -Y verify -f "$new/key" -I mycelium -n file -s "$1.sig" <"$1"
  fi >"$new/why" 2>&1
}

# link FILE NAME: in one step, whatever stood there.
link() {
  mkdir -p "${2%/*}"
  ln -s "$1" "$2.$$"
  mv -f "$2.$$" "$2"
}

install() {
  local machine name before there
  machine=$(uname -s | tr '[:upper:]' '[:lower:]')-$(uname -m)
  [[ $machines == *" $machine "* ]] || machine=any
  name=mycelium-$version-$machine.tgz
  before=$(readlink "$bin" || true)
  [ ! -e "$bin" ] || [[ $before == "$lib"/* ]] || fail "$bin exists and was not installed by this script; choose another directory with --to."

  mkdir -p "$lib" 2>/dev/null || fail "$lib cannot be created; choose another directory with --to."
  new=$(mktemp -d "$lib/new.XXXXXX") || fail "$lib cannot be written; choose another directory with --to."
  trap 'rm -rf "$new"' EXIT
  command -v openssl ssh-keygen >/dev/null || fail "signatures cannot be checked here; install openssl first. Nothing was changed."
  fetch "$name"
  fetch "$name.sig"
  verify "$new/$name" || fail "$name has an invalid signature: it is damaged or forged ($(tail -n 1 "$new/why")).
Nothing was changed."
  mkdir "$new/it"
  tar -xzf "$new/$name" -C "$new/it" --strip-components 1 \
    || fail "it could not be unpacked; check that $to has 200 MB of free space. Nothing was changed."
  # Java starts if it can tell that no node runs in a home that is none.
  there=0
  "$new/it/mycelium" --home "$new/none" node status >"$new/why" 2>&1 || there=$?
  [ $there = 69 ] || fail "it does not run on this host, so nothing was changed: $(<"$new/why")"

  there=$lib/$version.${new##*.}
  mv "$new/it" "$there"
  link "$there/mycelium" "$bin" || { rm -rf "$there"; fail "$bin cannot be written; nothing was changed."; }
  link "$there/share/man/man1/mycelium.1" "$to/share/man/man1/mycelium.1"
  link "$there/share/bash-completion/completions/mycelium" "$to/share/bash-completion/completions/mycelium"
  link "$there/share/zsh/site-functions/_mycelium" "$to/share/zsh/site-functions/_mycelium"
  # The one before stays until the next time: a node may still run from it.
  for name in "$lib"/*; do
    [ "$name" = "$there" ] || [ "$name/mycelium" = "$before" ] || rm -rf "$name"
  done

  echo "Mycelium $version is installed: $bin"
  # On these, which are mostly slow hosts, the first node creates the AOT cache in the background.
  if [[ $machine != linux-aarch64 && $machine != linux-riscv64 ]]; then
    "$bin" train >"$there/train.log" 2>&1 </dev/null && rm "$there/train.log" \
      || echo "Nodes boot more slowly without the AOT cache; $there/train.log says why it is missing. To retry: mycelium train"
  fi
  [ -z "$before" ] || echo "Restart a running node to use it: mycelium node stop, mycelium up"
  [[ :$PATH: == *":$to/bin:"* ]] || echo "Add it to your PATH: export PATH=\"$to/bin:\$PATH\""
}

uninstall() {
  [[ $(readlink "$bin") == "$lib"/* ]] || fail "this script did not install Mycelium in $to; choose another directory with --to."
  ! "$bin" node status >/dev/null 2>&1 || fail "a node is running; stop it first with: mycelium node stop"
  rm -f "$bin" "$to"/share/{man/man1/mycelium.1,bash-completion/completions/mycelium,zsh/site-functions/_mycelium}
  rm -rf "$lib"
  echo "Mycelium is uninstalled. The data of nodes remains in their homes, such as ~/.mycelium/node."
}

# All of the script is here before anything is done, also when it comes through a pipe that is cut.
main() {
  local what=install
  from=$url to=$HOME/.local
  [ -n "$from" ] || from=$(cd "$(dirname "${BASH_SOURCE[0]:-.}")" && pwd)
  while [ $# -gt 0 ]; do
    case $1 in
      --from) from=${2:-}; [ -n "$from" ] || misused "--from needs a URL or a directory."; shift ;;
      --to) to=${2:-}; [ -n "$to" ] || misused "--to needs a directory."; shift ;;
      --uninstall) what=uninstall ;;
      -h|--help) usage; exit 0 ;;
      *) misused "unknown argument $1." ;;
    esac
    shift
  done
  [[ $to == /* ]] || to=$PWD/$to
  bin=$to/bin/mycelium lib=$to/lib/mycelium
  $what
}

main "$@"
