// Finds V8's functions on Windows, and adapts them to C.
//
// Microsoft's C++ ABI returns a class through a hidden pointer: the first argument of a static function, the second one of a method.

#include "imports.h"

static struct {
  void (*current_stack)(void **result, void *isolate, int limit, int options);
  void (*frame)(void *stack, void **result, void *isolate, unsigned index);
  void (*location)(void *frame, Location *result);
  void (*script)(void *frame, napi_value *result);
  void (*source_map)(void *frame, napi_value *result);
  void (*function_name)(void *frame, napi_value *result);
} methods;

static void *current_stack(void *isolate, int limit, int options) {
  void *result;
  methods.current_stack(&result, isolate, limit, options);
  return result;
}

static void *frame_at(void *stack, void *isolate, unsigned index) {
  void *result;
  methods.frame(stack, &result, isolate, index);
  return result;
}

static Location location(void *frame) {
  Location result;
  methods.location(frame, &result);
  return result;
}

static napi_value text_of(void *frame, void (*method)(void *frame, napi_value *result)) {
  napi_value result;
  method(frame, &result);
  return result;
}

static napi_value script(void *frame) { return text_of(frame, methods.script); }
static napi_value source_map(void *frame) { return text_of(frame, methods.source_map); }
static napi_value function_name(void *frame) { return text_of(frame, methods.function_name); }

Engine v8 = {
    .current_stack = current_stack,
    .frame = frame_at,
    .location = location,
    .script = script,
    .source_map = source_map,
    .function_name = function_name,
};

#define BIND(target, name) ((target = find_in_node(name)) != NULL)

bool bind_v8(void) {
  return BIND(v8.current_isolate, "?GetCurrent@Isolate@v8@@SAPEAV12@XZ") &&
         BIND(v8.in_context, "?InContext@Isolate@v8@@QEAA_NXZ") &&
         BIND(v8.request_interrupt, "?RequestInterrupt@Isolate@v8@@QEAAXP6AXPEAV12@PEAX@Z1@Z") &&
         BIND(v8.frame_count, "?GetFrameCount@StackTrace@v8@@QEBAHXZ") &&
         BIND(methods.current_stack, "?CurrentStackTrace@StackTrace@v8@@SA?AV?$Local@VStackTrace@v8@@@2@PEAVIsolate@2@HW4StackTraceOptions@12@@Z") &&
         BIND(methods.frame, "?GetFrame@StackTrace@v8@@QEBA?AV?$Local@VStackFrame@v8@@@2@PEAVIsolate@2@I@Z") &&
         BIND(methods.location, "?GetLocation@StackFrame@v8@@QEBA?AVLocation@2@XZ") &&
         BIND(methods.script, "?GetScriptNameOrSourceURL@StackFrame@v8@@QEBA?AV?$Local@VString@v8@@@2@XZ") &&
         BIND(methods.source_map, "?GetScriptSourceMappingURL@StackFrame@v8@@QEBA?AV?$Local@VString@v8@@@2@XZ") &&
         BIND(methods.function_name, "?GetFunctionName@StackFrame@v8@@QEBA?AV?$Local@VString@v8@@@2@XZ");
}
