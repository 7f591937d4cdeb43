// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/node.hpp"

#include <fmt/format.h>

#include <charconv>

#include "core/participant/effects.hpp"
#include "system/files.hpp"
#include "tests/torture/machine/socket.hpp"
#include "tests/torture/world.hpp"

/// The program's own `main`; the linker gives it this name.
int bezant_main(int count, char** words) __asm__("__real_main");

namespace bezant::torture {

namespace {

namespace fs = std::filesystem;

/// A node of these runs has a ledger of a few megabytes at most.
constexpr std::int64_t bytes_max = 64'000'000;
/// What libraries may keep for the whole real process after a node has stopped.
constexpr std::int64_t bytes_left_max = 300'000;

std::string text_of(const fs::path& path) {
    const Bytes bytes = system::read_file(path, bytes_max).value();
    return {bytes.begin(), bytes.end()};
}

std::string address_of_node(std::size_t number) {
    return fmt::format("10.{}.0.1:{}", number + 1, peer_port);
}

/// Returns what follows the mark in the line.
std::optional<std::string_view> behind(std::string_view line, std::string_view mark) {
    const std::size_t at = line.find(mark);
    if (at == std::string_view::npos) return std::nullopt;
    return line.substr(at + mark.size());
}

std::int64_t number_at(std::string_view text) {
    std::int64_t number = 0;
    CHECK(std::from_chars(text.begin(), text.end(), number).ec == std::errc{},
          "the log has a number here");
    return number;
}

std::string shortened(const json::value& value) {
    constexpr std::size_t bytes_shown = 600;
    const std::string text = json_text(value);
    return text.size() <= bytes_shown ? text : text.substr(0, bytes_shown) + "…";
}

/// Silence and a lack of room happen to honest peers, too.
bool is_blame(std::string_view why) {
    using enum Misconduct;
    const std::array blames{malformed_message, unexpected_message,  too_large_message,
                            invalid_header,    invalid_block,       invalid_payment,
                            unrequested_data,  unconnected_headers, withheld_data,
                            flooding,          wrong_network};
    return why.starts_with("it sent") ||
           std::ranges::any_of(blames, [&](Misconduct each) { return to_text(each) == why; });
}

}  // namespace

Node::Node(World& world, std::size_t number)
    : plan(world.plan.nodes[number]),
      name(fmt::format("node{}", number)),
      disk(world.folder / name),
      host{.address = plan.address,
           .shared_address = plan.is_behind_nat ? address_of_nat : 0,
           .processors = static_cast<int>(luck().between(1, 4)),
           .disk = &disk,
           .latency = microseconds(draw_size(luck(), 100, 200'000)),
           .window_bytes = static_cast<std::size_t>(draw_size(luck(), 1'000, 500'000))},
      is_off(world.plan.is_term),
      hash_rate(world.plan.hash_rate),
      world_(world),
      number_(number) {
    // A block of a full pool must arrive in time (ConnectionLimits::slowest_bytes).
    if (!world.plan.coins_to_fill_pools.empty())
        host.window_bytes = std::max<std::size_t>(host.window_bytes, 8'000);
    plug_in(host);
    install();
}

void Node::install() {
    if (plan.wallet) {
        const Bytes file = encoded(plan.wallet->file);
        disk.put("wallet/my.bzw", std::string{file.begin(), file.end()});
    }
    if (!plan.sample) return;
    const fs::path data = *plan.sample / "node";
    for (const auto& entry : fs::recursive_directory_iterator{data}) {
        if (entry.is_regular_file())
            disk.put("data" / entry.path().lexically_relative(data), text_of(entry));
    }
    const json::value expected = json_or_null(text_of(*plan.sample / "expected.json"));
    height_ = number_at(text_in(member_of(expected, "calls"), "getblockcount"));
    say(name, "FAULT starts on the data of " + plan.sample->filename().native());
    world_.count(Counted::released_data);
}

/// The flags of docs/node.md. Two others leave the real process alone, and choose the log's level.
std::vector<std::string> Node::words_of_member() {
    std::vector<std::string> all{
        "node",      "--core-files", "--log",  world_.is_verbose ? "debug" : "info",
        "--network", world_.network, "--data", disk.folder() / "data"};
    if (world_.plan.parameters.is_signed())
        all.insert(all.end(), {"--sign", disk.folder() / "key/own.key"});
    else if (world_.plan.parameters.schedule != TargetSchedule::bounded ||
             hash_rate > world_.plan.hash_rate)
        all.insert(all.end(), {"--hash-rate", fmt::to_string(hash_rate)});
    if (plan.wallet) all.insert(all.end(), {"--wallet", disk.folder() / "wallet/my.bzw"});
    is_indexing_ = plan.serves_wallets;
    if (is_indexing_)
        all.insert(all.end(), {"--index", "--serve-wallets", wallet_server_at(plan.address)});
    if (plan.has_small_pool) all.insert(all.end(), {"--mempool-size", "1"});
    return all;
}

std::vector<std::string> Node::words() {
    if (world_.plan.is_term) return words_of_member();
    std::vector<std::string> all{"node",         "--core-files",
                                 "--network",    world_.network,
                                 "--data",       disk.folder() / "data",
                                 "--listen",     address_of_node(number_),
                                 "--rpc-listen", fmt::format("127.0.0.1:{}", call_port),
                                 "--outbound",   plan.finds_peers ? "3" : "0",
                                 "--log",        world_.is_verbose ? "debug" : "info"};
    const auto add = [&](std::initializer_list<std::string> more) { all.insert(all.end(), more); };
    for (const std::size_t other : plan.dials) add({"--connect", address_of_node(other)});
    if (plan.wallet) add({"--wallet", disk.folder() / "wallet/my.bzw"});
    if (plan.finds_peers) add({"--advertise", address_of_node(number_)});
    // An index that was off for a while must catch up, perhaps from another branch.
    is_indexing_ = plan.has_index && (world_.is_healed || plan.keeps_index || luck().chance(4, 5));
    if (is_indexing_) add({"--index"});
    if (is_indexing_ && plan.serves_wallets)
        add({"--serve-wallets", wallet_server_at(plan.address)});
    if (plan.has_mining_thread && !world_.is_healed) add({"--mine", "1", "--hash-rate", "0.15"});
    return all;
}

Process& start_bezant(Host& host, std::vector<std::string> words) {
    words.insert(words.begin(), "bezant");
    return start_process(host, [words = std::move(words)]() mutable {
        std::vector<char*> pointers;
        for (std::string& word : words) pointers.push_back(word.data());
        return bezant_main(static_cast<int>(pointers.size()), pointers.data());
    });
}

Process& Node::run(std::vector<std::string> words) {
    say(name, fmt::format("runs bezant {}", fmt::join(words, " ")));
    process_ = &start_bezant(host, std::move(words));
    process_->prints = [this](std::string_view line) { read_line(line); };
    while (process_->is_running) wait_on(process_);
    cookie_.clear();
    return *process_;
}

void Node::run_on_wallet(const std::string& command, const std::string& file) {
    disk.mount();
    const Process& process =
        run({"wallet", command, disk.folder() / "wallet/my.bzw", disk.folder() / file});
    if (process.exit_code != 0)
        broken(Promise::running, fmt::format("wallet {} fails on {}", command, name));
    clear_up(process);
}

void Node::operate() {
    while (!is_retired_) {
        while (is_off) wait_on(&is_off);
        if (before_start) std::exchange(before_start, {})();
        warnings_.clear();
        ++lives_;
        bad_peers_.clear();
        is_asked_to_stop = has_started_ = false;
        disk.mount();
        if (world_.disturb_start && !world_.is_healed) world_.disturb_start(world_, *this);
        const Process& process = run(words());
        clear_up(process);
        check_end(process);
        lose_data();
        sleep_for(milliseconds(draw_size(luck(), 10, 30'000)));
        disk.room.reset();
        disk.fails_next_sync = false;
    }
    disk.mount();
    if (run({"verify", disk.folder() / "data"}).exit_code != 0)
        broken(Promise::coins, fmt::format("bezant verify refuses the store of {}", name));
    is_verified_ = true;
    wake(this);
}

void Node::clear_up(const Process& process) {
    const bool loses_power = !world_.is_healed && luck().chance(2, 3);
    if (process.exit_code) {
        say(name, fmt::format("ends with code {}{}", *process.exit_code,
                              loses_power ? ", and loses power" : ""));
    } else {
        say(name, fmt::format("FAULT {}{}", loses_power ? "loses power" : "is killed",
                              has_started_ ? "" : " in recovery"));
        const Counted crash = loses_power ? Counted::power_loss : Counted::kill;
        world_.count(has_started_ ? crash : Counted::crash_in_recovery);
    }
    close_descriptors(process, loses_power);
    disk.unmount();
    if (loses_power) disk.lose_power();
}

void Node::retire() {
    is_retired_ = is_asked_to_stop = true;
    if (!call("stop")) broken(Promise::running, name + " does not take the call stop");
    const Time limit = now() + seconds(120);
    while (!is_verified_)
        if (!wait_on(this, limit)) broken(Promise::running, name + " does not stop");
}

void Node::check_memory() const {
    const std::int64_t peak = process_->bytes_peak;
    world_.outcome.bytes_peak = std::max(world_.outcome.bytes_peak, peak);
    if (peak > bytes_max) broken(Promise::memory, fmt::format("{} held {} bytes", name, peak));
}

void Node::check_end(const Process& process) {
    check_memory();
    if (!process.exit_code) return;
    if (process.exit_code == 0 && process.bytes > bytes_left_max)
        broken(Promise::memory, fmt::format("{} never freed {} bytes", name, process.bytes));
    if (process.exit_code == 0 ? is_asked_to_stop : process.exit_code == 4 && disk.has_failed)
        return;
    if (process.exit_code == 3 && after_refusal) return std::exchange(after_refusal, {})();
    // The operator's answer to a refused store is a new one.
    if (process.exit_code == 3 && lacks_file_) return void(next_loss = Loss::store);
    broken(Promise::running,
           fmt::format("{} ends with code {} for no fault", name, *process.exit_code));
}

void Node::lose_data() {
    const Loss loss = std::exchange(next_loss, Loss::nothing);
    const auto store = disk.find("data/store");
    if (loss == Loss::nothing || !store) return;
    if (loss == Loss::store) {
        say(name, "FAULT loses its store");
        disk.put("data/store", std::nullopt);
        height_ = 0;
        lacks_file_ = false;
        ++lost_stores_;
        return world_.count(Counted::lost_store);
    }
    std::vector<std::string> files;
    for (const auto& [file, inode] : store->versions.back()) files.push_back(file);
    // Of two missing files one may be the mark by which the other is missed.
    if (files.empty() || std::exchange(lacks_file_, true)) return;
    const bool wants_log = luck().chance(1, 2);
    luck().shuffle(files);
    const auto log =
        std::ranges::find_if(files, [](const auto& file) { return file.ends_with(".log"); });
    const std::string& file = wants_log && log != files.end() ? *log : files.front();
    say(name, "FAULT loses the file " + file);
    disk.put("data/store/" + file, std::nullopt);
    world_.count(Counted::lost_file);
}

void Node::check_start(std::int64_t height) {
    lacks_file_ = false;
    // Where the difficulty changes, a shorter chain may have won.
    if (height < height_ && !world_.plan.is_term) {
        broken(Promise::loss,
               fmt::format("{} has reported height {}, and starts at {}", name, height_, height));
    }
    height_ = height;
}

void Node::read_line(std::string_view line) {
    if (line.ends_with('\n')) line.remove_suffix(1);
    say(name, behind(line, "Z ").value_or(line));
    if (const auto network = behind(line, " on network "); network && behind(line, " blocks in "))
        check_start(number_at(*behind(*network, ", ")));
    if (const auto tip = behind(line, " chain   tip "))
        reported(number_at(*behind(*tip, " height ")));
    if (const auto key = behind(line, "this node's key is ")) {
        if (!key_.empty() && key_ != *key) broken(Promise::loss, name + " has another key");
        key_ = *key;
    }
    if (const auto undone = behind(line, "reorganisation: ")) {
        if (number_at(*undone) > world_.plan.parameters.coinbase_maturity)
            world_.count(Counted::deep_reorganisation);
    }
    if (const auto peer = behind(line, " network peer ")) {
        if (behind(*peer, bad_mark)) bad_peers_.insert(number_at(*peer));
        const auto why = behind(*peer, " disconnected: ");
        if (why && is_blame(*why) && !bad_peers_.contains(number_at(*peer)))
            broken(Promise::blame, fmt::format("{} disconnects an honest peer: {}", name, *why));
    }
    if (behind(line, " warning ")) warnings_ += line;
    if (behind(line, "the mempool begins empty"))
        broken(Promise::loss, name + " cannot read its saved mempool");
    if (behind(line, "see the ledger in a browser")) {
        cookie_ = text_of(disk.folder() / "data/.cookie");
        has_started_ = true;
    }
}

Answer Node::call(std::string_view method, json::value arguments) {
    if (!is_up()) return {};
    const std::string asked = world_.is_verbose ? shortened(arguments) : "";
    ++open_calls_;
    Answer answer = call_node(host, cookie_, method, std::move(arguments));
    --open_calls_;
    if (answer && method.starts_with("send")) wake(&host);
    if (world_.is_verbose) {
        say(name, fmt::format("call {} {}: {}", method, asked,
                              answer.has_come ? shortened(answer.value) : "no answer"));
    }
    return answer;
}

void Node::crash() {
    if (process_ != nullptr) end_process(*process_, std::nullopt);
}

void Node::switch_off() {
    if (std::exchange(is_off, true)) return;
    is_asked_to_stop = true;
    luck().chance(1, 4) ? crash() : void(call("stop"));
    while (!cookie_.empty()) sleep_for(milliseconds(100));
}

void Node::switch_on() {
    is_off = false;
    wake(&is_off);
    while (!is_up()) sleep_for(milliseconds(500));
}

void Node::sleep_until(Time end) {
    sleeps_until_ = end;
    while (open_calls_ != 0) sleep_for(milliseconds(10));
    say(name, "FAULT sleeps");
    world_.count(Counted::sleep);
    host.paused_until = host.stalled_until = end;
}

}  // namespace bezant::torture
