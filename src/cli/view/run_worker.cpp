// SPDX-License-Identifier: Apache-2.0
#include "cli/view/run_worker.hpp"

#include <chrono>
#include <condition_variable>
#include <cstdlib>
#include <deque>
#include <mutex>
#include <string>
#include <thread>
#include <utility>

#include "system/os/machine.hpp"
#include "system/os/process.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

/// Ends the process if the memory is used up, whatever other threads do.
[[noreturn]] void watch_worker_memory(std::size_t bytes_max) {
    while (system::peak_memory_bytes() <= bytes_max)
        std::this_thread::sleep_for(std::chrono::milliseconds{50});
    std::_Exit(web::host_out_of_memory);
}

/// The worker's connection to the server. It ends the process when the server is gone.
class ServerLink {
public:
    /// Needs a thread of its own, which notices the end of the input during any work.
    [[noreturn]] void receive_all() {
        for (;;) {
            std::vector<std::string> texts(receive_size());
            for (std::string& text : texts) {
                text.resize(receive_size());
                receive(text.data(), text.size());
            }
            const std::scoped_lock lock{mutex_};
            messages_.push_back(std::move(texts));
            arrival_.notify_one();
        }
    }

    bool has_message() {
        const std::scoped_lock lock{mutex_};
        return !messages_.empty();
    }

    std::vector<std::string> next_message() {
        std::unique_lock lock{mutex_};
        arrival_.wait(lock, [&] { return !messages_.empty(); });
        std::vector<std::string> texts = std::move(messages_.front());
        messages_.pop_front();
        return texts;
    }

    void send(const web::Reply& reply) const {
        const ReplyHead head{.status = reply.status,
                             .form = std::to_underlying(reply.form),
                             .body_bytes = reply.body.size()};
        const ByteView head_bytes{reinterpret_cast<const Byte*>(&head), sizeof head};
        for (const ByteView bytes : {head_bytes, as_bytes(reply.body)})
            if (!system::write_all(output_.descriptor(), bytes)) std::_Exit(0);
    }

private:
    void receive(void* buffer, std::size_t bytes) const {
        for (std::span rest{static_cast<Byte*>(buffer), bytes}; !rest.empty();) {
            const std::size_t count = system::read_some(input_.descriptor(), rest).value_or(0);
            if (count == 0) std::_Exit(0);
            rest = rest.subspan(count);
        }
    }

    [[nodiscard]] std::size_t receive_size() const {
        std::size_t size = 0;
        receive(&size, sizeof size);
        return size;
    }

    system::File input_ = system::take_standard_stream(system::standard_input);
    system::File output_ = system::take_standard_stream(system::standard_output);
    std::mutex mutex_;
    std::condition_variable arrival_;
    std::deque<std::vector<std::string>> messages_;
};

/// Simulates for a moment. Returns false if there is nothing more to simulate.
bool simulate_briefly(web::RunHost& host) {
    const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds{10};
    while (host.advance())
        if (std::chrono::steady_clock::now() >= until) return true;
    return false;
}

}  // namespace

std::string message_to_worker(std::span<const std::string> texts) {
    std::string message;
    const auto add_size = [&](std::size_t size) {
        message.append(reinterpret_cast<const char*>(&size), sizeof size);
    };
    add_size(texts.size());
    for (const std::string& text : texts) {
        add_size(text.size());
        message += text;
    }
    return message;
}

void work_on_run(const std::function<web::Loader(Briefing)>& make_loader,
                 std::size_t memory_bytes_max) noexcept {
    ServerLink server;
    std::thread{&ServerLink::receive_all, &server}.detach();
    std::thread{watch_worker_memory, memory_bytes_max}.detach();
    web::RunHost host{make_loader(server.next_message())};
    for (;;) {
        const std::vector<std::string> request = server.next_message();
        server.send(host.answer(request.front(), request.back()));
        while (!server.has_message() && simulate_briefly(host)) {
        }
    }
}

}  // namespace bezant::cli
