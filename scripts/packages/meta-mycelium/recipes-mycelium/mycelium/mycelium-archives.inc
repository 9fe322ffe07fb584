# `./mycelium dist` fills in this file in its copy of the layer.

# Where the archives are published.
MYCELIUM_URL ?= "@URL@"
MYCELIUM_LICENSE_MD5 = "@LICENSE@"

SRC_URI[aarch64.sha256sum] = "@aarch64@"
SRC_URI[riscv64.sha256sum] = "@riscv64@"
