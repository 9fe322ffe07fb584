#!/bin/sh
# Compiles the library that QEMU is started with into the given directory, for each architecture that has a compiler.
# Without its library, the component ram compares pages instead.
set -eu
mkdir -p "$1"
for arch in x86_64 aarch64 riscv64; do
    compiler=$arch-linux-gnu-gcc
    [ "$arch" != "$(uname -m)" ] || compiler=cc
    if command -v "$compiler" >/dev/null; then
        "$compiler" -shared -fPIC -O2 -s -Wall -Wextra -Werror -o "$1/watch-pages-$arch.so" "$(dirname "$0")/watch-pages.c" -ldl
    elif [ "$compiler" = cc ]; then
        echo "No C compiler (cc): the component ram is built without its library, and compares pages instead."
    fi
done
