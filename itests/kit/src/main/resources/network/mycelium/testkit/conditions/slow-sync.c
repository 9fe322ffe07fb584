// Preloaded into a process, this gives its syncs the latency of an SD card.
#define _GNU_SOURCE
#include <errno.h>
#include <stdatomic.h>
#include <stddef.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static void delay(void) {
  static atomic_uint count;
  struct timespec left = ++count % 200 == 0 ? (struct timespec){2, 0} : (struct timespec){0, 50000000};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
}

int fsync(int file) {
  delay();
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  delay();
  return syscall(SYS_fdatasync, file);
}

int syncfs(int file) {
  delay();
  return syscall(SYS_syncfs, file);
}

int msync(void *address, size_t length, int flags) {
  delay();
  return syscall(SYS_msync, address, length, flags);
}
