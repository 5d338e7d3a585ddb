// Counts the turns of a thread's event loop in memory that JavaScript reads, and reports the turns that take long.
//
// A turn ends before the loop polls for I/O, and again after the callbacks of that poll.

#include "addon.h"

#include <stdlib.h>

typedef struct {
  napi_env env;
  napi_ref buffer, on_long_turn;
  napi_async_cleanup_hook_handle cleanup;
  int32_t *count;
  /** `started_ns` is 0 until the event loop has started. */
  uint64_t started_ns, idle_ns, long_ns;
  /** Fires before the first timers of the program, which run before the loop polls. */
  uv_timer_t timer;
  uv_prepare_t prepare;
  uv_check_t check;
  int open_handles;
} Turns;

static int64_t busy_ns(Turns *turns, uint64_t now_ns, uint64_t idle_ns) {
  return turns->started_ns == 0 ? 0 : (int64_t)(now_ns - turns->started_ns) - (int64_t)(idle_ns - turns->idle_ns);
}

/** A plain call: the program's async hooks see no callback, and no microtasks run. */
static void report_long_turn(Turns *turns) {
  napi_handle_scope scope;
  napi_value function, result;
  if (napi_open_handle_scope(turns->env, &scope) != napi_ok) return;
  if (napi_get_reference_value(turns->env, turns->on_long_turn, &function) == napi_ok &&
      napi_call_function(turns->env, function, function, 0, NULL, &result) != napi_ok) {
    napi_get_and_clear_last_exception(turns->env, &result);
  }
  napi_close_handle_scope(turns->env, scope);
}

static void end_turn(uv_handle_t *handle) {
  Turns *turns = handle->data;
  uint64_t now_ns = uv_hrtime(), idle_ns = uv_metrics_idle_time(handle->loop);
  if (busy_ns(turns, now_ns, idle_ns) > (int64_t)turns->long_ns) {
    report_long_turn(turns);
    now_ns = uv_hrtime();
  }
  refresh_thread_times();
  *turns->count = (*turns->count + 1) & 0x1fffffff;
  turns->started_ns = now_ns;
  turns->idle_ns = idle_ns;
}

static void on_timer(uv_timer_t *handle) { end_turn((uv_handle_t *)handle); }
static void on_prepare(uv_prepare_t *handle) { end_turn((uv_handle_t *)handle); }
static void on_check(uv_check_t *handle) { end_turn((uv_handle_t *)handle); }

static void on_closed(uv_handle_t *handle) {
  Turns *turns = handle->data;
  if (--turns->open_handles > 0) return;
  napi_remove_async_cleanup_hook(turns->cleanup);
  free(turns);
}

/** An asynchronous hook, because a worker must not unload the addon before the handles are closed. */
static void stop(napi_async_cleanup_hook_handle cleanup, void *data) {
  (void)cleanup;
  Turns *turns = data;
  napi_delete_reference(turns->env, turns->buffer);
  napi_delete_reference(turns->env, turns->on_long_turn);
  uv_close((uv_handle_t *)&turns->timer, on_closed);
  uv_close((uv_handle_t *)&turns->prepare, on_closed);
  uv_close((uv_handle_t *)&turns->check, on_closed);
}

static void start_handles(Turns *turns, uv_loop_t *loop) {
  uv_timer_init(loop, &turns->timer);
  uv_prepare_init(loop, &turns->prepare);
  uv_check_init(loop, &turns->check);
  turns->timer.data = turns->prepare.data = turns->check.data = turns;
  turns->open_handles = 3;
  uv_timer_start(&turns->timer, on_timer, 0, 0);
  uv_prepare_start(&turns->prepare, on_prepare);
  uv_check_start(&turns->check, on_check);
  uv_unref((uv_handle_t *)&turns->timer);
  uv_unref((uv_handle_t *)&turns->prepare);
  uv_unref((uv_handle_t *)&turns->check);
}

static napi_value read_busy_ns(napi_env env, napi_callback_info info) {
  Turns *turns;
  napi_value result;
  if (napi_get_cb_info(env, info, NULL, NULL, NULL, (void **)&turns) != napi_ok) return NULL;
  int64_t ns = busy_ns(turns, uv_hrtime(), uv_metrics_idle_time(turns->check.loop));
  return napi_create_int64(env, ns, &result) == napi_ok ? result : NULL;
}

/** countTurns(count: ArrayBuffer, longNs: number, onLongTurn: () => void): see `TurnCounter` in mapping.ts. */
napi_value count_turns(napi_env env, napi_callback_info info) {
  size_t count = 3, bytes;
  napi_value arguments[3], result;
  uv_loop_t *loop;
  Turns *turns = calloc(1, sizeof *turns);
  if (turns != NULL && napi_get_cb_info(env, info, &count, arguments, NULL, NULL) == napi_ok &&
      napi_get_arraybuffer_info(env, arguments[0], (void **)&turns->count, &bytes) == napi_ok && bytes >= sizeof *turns->count &&
      napi_get_value_int64(env, arguments[1], (int64_t *)&turns->long_ns) == napi_ok && napi_get_uv_event_loop(env, &loop) == napi_ok &&
      napi_create_function(env, "busyNs", NAPI_AUTO_LENGTH, read_busy_ns, turns, &result) == napi_ok &&
      napi_create_reference(env, arguments[0], 1, &turns->buffer) == napi_ok &&
      napi_create_reference(env, arguments[2], 1, &turns->on_long_turn) == napi_ok &&
      napi_add_async_cleanup_hook(env, stop, turns, &turns->cleanup) == napi_ok) {
    turns->env = env;
    start_handles(turns, loop);
    return result;
  }
  free(turns);
  return NULL;
}
