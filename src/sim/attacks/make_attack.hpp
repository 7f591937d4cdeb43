// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

#include "sim/attack.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// The kind of workload that `Attack::prepare` leaves in the scenario.
enum class AttackWorkload : std::uint8_t { unchanged, rounds, stream };

/// The payments that an attack makes even if the workload has none, and the keys that they follow.
enum class AttackPayments : std::uint8_t {
    none,
    own_sums,                ///< no key sets their amounts or fees
    fee_max,                 ///< they pay `workload.fee_max`
    amount_min_and_fee_max,  ///< they also have the amount `workload.amount_min`
};

/// A row of the table of built-in attacks. Help texts, the values of `attack.kind`, warnings about
/// unused keys and the page's list of attacks follow from it.
struct AttackHelp {
    AttackKind kind = AttackKind::none;
    std::string_view name;     ///< "double-spend"
    std::string_view meaning;  ///< what it tries: "spend one coin in two payments"
    std::string_view group;    ///< its heading in the page's list
    /// The keys that it reads, apart from those that count for every attack. The rest is empty.
    std::array<std::string_view, 8> keys{};
    AttackWorkload workload = AttackWorkload::unchanged;
    AttackPayments payments = AttackPayments::none;
    std::unique_ptr<Attack> (*make)(const AttackSettings&) = nullptr;

    /// Whether `keys` has this key, such as "attack.victim".
    [[nodiscard]] bool uses(std::string_view key) const;
};

/// Returns all attacks that make_attack knows.
[[nodiscard]] std::span<const AttackHelp> attack_help();

/// Returns the row of an attack. The kind must not be none.
[[nodiscard]] const AttackHelp& attack_help(AttackKind kind);

/// Returns the name of an attack, such as "double-spend". The kind must not be none.
[[nodiscard]] std::string_view to_text(AttackKind kind);

/// Makes the attack that the settings ask for; nothing for AttackKind::none.
[[nodiscard]] std::unique_ptr<Attack> make_attack(const AttackSettings& settings);

}  // namespace bezant::sim
