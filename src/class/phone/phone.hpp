// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "class/phone/cheats.hpp"
#include "class/phone/own_ledger.hpp"

namespace bezant::web {

/// What a phone keeps of its class between visits.
struct KeptClass {
    std::string id{};  ///< empty: of no class
    std::optional<BlockHash> genesis{};
    std::vector<Bytes> blocks{};
    bool is_mining = false;
};

/// One student's device: its key, and all that it does in a class. It is a deterministic state
/// machine, like the participant in it. Its owner is a browser, or the teacher's program for a
/// simulated student. It trusts the teacher's program for the time, the hash rate and the list of
/// students, and for nothing about coins.
class Phone {
public:
    Phone(const SecretSeed& seed, Random random, KeptClass kept);
    Phone(const Phone&) = delete;
    Phone& operator=(const Phone&) = delete;
    ~Phone() = default;

    /// Sets what the phone joins with. Unless the student has just typed it, the phone joins only
    /// the class that it has kept.
    void introduce(std::string code, std::string name, bool is_typed);
    void receive(std::string_view frame);
    /// The connection has ended. The owner opens another one, unless the phone was denied.
    void lose_connection();
    /// Advances the phone by this time on the device's own clock. No more than a second counts.
    void advance(Duration passed);
    [[nodiscard]] Result<void> act(const page::PhoneAction& action);

    [[nodiscard]] std::vector<std::string> take_frames() { return outbox_.take(); }
    /// The class, and the blocks that are new since the last call.
    KeptClass take_kept();

    [[nodiscard]] const PublicKey& public_key() const { return public_key_; }
    [[nodiscard]] bool is_denied() const { return denial_.has_value(); }
    /// Null until the class has started.
    [[nodiscard]] const OwnLedger* ledger() const { return ledger_ ? &*ledger_ : nullptr; }
    [[nodiscard]] page::PhoneView view() const;

private:
    void take(const json::value& item);
    void take_of_cable(std::string_view kind, const json::value& item);
    void take_of_ledger(std::string_view kind, const json::value& item);
    void set_clock(std::int64_t now_milliseconds);
    void answer_challenge(const json::value& item);
    void take_student(const json::value& item);
    void open_ledger(const json::value& item);
    void take_status(const json::value& item);
    void deny(const Error& why) { deny(failure_of(why)); }
    void deny(page::Failure why);

    [[nodiscard]] Result<void> act_in_team(std::string_view kind);
    [[nodiscard]] Result<void> pay(const page::PhoneAction& action);
    [[nodiscard]] Result<void> cheat(const page::PhoneAction& action);
    [[nodiscard]] Result<PublicKey> key_of(std::optional<Seat> seat) const;
    void set_mining(bool is_on);
    [[nodiscard]] bool is_running() const;
    /// Returns the attempts that the phone may make in `rate_seconds`.
    [[nodiscard]] std::int64_t rate() const;

    SigningKey key_;
    PublicKey public_key_;
    Random random_;
    KeptClass kept_;
    std::string code_;
    std::string name_;
    bool is_typed_ = false;

    Outbox outbox_;
    std::optional<page::Failure> denial_;
    std::optional<Seat> seat_;  ///< while it is connected
    std::vector<page::Classmate> students_;
    std::map<PublicKeyHash, Seat> seats_;
    std::optional<page::Status> status_;
    page::Failure
        bank_refusal_;  ///< of the last payment at the bank; without a text if it was made
    Duration banked_at_;

    Duration own_clock_;
    Duration class_clock_;  ///< since the start; it stands still in a pause
    /// Limits a student's payments and cheats, so that the teacher's program can carry them all.
    Budget deeds_{12, seconds(4)};
    std::int64_t earned_ = 0;  ///< rate times microseconds, not yet used for attempts
    std::optional<OwnLedger> ledger_;
    std::optional<Cheats> cheats_;
};

}  // namespace bezant::web
