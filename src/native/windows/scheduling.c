// Windows tells a thread neither how long it has waited for a CPU, nor that it was suspended.

#include "../system.h"

bool read_thread_times(ThreadTimes *times) {
  (void)times;
  return false;
}

void catch_continues(void) {}

uint64_t continued_ns(void) {
  return 0;
}

uint64_t awake_ns(void) {
  ULONGLONG time;
  return QueryUnbiasedInterruptTime(&time) ? time * 100 : uv_hrtime();
}
