/* Reads and writes Mycelium capsules (capsule.cddl) in C99. SPDX-License-Identifier: MIT
 *
 * It needs no heap, recursion or floating point, and only memcpy, memcmp and strlen. The caller supplies Ed25519.
 * Functions that return int return 1 for success and 0 for failure.
 *
 * The parser checks the framing, the CBOR structure and the common fields. It does not check the order of keys,
 * UTF-8, or the fields of a kind. The caller also decides whether it trusts the key and the network. */
#ifndef MYCELIUM_CAPSULE_H
#define MYCELIUM_CAPSULE_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#define MYC_MAX_CAPSULE 262144UL
#define MYC_KEY_SIZE 32
#define MYC_SIGNATURE_SIZE 64
#define MYC_DIGEST_SIZE 32
/* A capsule is this much longer than its body. */
#define MYC_CAPSULE_OVERHEAD 129
/* The signing input is at most this much longer than the body. */
#define MYC_SIGNING_OVERHEAD 64

/* The major types of CBOR. */
enum { MYC_UINT, MYC_NEGATIVE, MYC_BYTES, MYC_TEXT, MYC_ARRAY, MYC_MAP, MYC_TAG, MYC_SIMPLE };

typedef struct {
    const uint8_t *data;
    size_t size;
} myc_span;

/* All pointers refer to the parsed block. */
typedef struct {
    myc_span body;            /* the encoded map; read further fields with myc_field */
    myc_span kind;            /* text, not terminated */
    myc_span network;         /* text, not terminated */
    int64_t time;             /* milliseconds since 1970 */
    size_t parent_count;
    const uint8_t *parents;   /* see myc_parent */
    const uint8_t *key;       /* the signer's Ed25519 public key */
    const uint8_t *signature;
} myc_capsule;

/* The constant parts of a block, in their order. */
#define MYC_BEFORE_BODY "\xa2\x64" "body"
#define MYC_BEFORE_HEADERS "\x64" "cose" "\x58\x74\xd2\x84"
#define MYC_BEFORE_KEY "\x58\x2c\xa2\x01\x27\x04\x58\x26\x00\x24\x08\x01\x12\x20"
#define MYC_BEFORE_SIGNATURE "\xa0\xf6\x58\x40"
#define MYC_BEFORE_DIGEST "\xd8\x2a\x58\x25\x00\x01\x71\x12\x20"
#define MYC_LINK_SIZE (sizeof MYC_BEFORE_DIGEST - 1 + MYC_DIGEST_SIZE)
#define MYC_LITERAL(text) (const uint8_t *)(text), sizeof(text) - 1

/* Reading. A function that takes a pointer to a span advances it. */

static inline const uint8_t *myc_take(myc_span *in, uint64_t size) {
    const uint8_t *start = in->data;
    if (size > in->size) return NULL;
    in->data += (size_t)size;
    in->size -= (size_t)size;
    return start;
}

static inline int myc_expect(myc_span *in, const uint8_t *bytes, size_t size) {
    const uint8_t *found = myc_take(in, size);
    return found != NULL && memcmp(found, bytes, size) == 0;
}

/* Reads the head of an item. It refuses floats, indefinite lengths, and numbers that are longer than necessary. */
static inline int myc_head(myc_span *in, int *type, uint64_t *value) {
    const uint8_t *at = myc_take(in, 1);
    unsigned size, i;
    if (at == NULL) return 0;
    *type = *at >> 5;
    *value = *at & 31u;
    if (*type == MYC_SIMPLE) return *value >= 20 && *value <= 22;
    if (*value < 24) return 1;
    if (*value > 27) return 0;
    size = 1u << (unsigned)(*value - 24);
    if ((at = myc_take(in, size)) == NULL) return 0;
    for (*value = 0, i = 0; i < size; i++) *value = *value << 8 | at[i];
    return size == 1 ? *value >= 24 : *value >> (4 * size) != 0;
}

/* Skips one item with all that it contains. */
static inline int myc_skip(myc_span *in) {
    uint64_t open, value;
    int type;
    for (open = 1; open > 0; open--) {
        if (!myc_head(in, &type, &value)) return 0;
        if (type == MYC_BYTES || type == MYC_TEXT) {
            if (myc_take(in, value) == NULL) return 0;
        } else if (type == MYC_ARRAY || type == MYC_MAP) {
            if (value > in->size) return 0;
            open += type == MYC_MAP ? 2 * value : value;
        } else if (type == MYC_TAG) {
            if (value != 42) return 0;
            open++;
        }
    }
    return 1;
}

/* Reads a string of the type MYC_BYTES or MYC_TEXT. */
static inline int myc_string(myc_span *in, int expected, myc_span *string) {
    uint64_t size;
    int type;
    if (!myc_head(in, &type, &size) || type != expected) return 0;
    string->size = (size_t)size;
    return (string->data = myc_take(in, size)) != NULL;
}

static inline int myc_integer(myc_span *in, int64_t *integer) {
    uint64_t value;
    int type;
    if (!myc_head(in, &type, &value) || type > MYC_NEGATIVE || value >> 63) return 0;
    *integer = type == MYC_UINT ? (int64_t)value : -1 - (int64_t)value;
    return 1;
}

/* Finds a field of an encoded map. `value` then starts at the field's encoded value. */
static inline int myc_field(myc_span map, const char *name, myc_span *value) {
    uint64_t count;
    myc_span key;
    int type;
    if (!myc_head(&map, &type, &count) || type != MYC_MAP) return 0;
    for (; count > 0 && myc_string(&map, MYC_TEXT, &key); count--) {
        if (key.size == strlen(name) && memcmp(key.data, name, key.size) == 0) {
            *value = map;
            return 1;
        }
        if (!myc_skip(&map)) return 0;
    }
    return 0;
}

static inline int myc_parse_parents(myc_span in, myc_capsule *capsule) {
    uint64_t count;
    int type;
    if (!myc_head(&in, &type, &count) || type != MYC_ARRAY || count > 4096) return 0;
    capsule->parent_count = (size_t)count;
    capsule->parents = in.data;
    for (; count > 0; count--) {
        if (!myc_expect(&in, MYC_LITERAL(MYC_BEFORE_DIGEST)) || !myc_take(&in, MYC_DIGEST_SIZE)) return 0;
    }
    return 1;
}

/* Parses a block. It does not check the signature: see myc_verify. */
static inline int myc_parse(const uint8_t *block, size_t size, myc_capsule *capsule) {
    myc_span in, value;
    in.data = block;
    in.size = size;
    if (size > MYC_MAX_CAPSULE || !myc_expect(&in, MYC_LITERAL(MYC_BEFORE_BODY))) return 0;
    capsule->body = in;
    if (!myc_skip(&in)) return 0;
    capsule->body.size -= in.size;
    return myc_expect(&in, MYC_LITERAL(MYC_BEFORE_HEADERS MYC_BEFORE_KEY))
        && (capsule->key = myc_take(&in, MYC_KEY_SIZE)) != NULL
        && myc_expect(&in, MYC_LITERAL(MYC_BEFORE_SIGNATURE))
        && (capsule->signature = myc_take(&in, MYC_SIGNATURE_SIZE)) != NULL
        && in.size == 0
        && myc_field(capsule->body, "kind", &value) && myc_string(&value, MYC_TEXT, &capsule->kind)
        && myc_field(capsule->body, "network", &value) && myc_string(&value, MYC_TEXT, &capsule->network)
        && myc_field(capsule->body, "time", &value) && myc_integer(&value, &capsule->time)
        && myc_field(capsule->body, "parents", &value) && myc_parse_parents(value, capsule);
}

/* The SHA-256 of a parent's block. `index` is below parent_count. */
static inline const uint8_t *myc_parent(const myc_capsule *capsule, size_t index) {
    return capsule->parents + (index + 1) * MYC_LINK_SIZE - MYC_DIGEST_SIZE;
}

/* Writing. Write the keys of a map ordered by length, and then by bytes. */

/* Initialise it as {buffer, sizeof buffer, 0, 0}. After a write that does not fit, `overflow` stays 1. */
typedef struct {
    uint8_t *data;
    size_t capacity;
    size_t size;
    int overflow;
} myc_writer;

static inline void myc_put_raw(myc_writer *out, const uint8_t *bytes, size_t size) {
    if (out->overflow || size > out->capacity - out->size) {
        out->overflow = 1;
    } else if (size > 0) {
        memcpy(out->data + out->size, bytes, size);
        out->size += size;
    }
}

/* Writes the head of an item, such as myc_put_head(out, MYC_MAP, 3) before three keys and values. */
static inline void myc_put_head(myc_writer *out, int type, uint64_t value) {
    unsigned code = value < 24 ? (unsigned)value : value >> 32 ? 27 : value >> 16 ? 26 : value >> 8 ? 25 : 24;
    unsigned size = code < 24 ? 0 : 1u << (code - 24), i;
    uint8_t head[9];
    head[0] = (uint8_t)((unsigned)type << 5 | code);
    for (i = 0; i < size; i++) head[size - i] = (uint8_t)(value >> (8 * i));
    myc_put_raw(out, head, size + 1);
}

static inline void myc_put_integer(myc_writer *out, int64_t value) {
    myc_put_head(out, value < 0 ? MYC_NEGATIVE : MYC_UINT, (uint64_t)(value < 0 ? -1 - value : value));
}

static inline void myc_put_bytes(myc_writer *out, const uint8_t *bytes, size_t size) {
    myc_put_head(out, MYC_BYTES, size);
    myc_put_raw(out, bytes, size);
}

static inline void myc_put_text(myc_writer *out, const char *text) {
    myc_put_head(out, MYC_TEXT, strlen(text));
    myc_put_raw(out, (const uint8_t *)text, strlen(text));
}

/* Writes a link to the capsule whose block has this SHA-256. */
static inline void myc_put_parent(myc_writer *out, const uint8_t *digest) {
    myc_put_raw(out, MYC_LITERAL(MYC_BEFORE_DIGEST));
    myc_put_raw(out, digest, MYC_DIGEST_SIZE);
}

/* Writes the bytes that Ed25519 signs: the Sig_structure of RFC 9052. */
static inline int myc_put_signing_input(myc_writer *out, const uint8_t *key, myc_span body) {
    myc_put_raw(out, MYC_LITERAL("\x84\x6a" "Signature1" MYC_BEFORE_KEY));
    myc_put_raw(out, key, MYC_KEY_SIZE);
    myc_put_head(out, MYC_BYTES, 0);
    myc_put_bytes(out, body.data, body.size);
    return !out->overflow;
}

/* Writes the block of a capsule. Its id is the bytes 01 71 12 20, followed by the SHA-256 of the block. */
static inline int myc_put_capsule(myc_writer *out, const uint8_t *key, myc_span body, const uint8_t *signature) {
    myc_put_raw(out, MYC_LITERAL(MYC_BEFORE_BODY));
    myc_put_raw(out, body.data, body.size);
    myc_put_raw(out, MYC_LITERAL(MYC_BEFORE_HEADERS MYC_BEFORE_KEY));
    myc_put_raw(out, key, MYC_KEY_SIZE);
    myc_put_raw(out, MYC_LITERAL(MYC_BEFORE_SIGNATURE));
    myc_put_raw(out, signature, MYC_SIGNATURE_SIZE);
    return !out->overflow;
}

/* Returns 1 for a correct Ed25519 signature. Many libraries return 0 for that, so wrap them. */
typedef int (*myc_ed25519_verify)(const uint8_t *key, const uint8_t *message, size_t size, const uint8_t *signature);

/* Checks the signature. `scratch` needs body.size + MYC_SIGNING_OVERHEAD bytes. */
static inline int myc_verify(const myc_capsule *capsule, uint8_t *scratch, size_t capacity, myc_ed25519_verify verify) {
    myc_writer input = {scratch, capacity, 0, 0};
    return myc_put_signing_input(&input, capsule->key, capsule->body)
        && verify(capsule->key, input.data, input.size, capsule->signature) == 1;
}

#endif
