// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <pthread.h>

#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string_view>

#include "core/base/mixer.hpp"
#include "core/base/random.hpp"
#include "core/base/time.hpp"

namespace bezant::torture {

// Simulated hosts run processes, which have threads. Each of these is a thread of the system, but
// only one runs at a time, until it waits or reaches a `step`. The seed decides which comes next.
// The clock jumps to the next event whenever all threads wait.

class Disk;

/// The kinds of calls of the system, from the most to the least frequent.
enum class Step : std::uint8_t { other, of_disk, before_sync };

/// A simulated machine, and the faults that it has now.
struct Host {
    std::uint32_t address = 0;         ///< IPv4
    std::uint32_t shared_address = 0;  ///< from which others see it dial, if it is behind a NAT
    std::uint16_t source_port = 0;     ///< of all its connections; 0: another one for each
    int processors = 2;
    Disk* disk = nullptr;
    Duration clock_ahead{};  ///< of the time of day
    Time paused_until{};     ///< no thread runs before
    Time late_until{};       ///< until then, threads other than the main one wake up to 3 s late

    Duration latency{};                 ///< of its cable
    std::size_t window_bytes = 65'536;  ///< that it sends before the receiver has read them
    Time stalled_until{};               ///< until then, its cable carries nothing
    int side = 0;                       ///< hosts reach only those of the same side

    /// Its process crashes at so many more steps.
    std::optional<std::uint64_t> steps_to_crash{};
    Step least_counted = Step::other;  ///< lesser steps bring that crash no nearer

    std::uint64_t arrivals = 0;  ///< of bytes from other hosts; is woken at each
};

struct Process {
    Host* host = nullptr;
    Random entropy;
    bool is_running = true;
    std::optional<int> exit_code{};  ///< nothing after a crash
    std::int64_t bytes = 0;          ///< that it holds by `new`
    std::int64_t bytes_peak = 0;
    std::function<void(std::string_view)> prints{};  ///< gets what it writes to standard error
};

struct Thread {
    Process* process = nullptr;
    std::uint32_t id = 0;
    bool is_main = false;
    bool has_ended = false;
    int depth_in_machine = 0;  ///< see InMachine
    std::uint32_t may_run = 0;
    std::uint64_t waits = 0;  ///< tells the present wait from earlier ones
    bool was_woken = false;
    pthread_t handle{};
    std::function<void()> body{};

    [[nodiscard]] bool is_alive() const { return !has_ended && process->is_running; }
};

/// The thread that runs; null before the simulation has begun.
inline constinit Thread* running = nullptr;

[[nodiscard]] inline Host& this_host() { return *running->process->host; }

/// While it exists, memory counts as the machine's, and not as the running process's.
class InMachine {
public:
    InMachine() : thread_(*running) { ++thread_.depth_in_machine; }
    InMachine(const InMachine&) = delete;
    InMachine& operator=(const InMachine&) = delete;
    ~InMachine() { --thread_.depth_in_machine; }

private:
    Thread& thread_;
};

/// Makes the calling thread the first of the simulation, on this host. There is no way back.
void begin_simulation(const Random& random, Time start, Host& host);

/// The true time, which no fault sets.
[[nodiscard]] Time now();
/// Draws the machine's decisions.
[[nodiscard]] Random& luck();
/// A hash of which thread ran when, and of all that is added to it.
[[nodiscard]] Mixer& trace();

/// Starts a process. It ends when `main` returns. Its object lives for ever.
Process& start_process(Host& host, std::function<int()> main);
/// Ends a process, and wakes those who wait on it. Its threads never run again, so the call does
/// not return to one of them. Its descriptors stay open until `close_descriptors`.
void end_process(Process& process, std::optional<int> exit_code);

/// Starts a thread of the running process. Who waits on it is woken when it has ended.
Thread& start_thread(std::function<void()> body);
[[nodiscard]] Thread& thread_with_id(std::uint32_t id);
[[nodiscard]] Thread* thread_with_handle(pthread_t handle);

/// Calls an action later. It must not wait.
void after(Duration span, std::function<void()> action);

/// Waits until this address is woken. Returns false if the time is up before.
bool wait_on(const void* channel, std::optional<Time> until = std::nullopt);
void wake(const void* channel, std::size_t count = std::numeric_limits<std::size_t>::max());
/// Is woken whenever a process ends, too: the mutexes of its threads are then free.
void wait_for_mutex(const void* mutex);
void sleep_for(Duration span);

/// Marks a call of the system: a little time passes, another thread may run, or the process
/// crashes.
void step(Step kind = Step::other);

}  // namespace bezant::torture
