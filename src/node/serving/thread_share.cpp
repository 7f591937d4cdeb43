// SPDX-License-Identifier: Apache-2.0
#include "node/serving/thread_share.hpp"

#include <algorithm>
#include <utility>

namespace bezant::serving {

namespace {

/// The lines rest until they have this much credit, so that one timer serves many small jobs.
constexpr Duration portion_min = milliseconds(2);

}  // namespace

/// A job's place in a line, until it is served or destroyed.
class ThreadShare::Ticket {
public:
    Ticket(Line& line, const Host& client, const Job& job, Pause& pause)
        : line_(line), job_(job), pause_(pause), client_(line.clients.try_emplace(client).first) {
        Client& own = client_->second;
        ++own.tickets;
        own.last_round = std::max(own.last_round, line.round) + 1;
        place_ = line.tickets.emplace(own.last_round, this);
    }
    Ticket(const Ticket&) = delete;
    Ticket& operator=(const Ticket&) = delete;
    ~Ticket() {
        if (is_in_line_) leave();
    }

    void serve(ThreadShare& share) {
        line_.round = place_->first;
        leave();
        if (pause_.is_abandoned()) return;
        share.carry_out(line_, job_);
        is_done_ = true;
        pause_.wake();
    }
    [[nodiscard]] bool is_done() const { return is_done_; }

private:
    void leave() {
        line_.tickets.erase(place_);
        if (--client_->second.tickets == 0) line_.clients.erase(client_);
        is_in_line_ = false;
    }

    Line& line_;
    const Job& job_;
    Pause& pause_;
    std::map<Host, Client>::iterator client_;
    std::multimap<std::uint64_t, Ticket*>::iterator place_;
    bool is_in_line_ = true;
    bool is_done_ = false;
};

node::Task<bool> ThreadShare::run(std::size_t line, const Host& client, const Job& job,
                                  Pause& pause, Duration patience) {
    if (pause.is_abandoned()) co_return false;
    Line& chosen = lines_.at(line);
    chosen.used = std::max(chosen.used, used_before_);  // an empty line saves up nothing
    if (!will_serve_ && has_credit()) {
        carry_out(chosen, job);
        co_return true;
    }
    // NOLINTNEXTLINE(misc-const-correctness): its line changes it
    Ticket ticket{chosen, client, job, pause};
    serve_later();
    co_await pause.until(Clock::now() + node::real(patience));
    co_return ticket.is_done();
}

bool ThreadShare::has_credit() {
    const Duration earned{node::passed(Clock::now() - credited_at_).microseconds / thread_parts};
    credited_at_ += node::real(earned * thread_parts);
    credit_ = std::min(credit_ + earned, burst_max);
    return credit_ > Duration{};
}

void ThreadShare::carry_out(Line& line, const Job& job) {
    const auto start = Clock::now();
    const Duration elsewhere = job();
    const Duration cost = node::passed(Clock::now() - start) + elsewhere;
    used_before_ = line.used;
    line.used = line.used + cost;
    credit_ = credit_ - cost;
}

void ThreadShare::serve_later() {
    if (std::exchange(will_serve_, true)) return;
    timer_.expires_after(node::real((portion_min - credit_) * thread_parts));
    timer_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (!cancelled && *alive) serve();
    });
}

void ThreadShare::serve() {
    will_serve_ = false;
    while (true) {
        const auto next = std::ranges::min_element(lines_, {}, [](const Line& line) {
            return std::pair{line.tickets.empty(), line.used};
        });
        if (next->tickets.empty()) return;
        if (!has_credit()) return serve_later();
        next->tickets.begin()->second->serve(*this);
    }
}

}  // namespace bezant::serving
