// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "sim/scenario.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/scenario/scenario_values.hpp"

namespace bezant::sim {

/// A kind of value that names participants. It is a ValueKind that needs their names.
template <class T>
struct NamingKind {
    std::string type;
    std::function<Result<T>(const toml::node&, const ParticipantLookup&)> read;
    std::function<std::string(const T&, const ParticipantLookup&)> write;
};

/// A participant: its name in quotes, or its number.
[[nodiscard]] NamingKind<std::uint32_t> participant();

/// Lists of participants.
[[nodiscard]] NamingKind<std::vector<std::uint32_t>> participant_list();

/// A participant in a round. Where names are numbers, such as 1 to 10, a number is a name here.
[[nodiscard]] NamingKind<std::uint32_t> participant_in_round();

/// The payments of a round: a list of [PAYER, PAYEE, AMOUNT], each perhaps with a fee.
[[nodiscard]] NamingKind<std::vector<ListedPayment>> payment_list();

}  // namespace bezant::sim
