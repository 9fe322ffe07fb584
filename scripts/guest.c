// What the small test guest does: see scripts/guest. Each part says on the console how far it is, and what is wrong.
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

enum { PAGE = 4096, WORDS = PAGE / 8, PORT = 7777 };

static void fail(const char *what) {
    perror(what);
    exit(1);
}

// A page's words, which no other page has, nor the same page at another time.
static uint64_t word(uint64_t page, uint64_t round, int i) { return ((round << 32 | page) + 1) * 0x9E3779B97F4A7C15u + i; }

static void fill(uint64_t *words, uint64_t page, uint64_t round) {
    for (int i = 0; i < WORDS; i++) words[i] = word(page, round, i);
}

static void check(const char *where, const uint64_t *words, uint64_t page, uint64_t round) {
    for (int i = 0; i < WORDS; i++) {
        if (words[i] != word(page, round, i)) {
            printf("%s: page %lu is wrong in round %lu\n", where, page, round);
            return;
        }
    }
}

// Says a number, but not more often than ten times a second.
static void say(const char *where, uint64_t round) {
    static struct timespec last;
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    if ((now.tv_sec - last.tv_sec) * 10 + (now.tv_nsec - last.tv_nsec) / 100000000 >= 1) {
        printf("%s: round %lu\n", where, round);
        last = now;
    }
}

// Answers each line by the next number, whoever asks.
static void count(void) {
    uint64_t *last = mmap(0, PAGE, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    struct sockaddr_in any = {.sin_family = AF_INET, .sin_port = htons(PORT)};
    int server = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
    setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (bind(server, (struct sockaddr *)&any, sizeof any) || listen(server, 64)) fail("counter");
    // Each health probe is a connection. Their zombies would fill the process table within minutes.
    signal(SIGCHLD, SIG_IGN);
    printf("counter: port %d\n", PORT);
    for (;;) {
        int client = accept(server, 0, 0);
        pid_t child = client < 0 ? -1 : fork();
        if (child < 0) perror("counter");
        if (child) {
            close(client);
            continue;
        }
        FILE *in = fdopen(client, "r");
        for (int c; (c = getc(in)) != EOF;) {
            if (c == '\n') dprintf(client, "%lu\n", __atomic_add_fetch(last, 1, __ATOMIC_SEQ_CST));
        }
        exit(0);
    }
}

// Checks all pages in each round, changes some of them in turn, and rests.
static void remember(uint64_t pages, uint64_t changed, int rest) {
    uint64_t *all = mmap(0, pages * PAGE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (all == MAP_FAILED) fail("memory");
    for (uint64_t i = 0; i < pages; i++) fill(all + i * WORDS, i, 0);
    for (uint64_t round = 1, written = 0;; round++) {
        for (uint64_t i = 0; i < pages; i++) check("memory", all + i * WORDS, i, written / pages + (i < written % pages));
        for (uint64_t i = 0; i < changed; i++, written++) {
            fill(all + written % pages * WORDS, written % pages, written / pages + 1);
        }
        say("memory", round);
        usleep(rest * 1000);
    }
}

// Writes one block after the other and reads it back, with the one that was written longest ago.
static void store(const char *path, uint64_t pages) {
    int disk = open(path, O_RDWR | O_DIRECT | O_SYNC);
    uint64_t *block = aligned_alloc(PAGE, PAGE);
    if (disk < 0) fail(path);
    for (uint64_t written = 0;; written++) {
        uint64_t page = written % pages, next = (written + 1) % pages, round = written / pages + 1;
        fill(block, page, round);
        if (pwrite(disk, block, PAGE, page * PAGE) != PAGE) fail("disk");
        memset(block, 0, PAGE);
        if (pread(disk, block, PAGE, page * PAGE) != PAGE) fail("disk");
        check("disk", block, page, round);
        if (written >= pages) {
            if (pread(disk, block, PAGE, next * PAGE) != PAGE) fail("disk");
            check("disk", block, next, (written + 1) / pages);
        }
        say("disk", written + 1);
    }
}

int main(int count_of, char **words) {
    const uint64_t pages_of_mebibyte = (1 << 20) / PAGE;
    setvbuf(stdout, 0, _IOLBF, 0);
    if (count_of == 2 && !strcmp(words[1], "counter")) count();
    if (count_of == 5 && !strcmp(words[1], "memory"))
        remember(atol(words[2]) * pages_of_mebibyte, atol(words[3]) * pages_of_mebibyte, atoi(words[4]));
    if (count_of == 4 && !strcmp(words[1], "disk")) store(words[2], atol(words[3]) * pages_of_mebibyte);
    fprintf(stderr, "guest counter | memory MIB CHANGED REST | disk FILE MIB\n");
    return 2;
}
