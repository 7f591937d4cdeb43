// SPDX-License-Identifier: Apache-2.0
// Threads, mutexes, conditions and futexes of the C library, on the scheduler.
#include "tests/torture/machine/thread_calls.hpp"

#include <linux/futex.h>
#include <sys/syscall.h>

#include <cerrno>

#include "core/base/check.hpp"
#include "tests/torture/machine/clock_calls.hpp"
#include "tests/torture/machine/replace.hpp"
#include "tests/torture/machine/scheduler.hpp"

namespace bezant::torture {

namespace {

// Only one thread runs, so a mutex is plain data in glibc's own fields: the id of its owner, how
// often that has locked it, and in `__lock` whether another thread waits.

bool try_to_lock(pthread_mutex_t& mutex) {
    auto& data = mutex.__data;
    const auto owner = static_cast<std::uint32_t>(data.__owner);
    if (owner == running->id && (data.__kind & 3) == PTHREAD_MUTEX_RECURSIVE) {
        ++data.__count;
        return true;
    }
    // A process that has ended holds no mutex, though libraries share some among all processes.
    if (owner != 0 && thread_with_id(owner).process->is_running) return false;
    data.__owner = static_cast<int>(running->id);
    data.__count = 1;
    return true;
}

void lock(pthread_mutex_t& mutex) {
    while (!try_to_lock(mutex)) {
        mutex.__data.__lock = 1;
        wait_for_mutex(&mutex);
    }
}

void unlock(pthread_mutex_t& mutex) {
    if (--mutex.__data.__count != 0) return;
    mutex.__data.__owner = 0;
    if (std::exchange(mutex.__data.__lock, 0) != 0) wake(&mutex);
}

int wait(const pthread_cond_t* condition, pthread_mutex_t& mutex, std::optional<Time> until) {
    unlock(mutex);
    const bool was_woken = wait_on(condition, until);
    lock(mutex);
    return was_woken ? 0 : ETIMEDOUT;
}

long futex(const std::uint32_t* word, long operation, std::uint32_t value, const timespec* limit) {
    const long command = operation & FUTEX_CMD_MASK;
    if (command == FUTEX_WAKE) {
        wake(word, value);
        return 0;
    }
    CHECK(command == FUTEX_WAIT || command == FUTEX_WAIT_BITSET, "futexes only wait and wake");
    const clockid_t clock = operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    std::optional<Time> until;
    if (limit != nullptr)
        until = command == FUTEX_WAIT ? now() + span_of(*limit) : true_time(clock, *limit);
    const bool has_changed = *word != value;
    if (!has_changed && wait_on(word, until)) return 0;
    errno = has_changed ? EAGAIN : ETIMEDOUT;
    return -1;
}

}  // namespace

BEZANT_REPLACE(int, pthread_create,
               (pthread_t * handle, const pthread_attr_t*, void* (*body)(void*), void* argument)) {
    CHECK(running != nullptr, "all threads begin in the simulation");
    *handle = start_thread([body, argument] { body(argument); }).handle;
    step();
    return 0;
}

BEZANT_REPLACE(int, pthread_join, (pthread_t handle, void** result)) {
    const Thread& thread = *thread_with_handle(handle);
    while (thread.is_alive()) wait_on(&thread);
    return thread.has_ended ? BEZANT_REAL(pthread_join)(handle, result) : 0;
}

BEZANT_REPLACE(int, pthread_mutex_lock, (pthread_mutex_t * mutex)) {
    if (running == nullptr) return BEZANT_REAL(pthread_mutex_lock)(mutex);
    lock(*mutex);
    return 0;
}

BEZANT_REPLACE(int, pthread_mutex_trylock, (pthread_mutex_t * mutex)) {
    if (running == nullptr) return BEZANT_REAL(pthread_mutex_trylock)(mutex);
    return try_to_lock(*mutex) ? 0 : EBUSY;
}

BEZANT_REPLACE(int, pthread_mutex_unlock, (pthread_mutex_t * mutex)) {
    if (running == nullptr) return BEZANT_REAL(pthread_mutex_unlock)(mutex);
    unlock(*mutex);
    return 0;
}

BEZANT_REPLACE(int, pthread_cond_wait, (pthread_cond_t * condition, pthread_mutex_t* mutex)) {
    return wait(condition, *mutex, std::nullopt);
}

BEZANT_REPLACE(int, pthread_cond_timedwait,
               (pthread_cond_t * condition, pthread_mutex_t* mutex, const timespec* until)) {
    return wait(condition, *mutex, true_time(CLOCK_REALTIME, *until));
}

BEZANT_REPLACE(int, pthread_cond_clockwait,
               (pthread_cond_t * condition, pthread_mutex_t* mutex, clockid_t clock,
                const timespec* until)) {
    return wait(condition, *mutex, true_time(clock, *until));
}

BEZANT_REPLACE(int, pthread_cond_signal, (pthread_cond_t * condition)) {
    if (running != nullptr) wake(condition, 1);
    return 0;
}

BEZANT_REPLACE(int, pthread_cond_broadcast, (pthread_cond_t * condition)) {
    if (running != nullptr) wake(condition);
    return 0;
}

BEZANT_REPLACE(int, sched_yield, ()) {
    if (running != nullptr) sleep_for(microseconds(50));
    return 0;
}

// Futures of the C++ library wait by this call.
BEZANT_REPLACE(long, syscall, (long number, long a, long b, long c, long d, long e, long f)) {
    if (number != SYS_futex || running == nullptr)
        return BEZANT_REAL(syscall)(number, a, b, c, d, e, f);
    return futex(reinterpret_cast<const std::uint32_t*>(a), b, static_cast<std::uint32_t>(c),
                 reinterpret_cast<const timespec*>(d));
}

int real_pthread_create(pthread_t* handle, void* (*body)(void*), void* argument) {
    return BEZANT_REAL(pthread_create)(handle, nullptr, body, argument);
}

void real_futex(std::uint32_t* word, int operation, std::uint32_t value) {
    const int error = errno;
    BEZANT_REAL(syscall)(SYS_futex, reinterpret_cast<long>(word), operation, value, 0, 0, 0);
    errno = error;
}

}  // namespace bezant::torture
