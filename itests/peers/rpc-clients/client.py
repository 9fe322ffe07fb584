"""Uses a node's RPC API through ipfshttpclient, and prints the CID of a directory. Arguments: PORT TOKEN DIRECTORY."""
import io
import pathlib
import sys
import tempfile
import unittest
import warnings

import ipfshttpclient

port, token, directory = sys.argv[1:]
check = unittest.TestCase()
# The client warns of every Kubo after 0.8.
warnings.simplefilter("ignore", ipfshttpclient.exceptions.VersionMismatch)
address = f"/ip4/127.0.0.1/tcp/{port}/http"

with check.assertRaises(ipfshttpclient.exceptions.Error):
    ipfshttpclient.connect(address).id()

with ipfshttpclient.connect(address, auth=("any", token)) as ipfs:
    check.assertIn("mycelium", ipfs.id()["AgentVersion"])
    root = ipfs.add(directory, recursive=True, raw_leaves=True)[-1]["Hash"]
    check.assertEqual(ipfs.cat(f"{root}/a/deep/1", offset=1, length=2), b"ne")
    check.assertEqual([link["Name"] for link in ipfs.ls(root)["Objects"][0]["Links"]], ["a", "b"])
    with tempfile.TemporaryDirectory() as target:
        ipfs.get(root, target=target)
        check.assertEqual(pathlib.Path(target, root, "a/deep/1").read_text(), "one")

    file = ipfs.add(io.BytesIO(b"python"), pin=False)["Hash"]
    ipfs.pin.add(file, recursive=False)
    ipfs.pin.add(file)
    check.assertEqual(ipfs.pin.ls(type="recursive")["Keys"][file]["Type"], "recursive")
    ipfs.pin.rm(file)
    check.assertEqual(ipfs.get_json(ipfs.add_json({"a": 1})), {"a": 1})
    block = ipfs.block.put(io.BytesIO(b"block"))["Key"]
    check.assertEqual(ipfs.block.get(block), b"block")
    value = ipfs.dag.put(io.BytesIO(b'{"a": 1}'))["Cid"]["/"]
    check.assertEqual(ipfs.dag.get(value)["a"], 1)

    with check.assertRaisesRegex(ipfshttpclient.exceptions.ErrorResponse, "does not offer the option trickle"):
        ipfs.add(io.BytesIO(b"python"), trickle=True)
    # This error follows the first value, and so the status.
    twice = str(pathlib.Path(directory, "b/2"))
    with check.assertRaises(ipfshttpclient.exceptions.Error):
        ipfs.add(twice, twice, wrap_with_directory=True)

print(root)
