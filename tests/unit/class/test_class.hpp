// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <sstream>

#include "class/class_host.hpp"

namespace bezant::web {

/// A class without sockets: the teacher's program, its files, and phones, under one clock.
class TestClass {
public:
    struct Device {
        Device(std::size_t number, KeptClass earlier)
            : kept(earlier),
              phone(SecretSeed{sha256(as_bytes(std::to_string(number))).bytes}, Random{number},
                    std::move(earlier)) {}

        KeptClass kept;
        Phone phone;
        std::optional<ConnectionId> connection;
        bool is_frozen = false;
        bool has_missed = false;
    };

    explicit TestClass(std::uint64_t seed = 1) : entropy_(sha256(as_bytes(std::to_string(seed)))) {
        host_.emplace(new_class(entropy_), entropy_);
    }

    /// Seats so many students, and goes to this task with a block every two seconds.
    void begin(std::size_t students, std::uint32_t task) {
        while (devices_.size() < students) join("Student " + std::to_string(devices_.size()));
        command({{"kind", "start"}});
        command({{"kind", "task"}, {"task", task}});
        command({{"kind", "pace"}, {"seconds", 2}});
        run(seconds(1));
    }

    Phone& join(const std::string& name) {
        devices_.push_back(std::make_unique<Device>(devices_.size(), KeptClass{}));
        devices_.back()->phone.introduce(state().code, name, true);
        run(milliseconds(200));
        return devices_.back()->phone;
    }

    void reload(std::size_t who) {
        if (const auto id = devices_[who]->connection) room().close(*id);
        devices_[who] = std::make_unique<Device>(who, devices_[who]->kept);
        devices_[who]->phone.introduce(state().code, "", false);
    }

    /// Loads the page again with the key, and without the blocks.
    void forget_blocks(std::size_t who) {
        devices_[who]->kept.blocks.clear();
        reload(who);
    }

    /// Ends the teacher's program, and starts another one with its files.
    void restart() {
        const auto kept = state_from_file(state_file);
        ASSERT_TRUE(kept);
        entropy_ = sha256(entropy_.view());
        host_.emplace(*kept, entropy_);
        std::istringstream lines{journal};
        for (std::string line; std::getline(lines, line);) ASSERT_TRUE(room().replay(line)) << line;
        for (const auto& device : devices_) hang_up(*device);
    }

    void command(const json::value& command) {
        const auto done = room().command(command, from_unix_seconds(1'800'000'000));
        EXPECT_TRUE(done) << to_text(done.error());
    }
    [[nodiscard]] Result<void> try_to(std::size_t who, const json::value& action) {
        return phone(who).act(lenient_message<page::PhoneAction>(action));
    }
    void act(std::size_t who, const json::value& action) {
        const auto done = try_to(who, action);
        EXPECT_TRUE(done) << to_text(done.error());
    }
    void pay(std::size_t from, std::size_t to, const char* amount = "1") {
        act(from, {{"kind", "pay"}, {"to", to}, {"amount", amount}, {"fee", "0"}});
    }
    void set_mining(bool is_on) {
        for (std::size_t who = 0; who < devices_.size(); ++who)
            act(who, {{"kind", "mine"}, {"isOn", is_on}});
    }

    void run(Duration span) {
        for (Duration passed; passed < span; passed = passed + step_time) step();
    }
    /// Returns false if ten minutes of the class do not make it true.
    bool run_until(const std::function<bool()>& is_true) {
        for (int second = 0; second < 600 && !is_true(); ++second) run(seconds(1));
        return is_true();
    }
    /// Lets only this student mine, until all phones and the wall follow a new block of its.
    bool settle(std::size_t miner = 0) {
        set_mining(false);
        run(seconds(8));
        const std::uint32_t before = height(miner);
        act(miner, {{"kind", "mine"}, {"isOn", true}});
        run_until([&] { return height(miner) > before + 1; });
        act(miner, {{"kind", "mine"}, {"isOn", false}});
        return run_until([&] { return agree(); });
    }

    [[nodiscard]] bool agree() {
        const BlockHash wall = chronicle().archive().blocks()[chronicle().common_tip()].hash;
        return std::ranges::all_of(devices_, [&](const auto& device) {
            const OwnLedger* ledger = device->phone.ledger();
            return ledger && ledger->archive().blocks()[ledger->face().tip()].hash == wall;
        });
    }
    [[nodiscard]] json::value shown(std::size_t who, std::string_view pointer) {
        const json::value view = page_json(phone(who).view());
        boost::system::error_code error;
        const json::value* found = view.find_pointer(pointer, error);
        return found == nullptr ? json::value() : *found;
    }
    [[nodiscard]] std::uint32_t height(std::size_t who) {
        return shown(who, "/ledger/height").to_number<std::uint32_t>();
    }
    [[nodiscard]] Amount balance(std::size_t who) {
        return Amount{shown(who, "/ledger/balance").to_number<std::uint64_t>()};
    }
    /// The events of this kind that the wall gets.
    [[nodiscard]] std::vector<json::value> events(std::string_view kind) const {
        std::vector<json::value> found;
        std::istringstream lines{journal};
        for (std::string line; std::getline(lines, line);)
            if (line.contains(R"("event":{"kind":")" + std::string{kind} + '"'))
                found.push_back(json_or_null(line).at("event"));
        return found;
    }
    [[nodiscard]] json::value team() { return page_json(room().wall().team); }
    [[nodiscard]] std::string saved_ledger() { return host().answer("/api/ledger").body; }
    [[nodiscard]] std::size_t size() const { return devices_.size(); }
    [[nodiscard]] bool has_recorded(std::string_view text) const { return journal.contains(text); }

    [[nodiscard]] ClassHost& host() { return *host_; }
    [[nodiscard]] Room& room() { return host_->room(); }
    [[nodiscard]] const ClassState& state() { return room().state(); }
    [[nodiscard]] const Chronicle& chronicle() { return *room().chronicle(); }
    [[nodiscard]] Device& device(std::size_t who) { return *devices_[who]; }
    [[nodiscard]] Phone& phone(std::size_t who) { return devices_[who]->phone; }
    [[nodiscard]] std::string key(std::size_t who) {
        return to_hex(phone(who).public_key().view());
    }

    std::string state_file;
    std::string journal;
    Duration step_time = milliseconds(50);
    /// May change each item on its way to a phone.
    std::function<void(std::size_t to, json::object& item)> alter;

private:
    static void hang_up(Device& device) {
        device.connection.reset();
        device.phone.lose_connection();
    }

    void deliver(std::size_t who, const std::string& frame) {
        if (!alter) return phone(who).receive(frame);
        json::value items = json_or_null(frame);
        for (json::value& item : items.as_array()) alter(who, item.as_object());
        phone(who).receive(json_text(items));
    }

    void step() {
        for (const auto& device : devices_) {
            if (device->is_frozen) continue;
            // It has missed frames, which a socket does not allow.
            if (std::exchange(device->has_missed, false) && device->connection) {
                room().close(*device->connection);
                hang_up(*device);
            }
            if (!device->connection && !device->phone.is_denied())
                device->connection = room().open();
            device->phone.advance(step_time);
            for (const std::string& frame : device->phone.take_frames())
                if (device->connection) room().receive(*device->connection, frame);
            KeptClass kept = device->phone.take_kept();
            std::ranges::move(kept.blocks, std::back_inserter(device->kept.blocks));
            kept.blocks = std::move(device->kept.blocks);
            device->kept = std::move(kept);
        }
        const RoomOutput output = host_->advance(step_time);
        state_file = output.state_file.value_or(state_file);
        journal += output.journal;
        for (std::size_t who = 0; who < devices_.size(); ++who) {
            for (const auto& [id, frame] : output.frames) {
                if (id != device(who).connection) continue;
                device(who).has_missed = device(who).is_frozen;
                if (!device(who).is_frozen) deliver(who, frame);
            }
            for (const ConnectionId id : output.closed)
                if (id == device(who).connection) hang_up(device(who));
        }
    }

    Hash256 entropy_;
    std::optional<ClassHost> host_;
    std::vector<std::unique_ptr<Device>> devices_;
};

}  // namespace bezant::web
