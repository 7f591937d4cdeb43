// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>

#include "core/base/error.hpp"
#include "core/text/message.hpp"

namespace bezant::web {

namespace page {

/// A bezant::Phrase, which a page can translate.
struct Phrase {
    using Value =
        std::variant<std::string, std::uint64_t, Only<"amount">, Only<"seconds", std::int64_t>>;

    std::string id;
    Omitted<std::string> plural{};
    Written<std::map<std::string, Value>> values{json::object{}};
};
BOOST_DESCRIBE_STRUCT(Phrase, (), (id, plural, values))

/// The body of a reply with a status of 400 or more.
struct Failure {
    std::string what{};
    std::string advice{};
    /// For a translation: the first says `what`, and the others `advice`.
    Omitted<std::vector<Written<Phrase>>> phrases{};
};
BOOST_DESCRIBE_STRUCT(Failure, (), (what, advice, phrases))

}  // namespace page

[[nodiscard]] Written<page::Phrase> phrase_json(const Phrase& message);
[[nodiscard]] page::Failure failure_of(const Error& error);
/// Returns an item of this kind for a student's phone, with the members of a Failure.
[[nodiscard]] json::value failure_item(std::string_view kind, const Error& error);

}  // namespace bezant::web
