// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>
#include <string>

#include <functional>
#include "tests/torture/calls.hpp"
#include "tests/torture/machine/disk.hpp"
#include "tests/torture/outcome.hpp"
#include "tests/torture/plan.hpp"

namespace bezant::torture {

struct World;

/// The simulated address of the bad peer.
inline constexpr std::uint32_t bad_address = 0x0a00'0063;
/// Logs tell it by its port, since it may share a public address with honest nodes.
inline constexpr std::uint16_t bad_port = 999;
inline constexpr std::string_view bad_mark = ":999";

/// Starts the program with these arguments.
Process& start_bezant(Host& host, std::vector<std::string> words);

/// What a node loses between its end and its next start.
enum class Loss : std::uint8_t { nothing, store, file };

/// A host with `bezant node`, and its operator, who starts it again and reads its log.
class Node {
public:
    Node(World& world, std::size_t number);

    /// Keeps the node running until `retire`.
    void operate();
    /// Stops the node, and has `bezant verify` check its store.
    void retire();

    /// Who waits on `host` is woken when a call has made a payment.
    Answer call(std::string_view method, json::value arguments = json::array{});
    /// Runs `bezant wallet COMMAND` on the wallet and another file of the disk, which must succeed.
    /// Only `before_start` and `after_refusal` may call it.
    void run_on_wallet(const std::string& command, const std::string& file);
    void crash();
    /// Stops or kills the node, which stays off until `switch_on`.
    void switch_off();
    /// Returns when the node answers.
    void switch_on();
    /// Suspends the host with its open connections.
    void sleep_until(Time end);
    [[nodiscard]] bool has_warned(std::string_view text) const { return warnings_.contains(text); }
    /// Checks the most memory that it has held in its last life.
    void check_memory() const;
    /// Notes a height that the node has reported, so that no later start may have a lower one.
    void reported(std::int64_t height) { height_ = std::max(height_, height); }

    [[nodiscard]] std::uint64_t lives() const { return lives_; }
    [[nodiscard]] std::uint64_t lost_stores() const { return lost_stores_; }
    [[nodiscard]] bool is_indexing() const { return is_indexing_; }
    [[nodiscard]] bool is_up() const { return !cookie_.empty() && sleeps_until_ <= now(); }

    const NodePlan& plan;
    const std::string name;
    Disk disk;
    Host host;
    // What the operator does once, before the next start or after the next exit code 3
    std::function<void()> before_start{};
    std::function<void()> after_refusal{};
    Loss next_loss = Loss::nothing;
    bool is_asked_to_stop = false;
    bool is_off = false;
    double hash_rate = 0;  ///< in a term, from its next start on

private:
    void install();
    [[nodiscard]] std::vector<std::string> words();
    [[nodiscard]] std::vector<std::string> words_of_member();
    /// Runs the program with these arguments until it ends.
    Process& run(std::vector<std::string> words);
    void read_line(std::string_view line);
    void check_start(std::int64_t height);
    void clear_up(const Process& process);
    void check_end(const Process& process);
    void lose_data();

    World& world_;
    std::size_t number_;
    Process* process_ = nullptr;
    std::string cookie_;  ///< empty while it answers no calls
    Time sleeps_until_;
    int open_calls_ = 0;
    std::uint64_t lives_ = 0;
    std::uint64_t lost_stores_ = 0;
    bool has_started_ = false;  ///< in this life
    bool is_indexing_ = false;
    bool lacks_file_ = false;
    bool is_retired_ = false;
    bool is_verified_ = false;

    // What it has logged
    std::int64_t height_ = 0;
    std::string key_;
    std::string warnings_;              ///< of this life
    std::set<std::int64_t> bad_peers_;  ///< of this life
};

}  // namespace bezant::torture
