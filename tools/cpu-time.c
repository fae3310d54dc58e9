// Runs a command, and writes the CPU seconds of all its descendants to a file: cpu-time FILE COMMAND...
//
// A shell's `time` counts only the processes that their parents waited for. Chromium leaves most of its own behind, so this program
// adopts them. Only Linux allows that; elsewhere the figure is that of `time`.

#include <signal.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

// How long orphans get to end after the command. A daemon may never end, and is not counted.
static const unsigned GRACE_SECONDS = 2;

static void interrupt_wait(int signal) { (void)signal; }

// Returns the exit code of `command` as a shell reports it. Orphans that end meanwhile are collected too.
static int wait_for(pid_t command) {
    int status;
    pid_t ended;
    do {
        ended = wait(&status);
    } while (ended != command && ended != -1);

    if (ended == -1) return 1;
    return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

static void wait_for_orphans(void) {
    struct sigaction on_alarm = {.sa_handler = interrupt_wait};
    sigaction(SIGALRM, &on_alarm, NULL);
    alarm(GRACE_SECONDS);
    while (wait(NULL) != -1) {}
    alarm(0);
}

static int write_cpu_seconds(const char *path) {
    struct rusage usage;
    getrusage(RUSAGE_CHILDREN, &usage);
    double seconds = usage.ru_utime.tv_sec + usage.ru_stime.tv_sec + (usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;

    FILE *file = fopen(path, "w");
    if (!file) return -1;
    fprintf(file, "%.1f\n", seconds);
    return fclose(file);
}

int main(int count, char **words) {
    if (count < 3) {
        fputs("usage: cpu-time FILE COMMAND...\n", stderr);
        return 2;
    }
#ifdef __linux__
    prctl(PR_SET_CHILD_SUBREAPER, 1);
#endif

    pid_t command = fork();
    if (command <= 0) {
        if (command == 0) execvp(words[2], words + 2);
        perror(words[2]);
        return 127;
    }

    int code = wait_for(command);
    wait_for_orphans();
    if (write_cpu_seconds(words[1]) != 0) {
        perror(words[1]);
        return 1;
    }
    return code;
}
