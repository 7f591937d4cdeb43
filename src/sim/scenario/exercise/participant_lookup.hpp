// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace bezant::sim {

/// Participants of a larger network have no first names unless the scenario gives them some.
inline constexpr std::uint32_t first_names_count = 26;

/// Returns the names of all participants: the labels, if there are any; otherwise "Alice" and so on
/// for up to 26 participants, and "#17" for more.
[[nodiscard]] std::vector<std::string> labels_of(std::uint32_t participants,
                                                 std::span<const std::string> labels);

/// Finds the participants that the keys of a scenario name.
class ParticipantLookup {
public:
    /// Takes the name of each participant. Without names it knows only numbers. If the scenario
    /// `lists_names` itself, and these are numbers such as 1 to 10, a number in any key is a name.
    explicit ParticipantLookup(std::vector<std::string> names = {}, bool lists_names = false);

    /// Returns a lookup for a scenario whose network is not known yet. It takes every name for
    /// participant 0, so the scenario must be read again if `was_asked`.
    [[nodiscard]] static ParticipantLookup provisional();
    [[nodiscard]] bool is_provisional() const { return is_provisional_; }
    [[nodiscard]] bool was_asked() const { return was_asked_; }

    [[nodiscard]] bool are_numbers_names() const { return lists_names_ && has_numbers_as_names_; }

    /// Returns the participant with this name, or the only one whose name differs just in case,
    /// spaces or accents. Digits that are nobody's name are a participant's number, unless names
    /// are numbers, too. The error has only an advice.
    [[nodiscard]] Result<std::uint32_t> number_of(std::string_view name) const;

    /// Returns the same by the name alone, or nothing.
    [[nodiscard]] std::optional<std::uint32_t> find(std::string_view name) const;

    /// Returns a participant's name, or its number if it has none.
    [[nodiscard]] std::string name_of(std::uint32_t who) const;
    /// Returns the same as a TOML value.
    [[nodiscard]] std::string toml_of(std::uint32_t who) const;

private:
    [[nodiscard]] std::string advice_for(std::string_view name) const;

    std::vector<std::string> names_;
    boost::unordered_flat_map<std::string, std::uint32_t> numbers_;
    /// By their likeness_of; nothing where several participants have it.
    boost::unordered_flat_map<std::string, std::optional<std::uint32_t>> alike_;
    bool has_numbers_as_names_ = false;
    bool lists_names_ = false;
    bool is_provisional_ = false;
    mutable bool was_asked_ = false;
};

}  // namespace bezant::sim
