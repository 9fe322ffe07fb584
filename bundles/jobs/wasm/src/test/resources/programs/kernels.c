// kernels sha256 MIB: hashes that many MiB. kernels matrix N: multiplies two N x N matrices.
#include <math.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static uint32_t k[64], h[8];

static uint32_t fraction(double root) { return (uint32_t)((root - floor(root)) * 4294967296.0); }

static uint32_t rotate(uint32_t x, int n) { return x >> n | x << (32 - n); }

// The constants of FIPS 180-4 are the fractions of the roots of the first primes.
static void constants(void) {
  for (int n = 2, found = 0; found < 64; n++) {
    int divisor = 2;
    while (n % divisor) divisor++;
    if (divisor < n) continue;
    if (found < 8) h[found] = fraction(sqrt(n));
    k[found++] = fraction(cbrt(n));
  }
}

static void compress(const uint8_t *block) {
  uint32_t w[64], a = h[0], b = h[1], c = h[2], d = h[3], e = h[4], f = h[5], g = h[6], last = h[7];
  for (int i = 0; i < 16; i++, block += 4) w[i] = (uint32_t)block[0] << 24 | block[1] << 16 | block[2] << 8 | block[3];
  for (int i = 16; i < 64; i++) {
    uint32_t x = w[i - 15], y = w[i - 2];
    w[i] = w[i - 16] + (rotate(x, 7) ^ rotate(x, 18) ^ x >> 3) + w[i - 7] + (rotate(y, 17) ^ rotate(y, 19) ^ y >> 10);
  }
  for (int i = 0; i < 64; i++) {
    uint32_t first = last + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + k[i] + w[i];
    uint32_t second = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    last = g, g = f, f = e, e = d + first, d = c, c = b, b = a, a = first + second;
  }
  h[0] += a, h[1] += b, h[2] += c, h[3] += d, h[4] += e, h[5] += f, h[6] += g, h[7] += last;
}

static void sha256(int mib) {
  static uint8_t data[1 << 20], padding[64] = {0x80};
  constants();
  for (int i = 0; i < 1 << 20; i++) data[i] = i % 251;
  for (int round = 0; round < mib; round++)
    for (int at = 0; at < 1 << 20; at += 64) compress(data + at);
  for (int i = 0; i < 8; i++) padding[63 - i] = (uint64_t)mib << 23 >> 8 * i;
  compress(padding);
  for (int i = 0; i < 8; i++) printf("%08x", h[i]);
  puts("");
}

static void matrix(int n) {
  double *a = malloc(sizeof *a * n * n), *b = malloc(sizeof *b * n * n), *c = calloc(n * n, sizeof *c), sum = 0;
  for (int i = 0; i < n * n; i++) a[i] = i % 7 / 3.0, b[i] = i % 11 / 7.0;
  for (int i = 0; i < n; i++)
    for (int m = 0; m < n; m++)
      for (int j = 0; j < n; j++) c[i * n + j] += a[i * n + m] * b[m * n + j];
  for (int i = 0; i < n * n; i++) sum += c[i];
  printf("%.17g\n", sum);
}

int main(int count, char **arguments) {
  if (count != 3) return 2;
  (strcmp(arguments[1], "sha256") ? matrix : sha256)(atoi(arguments[2]));
}
