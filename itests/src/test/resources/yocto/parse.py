"""Parses the layer with BitBake, fetches and unpacks its archive, and runs do_install.

Usage: parse.py LAYER ARCH WORK-DIRECTORY. The classes of openembedded-core are empty stand-ins.
"""
import glob
import os
import subprocess
import sys
import types

# BitBake imports it, but its Python package leaves it out.
for name in ("hashserv", "hashserv.client"):
    sys.modules[name] = types.ModuleType(name)
import bb.data
import bb.fetch2
import bb.parse
import bb.siggen

layer, arch, work = sys.argv[1:]
os.makedirs(f"{work}/classes")
for name in ("base", "features_check", "systemd", "useradd"):
    open(f"{work}/classes/{name}.bbclass", "w").close()

data = bb.data.init()
bb.parse.siggen = bb.siggen.init(data)
for name, value in {
    "BBPATH": work, "TOPDIR": work, "LAYERDIR": layer, "__bbclasstype": "recipe", "TARGET_ARCH": arch,
    "DL_DIR": f"{work}/downloads", "UNPACKDIR": f"{work}/sources", "D": f"{work}/image", "PATH": os.environ["PATH"],
    "PERSISTENT_DIR": work, "FILESPATH": work, "BB_STRICT_CHECKSUM": "1", "BB_NO_NETWORK": "1",
    "BP": "${PN}-${PV}",
    "THISDIR": "${@os.path.dirname(d.getVar('FILE'))}",
    "bindir": "/usr/bin", "libdir": "/usr/lib", "localstatedir": "/var",
    "systemd_system_unitdir": "/usr/lib/systemd/system",
}.items():
    data.setVar(name, value)
data = bb.parse.handle(f"{layer}/conf/layer.conf", data)
(recipe,) = glob.glob(data.getVar("BBFILES").strip())
name, version, _ = bb.parse.vars_from_file(recipe, data)
data.setVar("PN", name)
data.setVar("PV", version)
data = bb.parse.handle(recipe, data)[""]

os.makedirs(data.getVar("UNPACKDIR"))
fetch = bb.fetch2.Fetch(data.getVar("SRC_URI").split(), data)
fetch.download()
fetch.unpack(data.getVar("UNPACKDIR"))
subprocess.run(["sh", "-ec", data.getVar("do_install")], check=True)
for name in ("LIC_FILES_CHKSUM", "SYSTEMD_SERVICE:mycelium", "USERADD_PARAM:mycelium"):
    print(name, "=", data.getVar(name))
