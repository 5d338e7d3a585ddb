// A thread that samples the stack of the main thread: while its event loop is blocked, and at each tick in which it is busy.
//
// The state is static, because a requested interrupt can't be withdrawn.

#include "addon.h"

#include <stdio.h>

/** A stall is sampled for the first time after one to two ticks. */
#define TICK_NS 10000000ULL
/** After a tick with this much idle time, the thread sleeps until it is woken. More than `wakeAfterIdleNs` in stallStacks.ts. */
#define PARK_NS 9000000ULL
/** From this duration on, samples are also saved to a file, because the stall may never end. The main script is only sampled from then on. */
#define LONG_NS 300000000ULL
/** The interval between samples grows to this part of the stall's duration: an hour has about 170 samples. */
#define BACKOFF 16
#define MAX_SAMPLE_LENGTH 4096

static uv_mutex_t lock;
static uv_cond_t woken;
/** Whether `lock` and `woken` exist. Used only by the main thread. */
static bool has_lock;

/** Guarded by `lock`. */
static struct {
  napi_env env;
  /** NULL unless the thread is running. */
  void *isolate;
  uv_loop_t *loop;
  char file[MAX_PATH_LENGTH], tracer_folder[MAX_PATH_LENGTH], included[8 * MAX_PATH_LENGTH];
  uint64_t origin_ns, progress_ns, sampled_ns;
  /** The value of `progress_ns` when the pending interrupt was requested. */
  uint64_t requested_ns;
  /** The idle time of the event loop when the pending interrupt of a tick was requested. */
  uint64_t tick_idle_ns;
  bool is_woken, is_requested, has_file, samples_ticks, is_tick_requested;
} state;

/** Used only by the main thread. */
static struct {
  char text[64 * MAX_SAMPLE_LENGTH];
  /** `start`: of the latest stall. */
  size_t start, length;
} samples;

/** Used only by the main thread. */
static struct {
  char text[8 * MAX_SAMPLE_LENGTH];
  size_t length;
} ticks;

static void remove_file(const char *path) {
  uv_fs_t request;
  uv_fs_unlink(NULL, &request, path, NULL);
  uv_fs_req_cleanup(&request);
}

static void note_progress(void) {
  state.progress_ns = state.sampled_ns = uv_hrtime();
  if (state.has_file) remove_file(state.file);
  state.has_file = false;
}

/** Always writes a new file, because the folder can belong to another user, who could replace an existing one by a hard link. */
static bool write_samples(const char *path) {
  uv_fs_t request;
  uv_file file = uv_fs_open(NULL, &request, path, UV_FS_O_WRONLY | UV_FS_O_CREAT | UV_FS_O_EXCL, 0600, NULL);
  uv_fs_req_cleanup(&request);
  if (file < 0) return false;
  uv_buf_t text = uv_buf_init(samples.text + samples.start, (unsigned)(samples.length - samples.start));
  bool is_written = uv_fs_write(NULL, &request, file, &text, 1, 0, NULL) == (int)text.len;
  uv_fs_req_cleanup(&request);
  uv_fs_close(NULL, &request, file, NULL);
  uv_fs_req_cleanup(&request);
  return is_written;
}

static bool rename_file(const char *from, const char *to) {
  uv_fs_t request;
  int error = uv_fs_rename(NULL, &request, from, to, NULL);
  uv_fs_req_cleanup(&request);
  return error == 0;
}

/**
 * On the main thread, so that its JavaScript never sees the descriptor in use. While the launcher reads the file, Windows refuses
 * to replace it. The next sample is then saved with this one.
 */
static void save_samples(void) {
  char part[MAX_PATH_LENGTH + sizeof ".part"];
  snprintf(part, sizeof part, "%s.part", state.file);
  if (write_samples(part) && rename_file(part, state.file)) state.has_file = true;
  else remove_file(part);
}

/** Writes one line of at most `MAX_SAMPLE_LENGTH` bytes, and returns its length. */
static size_t write_sample(char *line, uint64_t from_ns, uint64_t to_ns) {
  unsigned long long from = from_ns - state.origin_ns, to = to_ns - state.origin_ns;
  size_t length = (size_t)snprintf(line, MAX_SAMPLE_LENGTH, "%llu\t%llu", from, to);
  length += describe_stack(state.env, state.isolate, state.tracer_folder, state.included, line + length, MAX_SAMPLE_LENGTH - length);
  line[length] = '\n';
  return length + 1;
}

static void add_sample(void) {
  if (state.sampled_ns == state.progress_ns) {
    // Earlier samples stay until they are taken: on a busy machine, the thread can stall again before it has reported a stall.
    if (samples.length > sizeof samples.text / 2) samples.length = 0;
    samples.start = samples.length;
  }
  uint64_t from_ns = state.sampled_ns;
  state.sampled_ns = uv_hrtime();
  if (samples.length + MAX_SAMPLE_LENGTH > sizeof samples.text) return;
  samples.length += write_sample(samples.text + samples.length, from_ns, state.sampled_ns);
  if (state.sampled_ns - state.progress_ns >= LONG_NS) save_samples();
}

static void on_interrupt(void *isolate, void *data) {
  (void)data;
  uv_mutex_lock(&lock);
  // The request is outdated if the event loop has continued since.
  if (state.isolate == isolate && state.requested_ns == state.progress_ns && uv_hrtime() - state.progress_ns >= TICK_NS) add_sample();
  state.is_requested = false;
  uv_mutex_unlock(&lock);
}

static void request_sample(bool is_main_script) {
  uint64_t now_ns = uv_hrtime(), blocked_ns = now_ns - state.progress_ns;
  if (state.is_requested || now_ns - state.sampled_ns < blocked_ns / BACKOFF || (is_main_script && blocked_ns < LONG_NS)) return;
  state.is_requested = true;
  state.requested_ns = state.progress_ns;
  v8.request_interrupt(state.isolate, on_interrupt, NULL);
}

static void on_tick_interrupt(void *isolate, void *data) {
  (void)data;
  uv_mutex_lock(&lock);
  uint64_t now_ns = uv_hrtime();
  bool has_room = ticks.length + MAX_SAMPLE_LENGTH <= sizeof ticks.text;
  // If the thread has waited since the tick, its stack would show the start of its next callback.
  if (state.isolate == isolate && uv_metrics_idle_time(state.loop) == state.tick_idle_ns && has_room)
    ticks.length += write_sample(ticks.text + ticks.length, now_ns, now_ns);
  state.is_tick_requested = false;
  uv_mutex_unlock(&lock);
}

/** A long stall has samples of its own. */
static void request_tick_sample(void) {
  if (!state.samples_ticks || state.is_tick_requested || uv_hrtime() - state.progress_ns >= LONG_NS) return;
  state.is_tick_requested = true;
  state.tick_idle_ns = uv_metrics_idle_time(state.loop);
  v8.request_interrupt(state.isolate, on_tick_interrupt, NULL);
}

/** The event loop is blocked if it has neither waited nor started an iteration since the last tick. A stop of the process does not count. */
static void watch(void *data) {
  (void)data;
  name_thread("trace watchdog");
  uint64_t iterations = 0, idle_ns = 0;
  for (;;) {
    uv_sleep(TICK_NS / 1000000);
    uv_mutex_lock(&lock);
    if (state.isolate == NULL) break;
    uv_metrics_t metrics;
    uv_metrics_info(state.loop, &metrics);
    uint64_t waited_ns = uv_metrics_idle_time(state.loop) - idle_ns;
    bool was_stopped = continued_ns() > state.progress_ns;
    if (waited_ns == 0 && metrics.loop_count == iterations && !was_stopped) request_sample(iterations == 0);
    else note_progress();
    if (waited_ns < PARK_NS) request_tick_sample();
    if (waited_ns >= PARK_NS && !state.is_woken) {
      uv_cond_wait(&woken, &lock);
      if (state.isolate == NULL) break;
      uv_metrics_info(state.loop, &metrics);
      note_progress();
    }
    state.is_woken = false;
    iterations = metrics.loop_count;
    idle_ns = uv_metrics_idle_time(state.loop);
    uv_mutex_unlock(&lock);
  }
  uv_mutex_unlock(&lock);
}

/** Called before Node.js disposes of the isolate. */
static void stop(void *data) {
  (void)data;
  uv_mutex_lock(&lock);
  state.isolate = NULL;
  note_progress();
  uv_mutex_unlock(&lock);
}

/** startWatchdog(file: string, tracerFolder: string, origin: bigint, included: string). Only for the main thread. Does nothing if it fails. */
napi_value start_watchdog(napi_env env, napi_callback_info info) {
  size_t count = 4;
  napi_value arguments[4];
  bool is_lossless;
  has_lock = has_lock || (uv_mutex_init(&lock) == 0 && uv_cond_init(&woken) == 0);
  if (!has_lock) return NULL;
  uv_mutex_lock(&lock);
  if (napi_get_cb_info(env, info, &count, arguments, NULL, NULL) == napi_ok &&
      napi_get_value_string_utf8(env, arguments[0], state.file, MAX_PATH_LENGTH, NULL) == napi_ok &&
      napi_get_value_string_utf8(env, arguments[1], state.tracer_folder, MAX_PATH_LENGTH, NULL) == napi_ok &&
      napi_get_value_string_utf8(env, arguments[3], state.included, sizeof state.included, NULL) == napi_ok &&
      napi_get_value_bigint_uint64(env, arguments[2], &state.origin_ns, &is_lossless) == napi_ok && state.env == NULL &&
      napi_get_uv_event_loop(env, &state.loop) == napi_ok && napi_add_env_cleanup_hook(env, stop, NULL) == napi_ok) {
    state.env = env;
    state.isolate = bind_v8() ? v8.current_isolate() : NULL;
    note_progress();
    uv_thread_t thread;
    if (state.isolate != NULL) start_thread(&thread, watch, NULL);
  }
  use_slashes(state.tracer_folder);
  use_slashes(state.included);
  uv_mutex_unlock(&lock);
  return NULL;
}

/** wakeWatchdog(): to be called when the event loop continues after it has waited. */
napi_value wake_watchdog(napi_env env, napi_callback_info info) {
  (void)env;
  (void)info;
  if (!has_lock) return NULL;
  uv_mutex_lock(&lock);
  state.is_woken = true;
  uv_mutex_unlock(&lock);
  uv_cond_signal(&woken);
  return NULL;
}

/** takeSamples(): string. The samples since the last call. Old ones can be missing. */
napi_value take_samples(napi_env env, napi_callback_info info) {
  (void)info;
  if (has_lock) {
    uv_mutex_lock(&lock);
    note_progress();
    uv_mutex_unlock(&lock);
  }
  napi_value text;
  size_t length = samples.length;
  samples.start = samples.length = 0;
  return napi_create_string_utf8(env, samples.text, length, &text) == napi_ok ? text : NULL;
}

/** takeTickSamples(): string. The samples of ticks since the last call. The first call starts them. */
napi_value take_tick_samples(napi_env env, napi_callback_info info) {
  (void)info;
  if (has_lock && !state.samples_ticks) {
    uv_mutex_lock(&lock);
    state.samples_ticks = true;
    uv_mutex_unlock(&lock);
  }
  napi_value text;
  size_t length = ticks.length;
  ticks.length = 0;
  return napi_create_string_utf8(env, ticks.text, length, &text) == napi_ok ? text : NULL;
}
