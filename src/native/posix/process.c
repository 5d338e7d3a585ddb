// Descriptors, threads and paths on Linux and macOS.

#include "oldestVersion.h"

#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/prctl.h>
#endif

OLDEST_VERSION(pthread_create)
OLDEST_VERSION(pthread_detach)
OLDEST_VERSION(pthread_sigmask)

/** The dynamic linker has already bound everything. */
bool bind_system(void) {
  return true;
}

int move_up(uv_file file) {
  int moved = -1;
  for (int number = HIGHEST_DESCRIPTOR; moved < 0 && number > STDERR_FILENO && number > file; number--) {
    if (fcntl(number, F_GETFD) < 0) moved = fcntl(file, F_DUPFD_CLOEXEC, number);
  }
  if (moved < 0 && file > STDERR_FILENO) return file;
  close(file);
  return moved < 0 ? UV_EMFILE : moved;
}

bool start_thread(uv_thread_t *thread, uv_thread_cb run, void *data) {
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  int error = uv_thread_create(thread, run, data);
  pthread_sigmask(SIG_SETMASK, &before, NULL);
  return error == 0;
}

void name_thread(const char *name) {
#ifdef __linux__
  prctl(PR_SET_NAME, name);
#else
  (void)name;
#endif
}

bool is_absolute_path(const char *path) {
  return path[0] == '/';
}

void use_slashes(char *path) {
  (void)path;
}
