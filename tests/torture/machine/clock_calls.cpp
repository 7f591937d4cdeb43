// SPDX-License-Identifier: Apache-2.0
// Clocks and sleep of the C library, on the scheduler.
#include "tests/torture/machine/clock_calls.hpp"

#include <sys/time.h>

#include "tests/torture/machine/replace.hpp"
#include "tests/torture/machine/scheduler.hpp"

namespace bezant::torture {

namespace {

constexpr std::int64_t million = 1'000'000;

Duration error_of(clockid_t clock) {
    const bool is_time_of_day = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
    return is_time_of_day ? this_host().clock_ahead : Duration{};
}

}  // namespace

Duration span_of(const timespec& span) {
    return seconds(span.tv_sec) + microseconds((span.tv_nsec + 999) / 1'000);
}

Time true_time(clockid_t clock, const timespec& shown) {
    return Time{} + span_of(shown) - error_of(clock);
}

BEZANT_REPLACE(int, clock_gettime, (clockid_t clock, timespec* shown)) {
    if (running == nullptr) return BEZANT_REAL(clock_gettime)(clock, shown);
    const std::int64_t time = (now() + error_of(clock)).microseconds;
    *shown = {.tv_sec = time / million, .tv_nsec = time % million * 1'000};
    return 0;
}

BEZANT_REPLACE(int, gettimeofday, (timeval * shown, void*)) {
    timespec time{};
    replaced_clock_gettime(CLOCK_REALTIME, &time);
    *shown = {.tv_sec = time.tv_sec, .tv_usec = time.tv_nsec / 1'000};
    return 0;
}

BEZANT_REPLACE(time_t, time, (time_t* shown)) {
    timespec time{};
    replaced_clock_gettime(CLOCK_REALTIME, &time);
    if (shown != nullptr) *shown = time.tv_sec;
    return time.tv_sec;
}

BEZANT_REPLACE(int, nanosleep, (const timespec* span, timespec* left)) {
    if (running == nullptr) return BEZANT_REAL(nanosleep)(span, left);
    sleep_for(span_of(*span));
    return 0;
}

BEZANT_REPLACE(int, usleep, (unsigned span)) {
    const timespec whole{.tv_sec = span / million, .tv_nsec = span % million * 1'000};
    return replaced_nanosleep(&whole, nullptr);
}

}  // namespace bezant::torture
