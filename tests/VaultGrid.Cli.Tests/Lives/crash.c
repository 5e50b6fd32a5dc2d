/* Preloaded into a command: kills it when it flushes a file for the $CRASH_AT-th time, so between any two of its durable writes. */
#define _GNU_SOURCE
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int file) {
  static atomic_int flushes;
  const char *at = getenv("CRASH_AT");
  if (at && ++flushes == atoi(at)) kill(getpid(), SIGKILL);
  return syscall(SYS_fsync, file);
}
