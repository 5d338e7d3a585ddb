// What Linux and macOS say about the scheduling of a thread.

#include "../system.h"

#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <time.h>
#include <unistd.h>

/** The second number of `schedstat`. macOS has no such file. */
static uint64_t read_waited_ns(void) {
  char text[64];
  int file = open("/proc/thread-self/schedstat", O_RDONLY | O_CLOEXEC);
  if (file < 0) return 0;
  ssize_t length = read(file, text, sizeof text), at = 0;
  close(file);
  uint64_t ns = 0;
  while (at < length && text[at++] != ' ') continue;
  for (; at < length && text[at] != ' '; at++) ns = 10 * ns + (uint64_t)(text[at] - '0');
  return ns;
}

bool read_thread_times(ThreadTimes *times) {
  struct timespec ran;
  if (clock_gettime(CLOCK_THREAD_CPUTIME_ID, &ran) != 0) return false;
  times->ran_ns = (uint64_t)ran.tv_sec * 1000000000 + (uint64_t)ran.tv_nsec;
  // The count never decreases, also if the program has left no descriptor for the file.
  uint64_t waited_ns = read_waited_ns();
  if (waited_ns > times->waited_ns) times->waited_ns = waited_ns;
  return true;
}

static _Atomic uint64_t last_continued_ns;

/** `uv_hrtime` only reads a clock. */
static void on_continue(int number) {
  (void)number;
  last_continued_ns = uv_hrtime();
}

void catch_continues(void) {
  struct sigaction current, own = {.sa_handler = on_continue, .sa_flags = SA_RESTART};
  if (sigaction(SIGCONT, NULL, &current) == 0 && current.sa_handler == SIG_DFL) sigaction(SIGCONT, &own, NULL);
}

uint64_t continued_ns(void) {
  return last_continued_ns;
}

uint64_t awake_ns(void) {
#ifdef __APPLE__
  const clockid_t clock = CLOCK_UPTIME_RAW;
#else
  const clockid_t clock = CLOCK_MONOTONIC_RAW;
#endif
  struct timespec now;
  return clock_gettime(clock, &now) == 0 ? (uint64_t)now.tv_sec * 1000000000 + (uint64_t)now.tv_nsec : uv_hrtime();
}
