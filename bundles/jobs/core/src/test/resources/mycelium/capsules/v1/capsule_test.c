/* Drives mycelium_capsule.h for CapsuleHeaderTest, which supplies the cryptography.
 *   read                                     parses one block in hexadecimal from each input line
 *   write KEY CONTENT PARENT SIGNATURE       prints the signing input and the block of a version */
#include "mycelium_capsule.h"

#include <stdio.h>
#include <stdlib.h>

/* Allocates exactly the decoded size, so that a sanitizer sees a read beyond it. */
static myc_span unhex(const char *hex) {
    size_t size = strspn(hex, "0123456789abcdef") / 2, i;
    uint8_t *bytes = malloc(size ? size : 1);
    for (i = 0; i < size; i++) {
        char pair[3] = {hex[2 * i], hex[2 * i + 1], 0};
        bytes[i] = (uint8_t)strtoul(pair, NULL, 16);
    }
    return (myc_span){bytes, size};
}

static void print(const uint8_t *bytes, size_t size, char end) {
    while (size-- > 0) printf("%02x", *bytes++);
    putchar(end);
}

static int print_check(const uint8_t *key, const uint8_t *message, size_t size, const uint8_t *signature) {
    print(key, MYC_KEY_SIZE, ' ');
    print(message, size, ' ');
    print(signature, MYC_SIGNATURE_SIZE, ' ');
    return 1;
}

static int read_blocks(void) {
    static char line[8192];
    static uint8_t scratch[4096];
    while (fgets(line, sizeof line, stdin)) {
        myc_span block = unhex(line);
        myc_capsule capsule;
        size_t i;
        if (!myc_parse(block.data, block.size, &capsule)) {
            puts("refused");
        } else if (block.size != capsule.body.size + MYC_CAPSULE_OVERHEAD
                || myc_verify(&capsule, scratch, capsule.body.size, print_check)
                || !myc_verify(&capsule, scratch, capsule.body.size + MYC_SIGNING_OVERHEAD, print_check)) {
            return 1;
        } else {
            print(capsule.kind.data, capsule.kind.size, ' ');
            printf("%lld", (long long)capsule.time);
            for (i = 0; i < capsule.parent_count; i++) {
                putchar(' ');
                print(myc_parent(&capsule, i), MYC_DIGEST_SIZE, ';');
            }
            putchar('\n');
        }
        free((void *)block.data);
    }
    return 0;
}

static void put_field(myc_writer *out, const char *name, const char *text) {
    myc_put_text(out, name);
    myc_put_text(out, text);
}

static int write_version(myc_span key, myc_span content, myc_span parent, myc_span signature) {
    uint8_t buffers[3][512];
    myc_writer body = {buffers[0], 512, 0, 0}, input = {buffers[1], 512, 0, 0}, block = {buffers[2], 512, 0, 0};
    myc_put_head(&body, MYC_MAP, 10);
    put_field(&body, "kind", "version");
    put_field(&body, "name", "sensor");
    myc_put_text(&body, "time");
    myc_put_integer(&body, 1767225600000);
    put_field(&body, "action", "update");
    put_field(&body, "status", "active");
    myc_put_text(&body, "content");
    myc_put_bytes(&body, content.data, content.size);
    put_field(&body, "message", "");
    put_field(&body, "network", "");
    myc_put_text(&body, "parents");
    myc_put_head(&body, MYC_ARRAY, 1);
    myc_put_parent(&body, parent.data);
    put_field(&body, "contributor", "ada");
    if (body.overflow || !myc_put_signing_input(&input, key.data, (myc_span){body.data, body.size})
            || !myc_put_capsule(&block, key.data, (myc_span){body.data, body.size}, signature.data)) {
        return 1;
    }
    print(input.data, input.size, '\n');
    print(block.data, block.size, '\n');
    return 0;
}

int main(int count, char **arguments) {
    static myc_span given[4];
    int i;
    if (count != 6) return read_blocks();
    for (i = 0; i < 4; i++) given[i] = unhex(arguments[i + 2]);
    return write_version(given[0], given[1], given[2], given[3]);
}
