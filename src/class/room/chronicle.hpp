// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "class/room/class_state.hpp"
#include "web/recorded_facts.hpp"

namespace bezant::web {

/// What happened in a class, as the wall shows it. Phones say what they have taken and refused; the
/// chronicle believes only what its own copy of the rules allows, and records no text of theirs. A
/// journal of all that it records lets a later program continue it.
class Chronicle {
public:
    /// The class must have started, and its state must outlive the chronicle.
    explicit Chronicle(const ClassState& state);
    Chronicle(const Chronicle&) = delete;
    Chronicle& operator=(const Chronicle&) = delete;
    ~Chronicle() = default;

    /// Repeats a line of the journal. Returns false if it is none.
    [[nodiscard]] bool replay(std::string_view line);
    /// Records that all phones have gone, as they have when the program starts.
    void note_all_away();
    /// The lines that are new since the last call.
    [[nodiscard]] std::string take_journal() { return std::exchange(journal_, {}); }

    [[nodiscard]] Duration now() const { return now_; }
    void advance(Duration passed);

    /// How much of a seat's budget it takes to learn this: nothing if it is known.
    [[nodiscard]] std::int64_t cost_of(const Block& block) const;
    [[nodiscard]] std::optional<BlockIndex> known(const BlockHash& hash) const;
    [[nodiscard]] std::optional<TransactionIndex> known(const FullTransactionId& id) const;
    /// Keeps a block or payment, valid or not, without recording it. Gives nothing for one that
    /// cannot be shown: it is not well formed, or builds on a block or coin that is unknown.
    std::optional<BlockIndex> learn(const Block& block);
    std::optional<TransactionIndex> learn(Transaction payment);
    /// Records a block that has become public, and its ancestors. Returns its number.
    std::uint32_t show(BlockIndex block);
    std::uint32_t show(TransactionIndex payment);

    void note_presence(Seat who, bool is_there);
    void note_link(sim::Edge link, bool is_open);
    void note_mining(Seat who, bool is_on);
    /// Ignores a block that is invalid, and payments that are not public. It also ignores a tip
    /// with less work than the student had: that phone has lost its blocks, and gets them back.
    void note_tip(Seat who, BlockIndex block, const std::set<TransactionIndex>& pool);
    void note_payment(Seat who, TransactionIndex payment, bool is_own);
    void note_refusal(Seat who, BlockIndex block);
    /// `held` is the payment of the same coin that the phone has, if that is its reason.
    void note_refusal(Seat who, TransactionIndex payment, std::optional<TransactionIndex> held);
    /// Records that a student sends an invalid block. Returns false if it is valid. A cheat that is
    /// sent again is recorded only if it is unknown.
    [[nodiscard]] bool note_cheat(Seat who, std::string_view name, BlockIndex block, bool is_again);
    /// The same for one forged payment, or for two own payments of one coin.
    [[nodiscard]] bool note_cheat(Seat who, std::span<const TransactionIndex> payments,
                                  bool is_again);
    void note_transfer(Seat from, Seat to, bool is_block, std::uint32_t number, Duration arrives);
    /// What the teacher or a team has done.
    enum class Action : std::uint8_t { split, heal, cut_link, heal_link, publish };
    void record(Action action, const std::vector<Seat>& students = {}) {
        add(fault_of(action, students));
    }
    /// `team` has its leader first. `payment` is the number of the one that it takes back.
    void record_publication(const std::vector<Seat>& team, std::uint32_t payment);

    [[nodiscard]] const Archive& archive() const { return archive_; }
    [[nodiscard]] const Recording& recording() const { return recording_; }
    [[nodiscard]] bool is_valid(BlockIndex block) {
        return archive_.header_violation(block) == nullptr &&
               archive_.validate_block(block) == nullptr;
    }
    /// Whether this student has signed both, and no chain can have both.
    [[nodiscard]] bool is_double_spend(Seat who, TransactionIndex one, TransactionIndex other);
    /// The last tip of a student, who may have gone.
    [[nodiscard]] BlockIndex tip_of(Seat who) const { return facts_.blocks()[standings_[who].tip]; }
    /// The highest tip that two students have had, on the branch that most of those present follow.
    [[nodiscard]] BlockIndex common_tip() const;
    [[nodiscard]] std::optional<Seat> owner_of(const PublicKeyHash& owner) const;
    /// In how many pools the payment is.
    [[nodiscard]] std::size_t holders_of(TransactionIndex payment);
    /// The public blocks, the genesis block first.
    [[nodiscard]] const std::vector<BlockIndex>& blocks() const { return facts_.blocks(); }
    [[nodiscard]] const std::vector<std::pair<Duration, std::string>>& said() const {
        return said_;
    }
    /// What a student has done, whether or not the ledger has kept it.
    struct Deeds {
        std::vector<BlockIndex> mined;  ///< valid blocks that became public
        /// How often each cheat was tried, by its name. A "team" counts once it has published.
        std::map<std::string, std::uint32_t, std::less<>> cheats;
    };
    [[nodiscard]] const Deeds& deeds_of(Seat who) const { return standings_[who].deeds; }

private:
    /// What the events so far say of a student. Blocks and payments are numbers of the recording.
    struct Standing {
        bool is_there = false;
        bool mines = false;
        std::uint32_t tip = 0;
        std::set<std::uint32_t> pool;
        std::set<std::pair<bool, std::uint32_t>> refused;  ///< whether it is a block, and which
        std::set<std::pair<bool, std::uint32_t>> cheats;   ///< the same
        Deeds deeds;
    };

    /// As `learn`, but coins may be unknown: the journal lacks those that stayed secret.
    std::optional<BlockIndex> keep(const Block& block);
    std::optional<TransactionIndex> keep(Transaction payment);
    /// Nothing if one of the coins is unknown.
    [[nodiscard]] std::optional<std::vector<Output>> spent_by(TransactionIndex payment) const;
    /// The wall names nobody as payer or miner who has not signed. A sound payment obeys the rules
    /// of format, owners, signatures and sums.
    [[nodiscard]] bool is_sound(TransactionIndex payment);
    [[nodiscard]] bool was_mined(BlockIndex block);
    /// Whether both are sound, and spend the same coin in different ways.
    [[nodiscard]] bool are_rivals(TransactionIndex one, TransactionIndex other);
    void add_cheat(Seat who, std::string_view name, std::pair<bool, std::uint32_t> subject,
                   bool is_again, std::optional<std::uint32_t> rival = {});

    void write(std::string_view what, json::value value);
    [[nodiscard]] page::FaultEvent fault_of(Action action, const std::vector<Seat>& students) const;
    void add(const page::Happening& event);
    [[nodiscard]] bool apply(const json::value& event);
    [[nodiscard]] bool apply_to(Standing& standing, const json::value& event) const;
    void count_deeds(const json::value& event);
    [[nodiscard]] bool apply_transfer(const json::value& transfer);
    [[nodiscard]] bool records_pools() const { return records_ < records_max / 2; }

    const ClassState& state_;
    DirectVerifier signatures_;
    Archive archive_;
    Duration now_;
    mutable std::map<PublicKeyHash, Seat> seats_;  ///< filled as students join
    std::set<BlockIndex> baseless_;                ///< blocks that spend unknown coins
    std::map<TransactionIndex, bool> sound_;
    Recording recording_;
    RecordedFacts facts_;
    std::size_t records_ = 0;
    std::vector<Standing> standings_{seats_max};
    std::set<sim::Edge> links_;
    std::vector<std::pair<Duration, std::string>> said_;
    std::string journal_;
};

}  // namespace bezant::web
