// Starts a process as another user, which needs `fork`. Swift does not offer that function.
// Foundation's `Process` cannot change the user. swift-subprocess 1.0 can, but it calls `setgroups`
// after a raw `clone3`, which hangs the child if another thread was starting at that moment.
#include <grp.h>
#include <signal.h>
#include <sys/types.h>
#include <unistd.h>

// Runs a program in a session of its own, with `input` as its only open file besides standard
// output and error. If this process is root, the program runs as `user`. Returns -1 on failure.
static inline pid_t start_detached(char *const *arguments, char *const *environment, int input, uid_t user) {
  pid_t child = fork();
  if (child != 0) return child;
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, 0);
  setsid();
  dup2(input, 0);
  for (int descriptor = 3; descriptor < 4096; descriptor++) close(descriptor);
  if (geteuid() == 0 && (setgroups(0, 0) != 0 || setgid(user) != 0 || setuid(user) != 0)) _exit(126);
  execve(arguments[0], arguments, environment);
  _exit(127);
}
