#pragma once

#include <stdexcept>

#include <planetary.h>

// Throws the library's error. False for PS_NONE.
inline bool check(ps_status status) {
    if (status < 0) throw std::runtime_error(ps_last_error());
    return status == PS_OK;
}
