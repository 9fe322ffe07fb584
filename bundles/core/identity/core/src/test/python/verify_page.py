"""Checks the chain on docs/protocols/documents.md with nothing but what that page says: who founded the network, who
signs its charters, and who is a member by which key. Usage: verify_page.py PAGE"""

import hashlib
import re
import sys

# Ed25519, after RFC 8032, section 6.
P = 2**255 - 19
L = 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, P - 2, P) % P


def add(a, b):
    e, f = (a[1] - a[0]) * (b[1] - b[0]) % P, (a[1] + a[0]) * (b[1] + b[0]) % P
    g, h = 2 * a[3] * b[3] * D % P, 2 * a[2] * b[2] % P
    e, f, g, h = f - e, h - g, h + g, f + e
    return e * f % P, g * h % P, f * g % P, e * h % P


def times(n, point):
    total = (0, 1, 1, 0)
    while n:
        total = add(total, point) if n & 1 else total
        point, n = add(point, point), n >> 1
    return total


def point(data):
    y = int.from_bytes(data, "little")
    odd, y = y >> 255, y & (2**255 - 1)
    xx = (y * y - 1) * pow(D * y * y + 1, P - 2, P) % P
    x = pow(xx, (P + 3) // 8, P)
    if (x * x - xx) % P:
        x = x * pow(2, (P - 1) // 4, P) % P
    if (x * x - xx) % P:
        raise ValueError("no point of the curve")
    x = P - x if x & 1 != odd else x
    return x, y, 1, x * y % P


BASE = point((4 * pow(5, P - 2, P) % P).to_bytes(32, "little"))


def verifies(key, text, signature):
    r, s = signature[:32], int.from_bytes(signature[32:], "little")
    k = int.from_bytes(hashlib.sha512(r + key + text).digest(), "little") % L
    a, b = times(s, BASE), add(point(r), times(k, point(key)))
    return s < L and (a[0] * b[2] - b[0] * a[2]) % P == 0 and (a[1] * b[2] - b[1] * a[2]) % P == 0


# Protocol buffers: numbers and bytes are all that documents have.
def varint(data, at):
    value = shift = 0
    while True:
        value |= (data[at] & 127) << shift
        at, shift = at + 1, shift + 7
        if data[at - 1] < 128:
            return value, at


def fields(data):
    """All values of each field, by its number."""
    found, at = {}, 0
    while at < len(data):
        key, at = varint(data, at)
        value, at = varint(data, at)
        if key & 7 == 2:
            value, at = data[at : at + value], at + value
        found.setdefault(key >> 3, []).append(value)
    return found


def sha256(data):
    return hashlib.sha256(data).digest()


def signers(signed, domain):
    """The keys whose signatures of a Signed are good."""
    document = signed[1][0]
    text = bytes([len(domain)]) + domain + b"\0\x20" + sha256(document)
    good = set()
    for each in map(fields, signed.get(2, [])):
        key = each[1][0]
        check(key[:4] == bytes.fromhex("08011220") and len(key) == 36, "a key is an Ed25519 key")
        check(verifies(key[4:], text, each[2][0]), "a signature is good")
        good.add(key)
    return good


def peer_id(key):
    number, text = int.from_bytes(b"\0\x24" + key, "big"), ""
    while number:
        number, digit = divmod(number, 58)
        text = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"[digit] + text
    return "1" + text


def check(holds, what):
    if not holds:
        sys.exit("It is not so that " + what)


def main(page):
    with open(page, encoding="utf-8") as file:
        text = file.read()
    blocks = re.findall(r"(?ms)^```vector \S+ \S+ (\S+)\n.*?\n\n([0-9a-f\n]+)```$", text)
    vectors = {name: bytes.fromhex(data) for name, data in blocks}
    network = sha256(vectors["genesis"])
    check("network " + network.hex() in text, "the network's id is the hash of its genesis document")

    genesis = fields(vectors["genesis"])
    first = fields(genesis[4][0])
    founders = {fields(operator)[2][0] for operator in first[7]}
    signed = fields(fields(vectors["charter"])[1][0])
    charter = fields(signed[1][0])
    operators = {fields(operator)[2][0] for operator in charter[7]}
    by = signers(signed, b"mycelium-charter")
    check(charter[2][0] == network and charter[4][0] == sha256(genesis[4][0]), "the charter follows the first one")
    check(len(by & founders) >= first[9][0], "enough founders signed the next charter")
    check(len(by & operators) >= charter[9][0], "enough of its own operators signed it")

    def statement(name, kind):
        signed = fields(fields(vectors[name])[2][0])
        said = fields(signed[1][0])
        check(said[1][0] == network and said[2][0] == kind, name + " is of this network and kind")
        check(said[5][0] == sha256(vectors["next-charter"]), name + " names the charter")
        check(signers(signed, b"mycelium-statement") & operators, "an operator signed the " + name)
        return said[3][0].decode(), fields(said[10][0])

    member, certificate = statement("certificate", b"member")
    check(peer_id(certificate[3][0]) == member, "a member's id is the peer id of its first key")
    renewed, renewal = statement("renewal", b"renewal")
    check(renewed == member and renewal[1] == certificate[1], "the renewal is of this certificate")

    signed = fields(fields(vectors["rotation"])[3][0])
    rotation = fields(signed[1][0])
    check(rotation[2][0].decode() == member and rotation[4][0] == certificate[3][0], "the member's key is replaced")
    check(signers(signed, b"mycelium-rotation") == {rotation[4][0], rotation[5][0]}, "both keys signed that")
    print(member, "is a member, by the key of", peer_id(rotation[5][0]))


if __name__ == "__main__":
    main(sys.argv[1])
