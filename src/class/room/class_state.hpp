// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "class/items.hpp"
#include "core/base/error.hpp"
#include "core/base/result.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::web {

/// The task with the bank, the first one with mining, the one with a team, and the lesson's end.
inline constexpr std::uint32_t bank_task = 1;
inline constexpr std::uint32_t mining_task = 3;
inline constexpr std::uint32_t team_task = 6;
inline constexpr std::uint32_t end_task = 7;
inline constexpr std::uint32_t pace_seconds_min = 2;
inline constexpr std::uint32_t pace_seconds_max = 600;
inline constexpr std::uint32_t weight_max = 100;
inline constexpr std::uint32_t simulated_max = 26;
inline constexpr Amount bank_balance_max = bezants(1'000'000);

struct Student {
    std::string name;
    PublicKey key;
    bool is_simulated = false;
    bool is_removed = false;
    std::uint32_t weight = 1;  ///< of its share of the hash rate
    bool is_beyond_split = false;
    Amount at_bank = first_money;
    bool is_frozen = false;
};

struct BankPayment {
    Seat from = 0;
    Seat to = 0;
    Amount amount;
};

/// A team that has not published its chain. No file has that chain.
struct UnpublishedTeam {
    Seat leader = 0;
    bool is_dissolved = false;  ///< by its leader or the teacher
};

/// All that the teacher's program has to remember of a class, apart from what happened in it.
struct ClassState {
    std::string id;
    std::string code;
    Hash256 secret;  ///< the keys of simulated students follow from it
    std::vector<Student> students{};
    std::set<PublicKey> banned{};  ///< removed before the start
    std::uint32_t simulated = 0;   ///< how many simulated students the teacher has asked for
    bool is_door_open = true;
    std::uint32_t start_time = 0;  ///< of the genesis block
    Seat owners = 0;               ///< the students that the class started with; 0 before
    std::uint32_t task = 1;
    std::uint32_t pace_seconds = 20;
    bool is_paused = false;
    std::set<sim::Edge> cuts{};
    std::vector<BankPayment> bank_payments{};    ///< the newest ones, oldest first
    std::optional<UnpublishedTeam> last_team{};  ///< nothing if the last one has published

    [[nodiscard]] bool has_started() const { return owners > 0; }
    [[nodiscard]] bool has_mining() const { return task >= mining_task && task < end_task; }
    [[nodiscard]] std::optional<Seat> seat_of(const PublicKey& key) const;
};

/// Returns a class without students. Its id, code and secret follow from these random bytes.
[[nodiscard]] ClassState new_class(const Hash256& entropy);
/// The content of the file `class.json`, and its reader.
[[nodiscard]] std::string state_file_of(const ClassState& state);
[[nodiscard]] Result<ClassState> state_from_file(std::string_view text);

/// Returns a name as it is shown, or says why it cannot be used. `self` may have it already.
[[nodiscard]] Result<std::string> checked_name(std::string_view typed, const ClassState& state,
                                               std::optional<Seat> self = std::nullopt);

}  // namespace bezant::web
