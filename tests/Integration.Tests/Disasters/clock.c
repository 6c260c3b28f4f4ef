// Loaded into a program by LD_PRELOAD: its time of day is ahead by the seconds in the file $CLOCK_ERROR, a 64-bit integer.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static volatile int64_t *error;

__attribute__((constructor)) static void map_error(void) {
  int file = open(getenv("CLOCK_ERROR"), O_RDONLY);
  error = mmap(NULL, sizeof *error, PROT_READ, MAP_SHARED, file, 0);
  if (error == MAP_FAILED)
    abort();
  close(file);
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  int result = syscall(SYS_clock_gettime, clock, now);
  if (result == 0 && error && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
    now->tv_sec += *error;
  return result;
}

int gettimeofday(struct timeval *now, void *zone) {
  struct timespec exact;
  (void)zone;
  clock_gettime(CLOCK_REALTIME, &exact);
  *now = (struct timeval){exact.tv_sec, exact.tv_nsec / 1000};
  return 0;
}
