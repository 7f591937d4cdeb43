// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/machine/scheduler.hpp"

#include <linux/futex.h>
#include <sys/syscall.h>

#include <algorithm>
#include <atomic>
#include <boost/unordered/unordered_flat_map.hpp>
#include <climits>
#include <deque>
#include <tuple>
#include <vector>

#include "core/base/check.hpp"
#include "tests/torture/machine/thread_calls.hpp"

namespace bezant::torture {

namespace {

/// Lets a thread go on, if it is still in this wait, or calls an action.
struct Event {
    Time at;
    std::uint64_t number = 0;
    Thread* thread = nullptr;
    std::uint64_t wait = 0;
    std::function<void()> action{};

    friend bool operator<(const Event& left, const Event& right) {
        return std::tie(left.at, left.number) > std::tie(right.at, right.number);
    }
};

struct Scheduler {
    Random random;
    Time now;
    Mixer trace{};
    std::vector<Event> events{};  ///< a heap with the earliest first
    std::uint64_t numbers = 0;
    std::deque<Process> processes{};
    std::deque<Thread> threads{};
    boost::unordered_flat_map<const void*, std::vector<Thread*>> waiting{};
    std::vector<const void*> wanted_mutexes{};
    pthread_key_t end_of_thread{};
};

Scheduler* state = nullptr;

void add(Event event) {
    event.number = ++state->numbers;
    state->events.push_back(std::move(event));
    std::push_heap(state->events.begin(), state->events.end());
}

void resume_at(Thread& thread, Time at) {
    add({.at = at, .thread = &thread, .wait = thread.waits});
}

/// The time from when a thread could run until it does.
Duration delay_of(const Thread& thread) {
    const bool is_late = !thread.is_main && thread.process->host->late_until > now();
    if (is_late && luck().chance(1, 2)) return milliseconds(luck().between(1, 3'000));
    return microseconds(luck().between(1, luck().chance(1, 16) ? 5'000 : 100));
}

/// Carries out events until one lets a thread go on.
Thread& next_thread() {
    for (;;) {
        CHECK(!state->events.empty(), "some thread will go on");
        std::pop_heap(state->events.begin(), state->events.end());
        const Event event = std::move(state->events.back());
        state->events.pop_back();
        state->now = std::max(state->now, event.at);
        if (event.action) {
            event.action();
        } else if (event.thread->is_alive() && event.wait == event.thread->waits) {
            const Time paused_until = event.thread->process->host->paused_until;
            if (paused_until <= now()) return *event.thread;
            resume_at(*event.thread, paused_until + delay_of(*event.thread));
        }
    }
}

void await_turn(Thread& self) {
    const std::atomic_ref may_run{self.may_run};
    while (may_run.exchange(0) == 0) real_futex(&self.may_run, FUTEX_WAIT_PRIVATE, 0);
}

/// Returns whether another thread runs now.
bool hand_over(const Thread& self) {
    Thread& next = next_thread();
    ++next.waits;
    state->trace.word(static_cast<std::uint64_t>(now().microseconds) << 12U ^ next.id);
    if (&next == &self) return false;
    running = &next;
    std::atomic_ref{next.may_run}.store(1);
    real_futex(&next.may_run, FUTEX_WAKE_PRIVATE, 1);
    return true;
}

void suspend() {
    Thread& self = *running;
    if (hand_over(self)) await_turn(self);
}

/// Destructors of a thread's own data use mutexes, too. So it hands over in their last round.
void end_thread(void* rounds_left) {
    if (const auto left = reinterpret_cast<std::uintptr_t>(rounds_left); left > 1) {
        pthread_setspecific(state->end_of_thread, reinterpret_cast<void*>(left - 1));
        return;
    }
    Thread& self = *running;
    ++self.depth_in_machine;
    self.has_ended = true;
    wake(&self);
    hand_over(self);
}

void* run_thread(void* thread) {
    Thread& self = *static_cast<Thread*>(thread);
    await_turn(self);
    pthread_setspecific(state->end_of_thread,
                        reinterpret_cast<void*>(PTHREAD_DESTRUCTOR_ITERATIONS));
    std::exchange(self.body, {})();
    return nullptr;
}

Thread& new_thread(Process& process, bool is_main) {
    const auto id = static_cast<std::uint32_t>(state->threads.size() + 1);
    return state->threads.emplace_back(Thread{.process = &process, .id = id, .is_main = is_main});
}

Thread& launch(Thread& thread, std::function<void()> body) {
    thread.body = std::move(body);
    CHECK(real_pthread_create(&thread.handle, run_thread, &thread) == 0,
          "the system has another thread");
    resume_at(thread, now() + delay_of(thread));
    return thread;
}

Process& new_process(Host& host) {
    return state->processes.emplace_back(Process{.host = &host, .entropy = Random{luck().next()}});
}

}  // namespace

void begin_simulation(const Random& random, Time start, Host& host) {
    state = new Scheduler{.random = random, .now = start};
    CHECK(pthread_key_create(&state->end_of_thread, end_thread) == 0, "a key is free");
    running = &new_thread(new_process(host), true);
}

Time now() { return state->now; }
Random& luck() { return state->random; }
Mixer& trace() { return state->trace; }

Process& start_process(Host& host, std::function<int()> main) {
    Process& process = new_process(host);
    launch(new_thread(process, true),
           [&process, main = std::move(main)] { end_process(process, main()); });
    return process;
}

void end_process(Process& process, std::optional<int> exit_code) {
    if (!std::exchange(process.is_running, false)) return;
    const InMachine in_machine;
    process.exit_code = exit_code;
    process.host->steps_to_crash.reset();
    wake(&process);
    for (const Thread& thread : state->threads)
        if (thread.process == &process) wake(&thread);
    for (const void* const mutex : state->wanted_mutexes) wake(mutex);
    if (running->process == &process) suspend();
}

Thread& start_thread(std::function<void()> body) {
    const InMachine in_machine;
    return launch(new_thread(*running->process, false), std::move(body));
}

Thread& thread_with_id(std::uint32_t id) { return state->threads[id - 1]; }

// The system gives the handle of an ended thread to a later one.
Thread* thread_with_handle(pthread_t handle) {
    const auto found =
        std::ranges::find(state->threads.rbegin(), state->threads.rend(), handle, &Thread::handle);
    return found == state->threads.rend() ? nullptr : &*found;
}

void after(Duration span, std::function<void()> action) {
    const InMachine in_machine;
    add({.at = now() + span, .action = std::move(action)});
}

bool wait_on(const void* channel, std::optional<Time> until) {
    const InMachine in_machine;
    Thread& self = *running;
    self.was_woken = false;
    state->waiting[channel].push_back(&self);
    if (until) resume_at(self, std::max(*until, now()) + delay_of(self));
    suspend();
    if (!self.was_woken) std::erase(state->waiting[channel], &self);
    return self.was_woken;
}

void wake(const void* channel, std::size_t count) {
    const auto found = state->waiting.find(channel);
    if (found == state->waiting.end()) return;
    const InMachine in_machine;
    std::vector<Thread*>& waiters = found->second;
    while (count > 0 && !waiters.empty()) {
        Thread& thread = *std::exchange(luck().pick(waiters), waiters.back());
        waiters.pop_back();
        if (!thread.is_alive()) continue;
        thread.was_woken = true;
        resume_at(thread, now() + delay_of(thread));
        --count;
    }
}

void wait_for_mutex(const void* mutex) {
    const InMachine in_machine;
    state->wanted_mutexes.push_back(mutex);
    wait_on(mutex);
    state->wanted_mutexes.erase(std::ranges::find(state->wanted_mutexes, mutex));
}

void sleep_for(Duration span) {
    const InMachine in_machine;
    resume_at(*running, now() + std::max(span, microseconds(1)));
    suspend();
}

void step(Step kind) {
    Host& host = this_host();
    const bool counts = host.steps_to_crash && kind >= host.least_counted;
    if (counts && (*host.steps_to_crash)-- == 0) end_process(*running->process, std::nullopt);
    if (luck().chance(1, 8)) return sleep_for(delay_of(*running));
    state->now = now() + microseconds(2);
}

}  // namespace bezant::torture
