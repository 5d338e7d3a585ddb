// Imitates macOS, where the clock of libuv counts the sleep of the machine. The program sleeps by setting SLEPT_SECONDS.

#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *time) {
  int result = (int)syscall(SYS_clock_gettime, clock, time);
  const char *slept = getenv("SLEPT_SECONDS");
  if (slept != NULL && (clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE)) time->tv_sec += atol(slept);
  return result;
}
