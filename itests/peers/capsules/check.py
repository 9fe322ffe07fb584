"""Checks Mycelium's exports with other projects' libraries. Each check prints one JSON value, or fails."""

import json
import sys
import time


def cose_verifies(encoded, key_hex, detached=None):
    from pycose.keys import OKPKey
    from pycose.keys.curves import Ed25519
    from pycose.messages import Sign1Message

    message = Sign1Message.decode(encoded)
    message.key = OKPKey(crv=Ed25519, x=bytes.fromhex(key_hex))
    return message.verify_signature(detached_payload=detached), message


def cose(path, key_hex):
    import cbor2

    encoded = open(path, "rb").read()
    valid, message = cose_verifies(encoded, key_hex)
    assert valid
    assert not cose_verifies(encoded[:-70] + bytes([encoded[-70] ^ 1]) + encoded[-69:], key_hex)[0]
    return {"kind": cbor2.loads(message.payload)["kind"]}


def in_toto(path, key_hex):
    from google.protobuf import json_format
    from in_toto_attestation.predicates.provenance.v1.provenance_pb2 import Provenance
    from in_toto_attestation.v1 import statement_pb2
    from in_toto_attestation.v1.statement import Statement
    from securesystemslib.dsse import Envelope
    from securesystemslib.signer import SSlibKey

    envelope = Envelope.from_dict(json.load(open(path)))
    (key_id,) = envelope.signatures
    envelope.verify([SSlibKey(key_id, "ed25519", "ed25519", {"public": key_hex})], 1)
    Statement.copy_from_pb(json_format.Parse(envelope.payload, statement_pb2.Statement())).validate()
    statement = json.loads(envelope.payload)
    provenance = json_format.ParseDict(statement["predicate"], Provenance())
    assert provenance.build_definition.build_type and provenance.run_details.builder.id
    return {subject["name"]: subject["digest"]["sha256"] for subject in statement["subject"]}


def prov(path):
    from prov.model import ProvDocument

    document = ProvDocument.deserialize(path, format="json")
    assert ProvDocument.deserialize(content=document.serialize(format="json"), format="json") == document
    declared = {record.identifier for record in document.get_records() if record.is_element()}
    counts = {}
    for record in document.get_records():
        if record.is_relation():
            assert all(value in declared for _, value in record.formal_attributes[:2]), record
        counts[record.get_type().localpart] = counts.get(record.get_type().localpart, 0) + 1
    return counts


def capsule_verifies(block):
    import cbor2

    capsule = cbor2.loads(block)
    key_id = cbor2.loads(cbor2.loads(capsule["cose"]).value[0])[4]
    return cose_verifies(capsule["cose"], key_id[-32:].hex(), cbor2.dumps(capsule["body"], canonical=True))[0]


def vectors(path, schema_path):
    """The vectors that pycose or the CDDL refuses."""
    import pycddl

    schema = pycddl.Schema(open(schema_path).read())
    refused = []
    for line in open(path):
        if line.startswith(("valid", "invalid")):
            _, name, _, block = line.split()
            try:
                schema.validate_cbor(bytes.fromhex(block))
                if not capsule_verifies(bytes.fromhex(block)):
                    refused.append(name)
            except pycddl.ValidationError:
                refused.append(name)
    return {"refused": refused}


def rate(block_hex, seconds):
    """Capsules verified per second of CPU time."""
    block = bytes.fromhex(block_hex)
    assert capsule_verifies(block)
    count, start = 0, time.process_time()
    while time.process_time() - start < float(seconds):
        count += capsule_verifies(block)
    return count / (time.process_time() - start)


if __name__ == "__main__":
    checks = {"cose": cose, "in-toto": in_toto, "prov": prov, "vectors": vectors, "rate": rate}
    print(json.dumps(checks[sys.argv[1]](*sys.argv[2:])))
