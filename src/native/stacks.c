// Reads the JavaScript stack without running JavaScript.

#include "addon.h"

#include <stdio.h>
#include <string.h>

/** Parsers and linters have deep stacks. */
#define MAX_FRAMES 200
#define MAX_USER_FRAMES 3
#define MAX_SCRIPT_LENGTH 1024
#define MAX_NAME_LENGTH 128
/** `v8::StackTrace::kDetailed | kExposeFramesAcrossSecurityOrigins`: test runners use several contexts. */
#define STACK_OPTIONS 0x17f

/** Cuts the text at the first separator of the format. */
static void copy_text(napi_env env, napi_value value, char *text, size_t size) {
  if (value == NULL || napi_get_value_string_utf8(env, value, text, size, NULL) != napi_ok) text[0] = '\0';
  text[strcspn(text, "\t\n")] = '\0';
}

static bool starts_with(const char *text, const char *prefix) {
  return strncmp(text, prefix, strlen(prefix)) == 0;
}

/** `included` has the paths and URLs of `--include`, each with a line break after it. */
static bool is_included(const char *script, const char *included) {
  for (const char *end; (end = strchr(included, '\n')) != NULL; included = end + 1) {
    size_t length = (size_t)(end - included);
    if (strncmp(script, included, length) == 0 && (script[length] == '/' || script[length] == '\0')) return true;
  }
  return false;
}

static bool is_user_script(const char *script, const char *included) {
  if (is_included(script, included)) return true;
  return (is_absolute_path(script) || starts_with(script, "file:")) && strstr(script, "/node_modules/") == NULL;
}

static bool is_module_loader(const char *script) {
  return starts_with(script, "node:internal/modules/") || strstr(script, "/node_modules/jest-runtime/") != NULL;
}

/** Sets `package` if the script belongs to one. */
static void copy_package(const char *script, char *package) {
  const char *start = NULL;
  for (const char *at = script; (at = strstr(at, "/node_modules/")) != NULL; at++) start = at + strlen("/node_modules/");
  if (start == NULL) return;
  size_t length = strcspn(start, "/");
  if (start[0] == '@' && start[length] == '/') length += 1 + strcspn(start + length + 1, "/");
  snprintf(package, MAX_NAME_LENGTH, "%.*s", (int)length, start);
}

size_t describe_stack(napi_env env, void *isolate, const char *tracer_folder, const char *included, char *text, size_t size) {
  void *stack = v8.in_context(isolate) ? v8.current_stack(isolate, MAX_FRAMES, STACK_OPTIONS) : NULL;
  int count = stack == NULL ? 0 : v8.frame_count(stack);
  char script[MAX_SCRIPT_LENGTH], path[MAX_SCRIPT_LENGTH], name[MAX_NAME_LENGTH] = "", callee[MAX_NAME_LENGTH];
  // The outermost one above the innermost frame of user code, so that its dependencies count for it.
  char package[MAX_NAME_LENGTH] = "";
  size_t length = 0;
  for (int index = 0, found = 0; index < count && found < MAX_USER_FRAMES; index++) {
    void *frame = v8.frame(stack, isolate, (unsigned)index);
    copy_text(env, v8.script(frame), script, sizeof script);
    use_slashes(strcpy(path, script));
    // See `nodeLoader` in stackSamples.ts.
    if (found == 0 && strcmp(path, "node:internal/bootstrap/realm") == 0) {
      strcpy(package, "node:");
      break;
    }
    if (is_module_loader(path)) break;
    if (starts_with(path, tracer_folder)) continue;
    strcpy(callee, name);
    copy_text(env, v8.function_name(frame), name, sizeof name);
    if (!is_user_script(path, included)) {
      if (found == 0) copy_package(path, package);
      continue;
    }
    Location at = v8.location(frame);
    int is_compiled = v8.source_map(frame) != NULL;
    int added = snprintf(text + length, size - length, "\t%s\t%d\t%d\t%s\t%s\t%d", script, at.line + 1, at.column + 1, name, callee, is_compiled);
    if (added < 0 || (size_t)added >= size - length) break;
    length += (size_t)added;
    found++;
  }
  int added = snprintf(text + length, size - length, "\t%s", package);
  return added < 0 || (size_t)added >= size - length ? length : length + (size_t)added;
}
