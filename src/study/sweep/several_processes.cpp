// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/several_processes.hpp"

#include <fmt/format.h>

#include <chrono>
#include <map>
#include <mutex>
#include <thread>

namespace bezant::sweep {

namespace {

/// MPI cannot wait without occupying a processor, so messages are polled. This is short, since runs
/// take milliseconds and more.
constexpr std::chrono::microseconds polling_interval{100};

void sleep_briefly() { std::this_thread::sleep_for(polling_interval); }

ReceivedMessage next_message(MessagePort& port) {
    for (;;) {
        if (auto message = port.receive()) return *std::move(message);
        sleep_briefly();
    }
}

/// The other processes, as the first one sees them.
class Helpers {
public:
    explicit Helpers(MessagePort& port)
        : port_(port),
          has_greeted_(static_cast<std::size_t>(port.size())),
          left_(static_cast<std::size_t>(port.size()) - 1) {}

    /// Handles messages until every worker of every process knows that there are no more runs.
    /// Calls `on_hello` for the first message of a process, and `answer` for each request.
    template <class OnHello, class Answer>
    void serve(const OnHello& on_hello, const Answer& answer) {
        while (left_ > 0 || workers_ > 0) {
            const ReceivedMessage message = next_message(port_);
            const auto from = static_cast<std::size_t>(message.from);
            if (!has_greeted_[from]) {
                has_greeted_[from] = true;
                --left_;
                const Hello hello = hello_from(message.bytes);
                workers_ += hello.workers;
                on_hello(message.from, hello);
            } else {
                const WorkRequest request = request_from(message.bytes);
                const WorkReply reply{request.worker, answer(request.finished)};
                if (!reply.job) --workers_;
                port_.send(message.from, to_bytes(reply));
            }
        }
    }

private:
    MessagePort& port_;
    std::vector<bool> has_greeted_;
    std::size_t left_;         ///< processes that have not sent their Hello yet
    std::size_t workers_ = 0;  ///< workers that do not know yet that there are no more runs
};

std::optional<Error> error_of(int rank, const Hello& hello, const Hash256& plan_hash) {
    if (!hello.error.empty())
        return environment_error(fmt::format("process {}: {}", rank, hello.error),
                                 "the plan and all its files must exist on every machine");
    if (hello.plan_hash != plan_hash) {
        return environment_error(
            fmt::format(
                "process {} has read another plan or other files, or is another version of Bezant",
                rank),
            "they must be the same on every machine");
    }
    return std::nullopt;
}

/// The runs of the first process, as the others see them. A thread that looks for its reply also
/// receives those of the other threads.
class RemoteJobs final : public Jobs {
public:
    explicit RemoteJobs(MessagePort& port) : port_(port) {}

    [[nodiscard]] std::optional<Job> exchange(unsigned worker,
                                              std::optional<FinishedJob> finished) override {
        const Bytes request = to_bytes(WorkRequest{worker, std::move(finished)});
        {
            const std::scoped_lock lock{mutex_};
            port_.send(0, request);
        }
        for (;;) {
            if (const auto reply = find_reply(worker)) return reply->job;
            sleep_briefly();
        }
    }

private:
    /// The reply to this worker, if it has arrived.
    std::optional<WorkReply> find_reply(unsigned worker) {
        const std::scoped_lock lock{mutex_};
        while (const auto message = port_.receive()) {
            const WorkReply reply = reply_from(message->bytes);
            replies_.emplace(reply.worker, reply);
        }
        const auto found = replies_.find(worker);
        if (found == replies_.end()) return std::nullopt;
        return replies_.extract(found).mapped();
    }

    MessagePort& port_;
    std::mutex mutex_;
    std::map<unsigned, WorkReply> replies_;
};

}  // namespace

Result<void> serve(MessagePort& port, Coordinator& coordinator, const Hash256& plan_hash) {
    std::optional<Error> error;
    const auto on_hello = [&](int rank, const Hello& hello) {
        if (!error) error = error_of(rank, hello, plan_hash);
        if (error) coordinator.end();
    };
    Helpers{port}.serve(on_hello, [&](const std::optional<FinishedJob>& finished) {
        return coordinator.exchange(0, finished);
    });
    if (error) return unexpected(*error);
    return {};
}

void dismiss_helpers(MessagePort& port) {
    Helpers{port}.serve([](int, const Hello&) {},
                        [](const std::optional<FinishedJob>&) { return std::optional<Job>{}; });
}

void run_remote_jobs(MessagePort& port, const Hello& hello, const Plan& plan,
                     const Preparation& prepare) {
    port.send(0, to_bytes(hello));
    RemoteJobs jobs{port};
    run_jobs(jobs, plan, prepare, hello.workers);
}

void decline_to_help(MessagePort& port, const std::string& why) {
    Hello hello;
    hello.error = why;
    port.send(0, to_bytes(hello));
}

}  // namespace bezant::sweep
