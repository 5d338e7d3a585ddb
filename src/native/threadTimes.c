// Tells a thread how much of a long turn of its event loop it has waited for a CPU, or was stopped.

#include "addon.h"

/** A turn is measured from a reading that is at most this much older. A reading takes about 10 µs on Linux. */
#define MAX_AGE_NS 50000000ULL

static _Thread_local struct {
  uint64_t at_ns;
  ThreadTimes times;
} last;

static bool read_times(void) {
  last.at_ns = uv_hrtime();
  return read_thread_times(&last.times);
}

void refresh_thread_times(void) {
  if (uv_hrtime() - last.at_ns > MAX_AGE_NS) read_times();
}

/** refreshTimes(): see `ThreadTimes` in mapping.ts. */
napi_value refresh_times(napi_env env, napi_callback_info info) {
  (void)env;
  (void)info;
  refresh_thread_times();
  return NULL;
}

/** takeTimes(result: ArrayBuffer) */
napi_value take_times(napi_env env, napi_callback_info info) {
  size_t count = 1, bytes;
  napi_value argument;
  double *result;
  if (napi_get_cb_info(env, info, &count, &argument, NULL, NULL) != napi_ok ||
      napi_get_arraybuffer_info(env, argument, (void **)&result, &bytes) != napi_ok || bytes < 2 * sizeof *result) {
    return NULL;
  }
  uint64_t since_ns = last.at_ns;
  ThreadTimes before = last.times;
  bool is_known = read_times() && since_ns != 0;
  result[0] = is_known ? (double)last.times.waited_ns - (double)before.waited_ns : 0;
  result[1] = is_known ? (double)(last.at_ns - since_ns) - (double)(last.times.ran_ns - before.ran_ns) - result[0] : 0;
  return NULL;
}

/** watchContinues() */
napi_value watch_continues(napi_env env, napi_callback_info info) {
  (void)env;
  (void)info;
  catch_continues();
  return NULL;
}

/** sinceContinued(): number | undefined */
napi_value since_continued(napi_env env, napi_callback_info info) {
  (void)info;
  napi_value result;
  uint64_t at_ns = continued_ns();
  return at_ns != 0 && napi_create_int64(env, (int64_t)(uv_hrtime() - at_ns), &result) == napi_ok ? result : NULL;
}

/** The two clocks have different resolutions, and time synchronization can change the rate of one by up to a tenth. */
#define CLOCK_ERROR_NS(awake_ns) (500000000 + (awake_ns) / 8)

/** takeSleep(): number | undefined */
napi_value take_sleep(napi_env env, napi_callback_info info) {
  (void)info;
  static _Thread_local uint64_t last_ns, last_awake_ns;
  // The awake time is read on both sides, so that a pause between two readings can't look like a sleep.
  uint64_t before_ns = awake_ns(), now_ns = uv_hrtime();
  int64_t awake = (int64_t)(awake_ns() - last_awake_ns), slept_ns = (int64_t)(now_ns - last_ns) - awake;
  bool has_slept = last_ns != 0 && slept_ns > CLOCK_ERROR_NS(awake);
  last_ns = now_ns;
  last_awake_ns = before_ns;
  napi_value result;
  return has_slept && napi_create_int64(env, slept_ns, &result) == napi_ok ? result : NULL;
}
