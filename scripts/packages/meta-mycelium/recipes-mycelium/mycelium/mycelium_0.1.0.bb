# nooelint: oelint.var.mandatoryvar.HOMEPAGE,oelint.var.suggestedvar.BUGTRACKER,oelint.var.bbclassextend
# The project has no public home page, and its runtime is prebuilt for the target.
SUMMARY = "Node for a network that manages itself"
DESCRIPTION = "Mycelium joins machines into one network that runs components, containers and virtual machines. \
               This package includes its Java runtime."
SECTION = "net"
# Mycelium, the Java runtime and the libraries that NOTICE lists.
LICENSE = "Apache-2.0 & BSD-3-Clause & CC0-1.0 & EPL-2.0 & GPL-2.0-with-classpath-exception & MIT & MPL-2.0"
LIC_FILES_CHKSUM = "file://LICENSE;md5=${MYCELIUM_LICENSE_MD5}"

CVE_PRODUCT = "mycelium"

require mycelium-archives.inc

SRC_URI = "${MYCELIUM_URL}/${BP}-linux-${TARGET_ARCH}.tgz;name=${TARGET_ARCH}"
# An archive beside the layer comes first. As a mirror, because BitBake verifies no checksum of a file:// URL.
# nooelint: oelint.vars.bbvars.PREMIRRORS
PREMIRRORS:prepend = "https?://.*/.* file://${THISDIR}/../../../ "

S = "${UNPACKDIR}/${BP}-linux-${TARGET_ARCH}"

inherit features_check systemd useradd

COMPATIBLE_HOST = "(aarch64|riscv64).*-linux$"
REQUIRED_DISTRO_FEATURES = "systemd"

USERADD_PACKAGES = "${PN}"
USERADD_PARAM:${PN} = "--system --user-group --no-create-home --home-dir ${localstatedir}/lib/mycelium --shell /bin/false mycelium"

SYSTEMD_SERVICE:${PN} = "mycelium.service"

do_configure[noexec] = "1"
do_compile[noexec] = "1"

do_install() {
    install -d ${D}${libdir}/mycelium ${D}${bindir}
    cp -R --no-dereference --preserve=mode,links ${S}/. ${D}${libdir}/mycelium
    ln -sr ${D}${libdir}/mycelium/mycelium ${D}${bindir}/mycelium
    install -D -m 0644 ${S}/share/systemd/mycelium.service ${D}${systemd_system_unitdir}/mycelium.service
}

# The runtime is prebuilt and stripped, and its libraries are private.
INHIBIT_PACKAGE_DEBUG_SPLIT = "1"
INHIBIT_PACKAGE_STRIP = "1"
INHIBIT_SYSROOT_STRIP = "1"
EXCLUDE_FROM_SHLIBS = "1"
# nooelint: oelint.vars.mispell.unknown
SKIP_FILEDEPS = "1"

RDEPENDS:${PN} += "bash coreutils grep libgcc libstdc++ libzstd sed util-linux-flock util-linux-setsid zlib"
