// Lets JavaScript look at the program once more before SIGINT or SIGTERM ends it, and on SIGURG.
//
// After SIGINT or SIGTERM, no code of the program may run. So their handler never returns: it calls the tracer itself, and then ends the
// process. That is safe only if it has interrupted the wait of the event loop, where the thread holds no lock and V8 is not running.
// In every other state, the signal takes effect at once.
//
// The handlers replace only the default ones, so a listener of the program always wins. The state is static, as signal handlers are.

#include "../addon.h"

#include <signal.h>
#include <sys/time.h>
#include <unistd.h>

/** Asking whether the event loop waits takes a lock of libuv. If the signal has interrupted its owner, the process ends after this time. */
#define LOCK_MS 500
/** Less than the ten seconds after which `docker stop` sends SIGKILL. The launcher knows it as `maxStopDelayMs`. */
#define SNAPSHOT_MS 8000

static const int signals[] = {SIGINT, SIGTERM, SIGURG};
#define SIGNAL_COUNT 3

static struct {
  napi_env env;
  napi_ref callback;
  uv_async_t async;
  /** The handlers of Node.js at its start, and those that were last replaced. */
  struct sigaction initial[SIGNAL_COUNT], replaced[SIGNAL_COUNT];
  /** Its signals take effect at once. 0 unless the parent is a part of the program. */
  pid_t parent;
  uv_thread_t thread;
  volatile sig_atomic_t stop;
} state;

static void end_by(int number) {
  sigaction(number, &state.replaced[number == SIGINT ? 0 : 1], NULL);
  raise(number);
}

static void on_deadline(int number) {
  (void)number;
  end_by(state.stop);
}

static void set_deadline(int ms) {
  struct sigaction action = {.sa_handler = on_deadline};
  struct itimerval timer = {.it_value = {.tv_sec = ms / 1000, .tv_usec = ms % 1000 * 1000}};
  sigaction(SIGALRM, &action, NULL);
  setitimer(ITIMER_REAL, &timer, NULL);
}

static void call_tracer(bool is_stop, pid_t sender) {
  napi_env env = state.env;
  napi_handle_scope scope;
  napi_value callback, receiver, arguments[2], ignored;
  if (napi_open_handle_scope(env, &scope) != napi_ok) return;
  if (napi_get_reference_value(env, state.callback, &callback) == napi_ok && napi_get_undefined(env, &receiver) == napi_ok &&
      napi_get_boolean(env, is_stop, &arguments[0]) == napi_ok && napi_create_int32(env, sender, &arguments[1]) == napi_ok &&
      napi_call_function(env, receiver, callback, 2, arguments, &ignored) == napi_pending_exception) {
    napi_get_and_clear_last_exception(env, &ignored);
  }
  napi_close_handle_scope(env, scope);
}

/** Whether the signal has interrupted the wait of the event loop. Only then does its idle time grow. */
static bool has_interrupted_wait(void) {
  uv_thread_t self = uv_thread_self();
  if (!uv_thread_equal(&self, &state.thread)) return false;
  set_deadline(LOCK_MS);
  uint64_t idle_ns = uv_metrics_idle_time(state.async.loop);
  for (uint64_t start_ns = uv_hrtime(); uv_hrtime() == start_ns;) continue;
  return uv_metrics_idle_time(state.async.loop) > idle_ns;
}

static void note_child(uv_handle_t *handle, void *found) {
  if (handle->type == UV_PROCESS && uv_is_active(handle)) *(bool *)found = true;
}

/** A child that ends with its parent would run on during the snapshot. */
static bool has_children(void) {
  bool found = false;
  uv_walk(state.async.loop, note_child, &found);
  return found;
}

/** A terminal has the pid 0. A second Ctrl+C ends the process at once, but the copy of the first that a parent passes on does not. */
static void on_signal(int number, siginfo_t *info, void *context) {
  (void)context;
  pid_t sender = info->si_pid;
  if (number == SIGURG) {
    uv_async_send(&state.async);
  } else if (state.stop != 0) {
    if (sender == 0) end_by(number);
  } else {
    state.stop = number;
    bool is_from_program = sender != 0 && (sender == getpid() || sender == state.parent);
    // The thread pool would go on with the requests of the program, for example with the deletion of files.
    bool has_requests = state.async.loop->active_reqs.count > 0;
    if (!is_from_program && !has_requests && has_interrupted_wait() && !has_children()) {
      set_deadline(SNAPSHOT_MS);
      call_tracer(true, sender);
    }
    end_by(number);
  }
}

static void on_async(uv_async_t *async) {
  (void)async;
  call_tracer(false, 0);
}

static void set_handlers(bool catches_stops, bool catches_requests) {
  for (int index = 0; index < SIGNAL_COUNT; index++) {
    // With SA_NODEFER, the handler can raise its own signal, and a second Ctrl+C reaches it.
    struct sigaction current, own = {.sa_sigaction = on_signal, .sa_flags = SA_SIGINFO | SA_RESTART | SA_NODEFER};
    if (sigaction(signals[index], NULL, &current) != 0) continue;
    bool is_wanted = signals[index] == SIGURG ? catches_requests : catches_stops;
    bool is_default = current.sa_handler == SIG_DFL || (current.sa_handler != SIG_IGN && current.sa_handler == state.initial[index].sa_handler);
    if (is_wanted && is_default) sigaction(signals[index], &own, &state.replaced[index]);
    if (!is_wanted && current.sa_sigaction == on_signal) sigaction(signals[index], &state.replaced[index], NULL);
  }
}

static void stop(void *data) {
  (void)data;
  set_handlers(false, false);
  uv_close((uv_handle_t *)&state.async, NULL);
}

static napi_value catch_signals(napi_env env, napi_callback_info info) {
  size_t count = 2;
  napi_value arguments[2];
  bool catches_stops, catches_requests;
  if (napi_get_cb_info(env, info, &count, arguments, NULL, NULL) == napi_ok && napi_get_value_bool(env, arguments[0], &catches_stops) == napi_ok &&
      napi_get_value_bool(env, arguments[1], &catches_requests) == napi_ok) {
    set_handlers(catches_stops, catches_requests);
  }
  return NULL;
}

/** watchStops(onSignal, parent: number): see `StopWatcher` in mapping.ts. */
napi_value watch_stops(napi_env env, napi_callback_info info) {
  size_t count = 2;
  napi_value arguments[2], result;
  uv_loop_t *loop;
  if (state.env != NULL || napi_get_cb_info(env, info, &count, arguments, NULL, NULL) != napi_ok ||
      napi_get_value_int32(env, arguments[1], &state.parent) != napi_ok || napi_get_uv_event_loop(env, &loop) != napi_ok ||
      napi_create_function(env, "catchSignals", NAPI_AUTO_LENGTH, catch_signals, NULL, &result) != napi_ok ||
      napi_create_reference(env, arguments[0], 1, &state.callback) != napi_ok || uv_async_init(loop, &state.async, on_async) != 0) {
    return NULL;
  }
  state.env = env;
  state.thread = uv_thread_self();
  uv_unref((uv_handle_t *)&state.async);
  // Node.js has no handler of its own for SIGURG, so one that is there already belongs to a listener.
  for (int index = 0; index < SIGNAL_COUNT; index++) {
    if (signals[index] != SIGURG) sigaction(signals[index], NULL, &state.initial[index]);
  }
  napi_add_env_cleanup_hook(env, stop, NULL);
  return result;
}
