// Lets JavaScript look at the program once more before SIGINT or SIGTERM ends it, and on SIGURG.
//
// After SIGINT or SIGTERM, no code of the program may run, and a signal handler may call only async-signal-safe functions. So a stop has
// three steps:
//
// 1. The handler holds the main thread where the signal has found it, and wakes the guard thread.
// 2. The guard ends the process unless that place is the wait of the event loop. Otherwise it requests an interrupt from V8, which ends the
//    process as soon as any JavaScript starts, and lets the handler return.
// 3. The event loop calls the tracer from an ordinary callback, which then ends the process. If it has a callback of the program to run
//    first, the interrupt wins, and there is no snapshot.
//
// The handlers replace only the default ones, so a listener of the program always wins. The state is static, as signal handlers are.

#include "../addon.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <unistd.h>

/** The guard takes locks of libuv and V8. If the signal has interrupted their owner, the handler ends the process after this time. */
#define GUARD_MS 500

static const int signals[] = {SIGINT, SIGTERM, SIGURG};
#define SIGNAL_COUNT 3

static struct {
  napi_env env;
  napi_ref callback;
  void *isolate;
  uv_async_t async;
  /** If a timer is due when the handler returns, the event loop does not poll again. It runs this before the timer. */
  uv_check_t check;
  /** The handlers of Node.js at its start, and those that were last replaced. */
  struct sigaction initial[SIGNAL_COUNT], replaced[SIGNAL_COUNT];
  /** Its signals take effect at once. 0 unless the parent is a part of the program. */
  pid_t parent;
  /** After this time, the guard gives up the snapshot and ends the process. */
  int32_t max_delay_ms;
  uv_thread_t thread;
  bool has_guard;
  uv_sem_t wakes_guard;
  /** The signal that ends the process, or 0, and the pid that has sent it. */
  atomic_int stop, sender;
  atomic_bool is_guarded;
  bool is_in_tracer;
} state;

static void restore_handler(int number) {
  sigaction(number, &state.replaced[number == SIGINT ? 0 : 1], NULL);
}

static void end_by(int number) {
  restore_handler(number);
  raise(number);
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

static void note_child(uv_handle_t *handle, void *found) {
  if (handle->type == UV_PROCESS && uv_is_active(handle)) *(bool *)found = true;
}

/** A child that ends with its parent would run on during the snapshot. */
static bool has_children(void) {
  bool found = false;
  uv_walk(state.async.loop, note_child, &found);
  return found;
}

/** Whether the main thread is held within the wait of the event loop. Only then does its idle time grow. */
static bool is_loop_waiting(void) {
  uint64_t idle_ns = uv_metrics_idle_time(state.async.loop);
  for (uint64_t start_ns = uv_hrtime(); uv_hrtime() == start_ns;) continue;
  return uv_metrics_idle_time(state.async.loop) > idle_ns;
}

static void on_interrupt(void *isolate, void *data) {
  (void)isolate;
  (void)data;
  if (!state.is_in_tracer) end_by(state.stop);
}

static void guard(void *data) {
  (void)data;
  name_thread("trace stops");
  uv_sem_wait(&state.wakes_guard);
  if (is_loop_waiting()) {
    v8.request_interrupt(state.isolate, on_interrupt, NULL);
    uv_async_send(&state.async);
    state.is_guarded = true;
    uv_sleep(state.max_delay_ms);
  }
  // This thread blocks all signals, so `raise` would have no effect.
  restore_handler(state.stop);
  kill(getpid(), state.stop);
}

/** In the signal handler. Returns false if the guard has not let the main thread go on. */
static bool wait_for_guard(void) {
  uv_sem_post(&state.wakes_guard);
  for (int ms = 0; ms < GUARD_MS && !state.is_guarded; ms++) poll(NULL, 0, 1);
  return state.is_guarded;
}

/**
 * A second Ctrl+C ends the process at once, but the copy of the first that a parent passes on does not. On Linux, a terminal has the pid 0.
 * Elsewhere it may have that of its program, and is known by having sent the first signal too.
 */
static bool is_second_interrupt(int number, pid_t sender) {
  return sender == 0 || (number == SIGINT && sender == state.sender && sender != getppid());
}

static void on_signal(int number, siginfo_t *info, void *context) {
  (void)context;
  int saved_errno = errno, none = 0;
  pid_t sender = info->si_pid;
  if (number == SIGURG) {
    uv_async_send(&state.async);
  } else if (!atomic_compare_exchange_strong(&state.stop, &none, number)) {
    if (is_second_interrupt(number, sender)) end_by(number);
  } else {
    state.sender = sender;
    bool is_from_program = sender != 0 && (sender == getpid() || sender == state.parent);
    // The thread pool would go on with the requests of the program, for example with the deletion of files.
    bool has_requests = state.async.loop->active_reqs.count > 0;
    uv_thread_t self = uv_thread_self();
    if (is_from_program || has_requests || !uv_thread_equal(&self, &state.thread) || !wait_for_guard()) end_by(number);
  }
  errno = saved_errno;
}

/** Does not return if a stop is pending. */
static void finish_stop(void) {
  if (!state.is_guarded) return;
  state.is_in_tracer = true;
  if (!has_children()) call_tracer(true, state.sender);
  end_by(state.stop);
}

static void on_check(uv_check_t *check) {
  (void)check;
  finish_stop();
}

static void on_async(uv_async_t *async) {
  (void)async;
  finish_stop();
  call_tracer(false, 0);
}

/** Starts the guard thread when it is first needed. Without it, a stop keeps its default handler. */
static bool has_guard(void) {
  if (state.has_guard || state.isolate == NULL) return state.has_guard;
  uv_thread_t thread;
  state.has_guard = start_thread(&thread, guard, NULL);
  if (state.has_guard) uv_check_start(&state.check, on_check);
  return state.has_guard;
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
  uv_close((uv_handle_t *)&state.check, NULL);
}

static napi_value catch_signals(napi_env env, napi_callback_info info) {
  size_t count = 2;
  napi_value arguments[2];
  bool catches_stops, catches_requests;
  if (napi_get_cb_info(env, info, &count, arguments, NULL, NULL) == napi_ok && napi_get_value_bool(env, arguments[0], &catches_stops) == napi_ok &&
      napi_get_value_bool(env, arguments[1], &catches_requests) == napi_ok) {
    set_handlers(catches_stops && has_guard(), catches_requests);
  }
  return NULL;
}

/** watchStops(onSignal, parent: number, maxDelayMs: number): see `StopWatcher` in mapping.ts. */
napi_value watch_stops(napi_env env, napi_callback_info info) {
  size_t count = 3;
  napi_value arguments[3], result;
  uv_loop_t *loop;
  if (state.env != NULL || napi_get_cb_info(env, info, &count, arguments, NULL, NULL) != napi_ok ||
      napi_get_value_int32(env, arguments[1], &state.parent) != napi_ok ||
      napi_get_value_int32(env, arguments[2], &state.max_delay_ms) != napi_ok || napi_get_uv_event_loop(env, &loop) != napi_ok ||
      napi_create_function(env, "catchSignals", NAPI_AUTO_LENGTH, catch_signals, NULL, &result) != napi_ok ||
      napi_create_reference(env, arguments[0], 1, &state.callback) != napi_ok || uv_async_init(loop, &state.async, on_async) != 0) {
    return NULL;
  }
  state.env = env;
  state.thread = uv_thread_self();
  state.isolate = bind_v8() && uv_sem_init(&state.wakes_guard, 0) == 0 ? v8.current_isolate() : NULL;
  uv_check_init(loop, &state.check);
  uv_unref((uv_handle_t *)&state.async);
  uv_unref((uv_handle_t *)&state.check);
  // Node.js has no handler of its own for SIGURG, so one that is there already belongs to a listener.
  for (int index = 0; index < SIGNAL_COUNT; index++) {
    if (signals[index] != SIGURG) sigaction(signals[index], NULL, &state.initial[index]);
  }
  napi_add_env_cleanup_hook(env, stop, NULL);
  return result;
}
