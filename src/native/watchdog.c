// A thread that samples the stack of the main thread while its event loop is blocked.
//
// The state is static, because a requested interrupt can't be withdrawn.

#include "addon.h"

#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>
#include <uv.h>

#ifdef __linux__
#include <sys/prctl.h>
#endif

/** A stall is sampled for the first time after one to two ticks. */
#define TICK_NS 10000000ULL
/** After a tick with this much idle time, the thread sleeps until it is woken. More than `wakeAfterIdleNs` in stallStacks.ts. */
#define PARK_NS 9000000ULL
/** From this duration on, samples are also saved to a file, because the stall may never end. The main script is only sampled from then on. */
#define LONG_NS 300000000ULL
/** The interval between samples grows to this part of the stall's duration: an hour has about 170 samples. */
#define BACKOFF 16
#define MAX_SAMPLE_LENGTH 4096

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t woken = PTHREAD_COND_INITIALIZER;

/** Guarded by `lock`. */
static struct {
  napi_env env;
  /** NULL unless the thread is running. */
  void *isolate;
  uv_loop_t *loop;
  char file[MAX_PATH_LENGTH], tracer_folder[MAX_PATH_LENGTH];
  uint64_t origin_ns, progress_ns, sampled_ns;
  bool is_woken, is_requested, has_file;
} state;

/** Used only by the main thread. */
static struct {
  char text[64 * MAX_SAMPLE_LENGTH];
  size_t length;
} samples;

static void note_progress(void) {
  state.progress_ns = state.sampled_ns = uv_hrtime();
  if (state.has_file) unlink(state.file);
  state.has_file = false;
}

/**
 * On the main thread, so that its JavaScript never sees the descriptor in use. Always writes a new file, because the folder can belong to
 * another user, who could replace an existing one by a hard link.
 */
static void save_samples(void) {
  char part[MAX_PATH_LENGTH + sizeof ".part"];
  snprintf(part, sizeof part, "%s.part", state.file);
  int file = open(part, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  bool is_written = file >= 0 && write(file, samples.text, samples.length) == (ssize_t)samples.length;
  if (file >= 0) close(file);
  if (is_written && rename(part, state.file) == 0) state.has_file = true;
  else unlink(part);
}

static void add_sample(void) {
  if (state.sampled_ns == state.progress_ns) samples.length = 0;
  unsigned long long from_ns = state.sampled_ns - state.origin_ns;
  state.sampled_ns = uv_hrtime();
  if (samples.length + MAX_SAMPLE_LENGTH > sizeof samples.text) return;
  char *line = samples.text + samples.length;
  size_t length = (size_t)snprintf(line, MAX_SAMPLE_LENGTH, "%llu\t%llu", from_ns, (unsigned long long)(state.sampled_ns - state.origin_ns));
  length += describe_stack(state.env, state.isolate, state.tracer_folder, line + length, MAX_SAMPLE_LENGTH - length);
  line[length] = '\n';
  samples.length += length + 1;
  if (state.sampled_ns - state.progress_ns >= LONG_NS) save_samples();
}

static void on_interrupt(void *isolate, void *data) {
  (void)data;
  pthread_mutex_lock(&lock);
  // The request is outdated if the event loop has continued since.
  if (state.isolate == isolate && uv_hrtime() - state.progress_ns >= TICK_NS) add_sample();
  state.is_requested = false;
  pthread_mutex_unlock(&lock);
}

static void request_sample(bool is_main_script) {
  uint64_t now_ns = uv_hrtime(), blocked_ns = now_ns - state.progress_ns;
  if (state.is_requested || now_ns - state.sampled_ns < blocked_ns / BACKOFF || (is_main_script && blocked_ns < LONG_NS)) return;
  state.is_requested = true;
  request_interrupt(state.isolate, on_interrupt);
}

/** The event loop is blocked if it has neither waited nor started an iteration since the last tick. */
static void *watch(void *data) {
#ifdef __linux__
  prctl(PR_SET_NAME, "trace watchdog");
#endif
  uint64_t iterations = 0, idle_ns = 0;
  for (;;) {
    usleep(TICK_NS / 1000);
    pthread_mutex_lock(&lock);
    if (state.isolate == NULL) break;
    uv_metrics_t metrics;
    uv_metrics_info(state.loop, &metrics);
    uint64_t waited_ns = uv_metrics_idle_time(state.loop) - idle_ns;
    if (waited_ns == 0 && metrics.loop_count == iterations) request_sample(iterations == 0);
    else note_progress();
    if (waited_ns >= PARK_NS && !state.is_woken) {
      pthread_cond_wait(&woken, &lock);
      if (state.isolate == NULL) break;
      uv_metrics_info(state.loop, &metrics);
      note_progress();
    }
    state.is_woken = false;
    iterations = metrics.loop_count;
    idle_ns = uv_metrics_idle_time(state.loop);
    pthread_mutex_unlock(&lock);
  }
  pthread_mutex_unlock(&lock);
  return data;
}

/** Called before Node.js disposes of the isolate. */
static void stop(void *data) {
  (void)data;
  pthread_mutex_lock(&lock);
  state.isolate = NULL;
  note_progress();
  pthread_mutex_unlock(&lock);
}

/** With all signals blocked, so that they reach the threads of the program. */
static void start_thread(void) {
  sigset_t all, before;
  pthread_t thread;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  if (pthread_create(&thread, NULL, watch, NULL) == 0) pthread_detach(thread);
  pthread_sigmask(SIG_SETMASK, &before, NULL);
}

/** startWatchdog(file: string, tracerFolder: string, origin: bigint). Only for the main thread. Does nothing if it fails. */
napi_value start_watchdog(napi_env env, napi_callback_info info) {
  size_t count = 3;
  napi_value arguments[3];
  bool is_lossless;
  pthread_mutex_lock(&lock);
  if (napi_get_cb_info(env, info, &count, arguments, NULL, NULL) == napi_ok &&
      napi_get_value_string_utf8(env, arguments[0], state.file, MAX_PATH_LENGTH, NULL) == napi_ok &&
      napi_get_value_string_utf8(env, arguments[1], state.tracer_folder, MAX_PATH_LENGTH, NULL) == napi_ok &&
      napi_get_value_bigint_uint64(env, arguments[2], &state.origin_ns, &is_lossless) == napi_ok && state.env == NULL &&
      napi_get_uv_event_loop(env, &state.loop) == napi_ok && napi_add_env_cleanup_hook(env, stop, NULL) == napi_ok) {
    state.env = env;
    state.isolate = bind_v8();
    note_progress();
    if (state.isolate != NULL) start_thread();
  }
  pthread_mutex_unlock(&lock);
  return NULL;
}

/** wakeWatchdog(): to be called when the event loop continues after it has waited. */
napi_value wake_watchdog(napi_env env, napi_callback_info info) {
  (void)env;
  (void)info;
  pthread_mutex_lock(&lock);
  state.is_woken = true;
  pthread_mutex_unlock(&lock);
  pthread_cond_signal(&woken);
  return NULL;
}

/** takeSamples(): string. The samples of the last stall. */
napi_value take_samples(napi_env env, napi_callback_info info) {
  (void)info;
  pthread_mutex_lock(&lock);
  note_progress();
  pthread_mutex_unlock(&lock);
  napi_value text;
  return napi_create_string_utf8(env, samples.text, samples.length, &text) == napi_ok ? text : NULL;
}
