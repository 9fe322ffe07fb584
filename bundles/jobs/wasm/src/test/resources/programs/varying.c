// Prints what differs between runs and hosts in an ordinary runtime.
#include <dirent.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

int main(void) {
  struct timespec before, after;
  clock_gettime(CLOCK_MONOTONIC, &before);
  sleep(3600);
  clock_gettime(CLOCK_MONOTONIC, &after);
  printf("slept %lld s, %ld ns, at %lld\n", after.tv_sec - before.tv_sec, after.tv_nsec, time(NULL));

  uint64_t bits;
  getentropy(&bits, sizeof bits);
  printf("random %llx\n", bits);

  volatile double zero = 0;
  double nan = zero / zero;
  memcpy(&bits, &nan, sizeof bits);
  printf("NaN %llx\n", bits);

  DIR *directory = opendir("/in/books");
  for (struct dirent *entry; (entry = readdir(directory));) {
    struct stat status = {0};
    fstatat(dirfd(directory), entry->d_name, &status, 0);
    printf("%s %llu %lld\n", entry->d_name, entry->d_ino, status.st_mtim.tv_sec);
  }
}
