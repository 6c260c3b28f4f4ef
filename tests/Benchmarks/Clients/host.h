// What the benchmarks' hosts of the C library share.
#pragma once

#include <cstdint>
#include <cstdio>
#include <cstdlib>

#include <sched.h>

#include <planetary.h>

inline bool check(ps_status status) {
    if (status >= 0) return status == PS_OK;
    std::fprintf(stderr, "%s\n", ps_last_error());
    std::exit(1);
}

// The cores that taskset chose. The meshing thread keeps to them only if the host says so.
inline uint64_t own_cores() {
    cpu_set_t set;
    sched_getaffinity(0, sizeof set, &set);
    uint64_t mask = 0;
    for (int core = 0; core < 64; core++)
        if (CPU_ISSET(core, &set)) mask |= uint64_t{1} << core;
    return mask;
}
