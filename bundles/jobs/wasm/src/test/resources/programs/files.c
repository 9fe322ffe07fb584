// Works through the file calls of the C library, and prints each result.
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SHOW(call) (errno = 0, show(#call, (long long)(call)))
#define OPENS(...) SHOW(open(__VA_ARGS__) >= 0)

static void show(const char *call, long long result) { printf("%s = %lld, %s\n", call, result, strerror(errno)); }

static void list(const char *path) {
  struct dirent **entries;
  int count = scandir(path, &entries, NULL, alphasort);
  for (int i = 0; i < count; i++) printf("%s: %s %d\n", path, entries[i]->d_name, entries[i]->d_type);
}

int main(int count, char **arguments) {
  for (int i = 1; i < count; i++) printf("argument %s\n", arguments[i]);
  printf("%s %.17g %.9g\n", getenv("GREETING"), exp(sin(count)), powf(count, 0.3f));
  list("/in/books");

  static char buffer[5000];
  struct stat status;
  int fd = open("/out/data", O_RDWR | O_CREAT | O_EXCL, 0644);
  memset(buffer, 'x', sizeof buffer);
  SHOW(write(fd, buffer, 3000));
  SHOW(ftruncate(fd, 1500));
  SHOW(pwrite(fd, "end", 3, 4000));
  SHOW(lseek(fd, 0, SEEK_CUR));
  SHOW(lseek(fd, -2600, SEEK_END));
  SHOW(read(fd, buffer, sizeof buffer));
  SHOW(strlen(buffer));
  SHOW(read(fd, buffer, 1));
  SHOW(pread(fd, buffer, 10, 4001));
  SHOW(lseek(fd, -1, SEEK_SET));
  SHOW(fsync(fd));
  SHOW(fstat(fd, &status) ? -1 : status.st_size);
  SHOW(close(fd));
  SHOW(close(fd));

  FILE *log = fopen("/out/data", "a");
  fputs("appended", log);
  fclose(log);
  fd = open("/out/temporary", O_RDWR | O_CREAT, 0644);
  SHOW(unlink("/out/temporary"));
  SHOW(write(fd, "still open", 10));
  SHOW(pread(fd, buffer, 100, 0));

  SHOW(mkdir("/out/a", 0755));
  SHOW(mkdir("/out/a", 0755));
  SHOW(mkdir("/out/a/empty", 0755));
  SHOW(mkdir("/out/missing/b", 0755));
  SHOW(rmdir("/out/a"));
  SHOW(rmdir("/out/data"));
  SHOW(rename("/out/a", "/out/a/empty/inside"));
  SHOW(rename("/out/data", "/out/a"));
  SHOW(rename("/out/data", "/out/a/../a/moved é"));
  SHOW(rename("/out/a", "/out/b"));
  SHOW(stat("/out/b/moved é", &status) ? -1 : status.st_size);
  OPENS("/out/b/moved é", O_WRONLY | O_CREAT | O_EXCL, 0644);
  OPENS("/out/b/moved é/below", O_RDONLY);
  OPENS("/out/b/moved é", O_RDONLY | O_DIRECTORY);
  OPENS("/out/b", O_WRONLY);
  OPENS("/out/missing", O_RDONLY);
  OPENS("/out/../in/books", O_RDONLY);
  SHOW(readlink("/out/b", buffer, 10));
  SHOW(write(open("/out/b/moved é", O_RDONLY), "x", 1));
  SHOW(read(0, buffer, 1));
  list("/out/b");
  fputs("done\n", stderr);
  return 3;
}
