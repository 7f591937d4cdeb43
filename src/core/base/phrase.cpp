// SPDX-License-Identifier: Apache-2.0
#include "core/base/phrase.hpp"

#include <algorithm>
#include <utility>

#include "core/base/error.hpp"

namespace bezant {

namespace {

struct EnglishValue {
    std::string operator()(const std::string& text) const { return text; }
    std::string operator()(std::uint64_t number) const { return std::to_string(number); }
    std::string operator()(Amount amount) const { return to_text(amount); }
    std::string operator()(Duration span) const {
        const std::int64_t count = std::max<std::int64_t>(2, span.microseconds / 60'000'000);
        if (count < 120) return std::to_string(count) + " minutes";
        return count < 2'880 ? std::to_string(count / 60) + " hours"
                             : std::to_string(count / 1'440) + " days";
    }
};

}  // namespace

Phrase phrase(std::string_view id, std::vector<Phrase::Named> values) {
    return {.id = std::string{id}, .values = std::move(values)};
}

Phrase plural_phrase(std::string_view one, std::string_view many, std::uint64_t count,
                     std::vector<Phrase::Named> values) {
    values.push_back({"count", count});
    return {.id = std::string{one}, .plural = std::string{many}, .values = std::move(values)};
}

std::string to_text(const Phrase& message) {
    const bool is_one =
        std::ranges::count(message.values, Phrase::Named{"count", std::uint64_t{1}}) > 0;
    std::string_view rest = message.plural.empty() || is_one ? message.id : message.plural;
    std::string text;
    while (!rest.empty()) {
        const auto named = std::ranges::find_if(message.values, [&](const Phrase::Named& each) {
            return rest.starts_with('{') && rest.substr(1).starts_with(each.name + '}');
        });
        const bool is_value = named != message.values.end();
        text += is_value ? std::visit(EnglishValue{}, named->value) : std::string(1, rest.front());
        rest.remove_prefix(is_value ? named->name.size() + 2 : 1);
    }
    return text;
}

void advise(Error& error, Phrase advice) {
    if (!error.advice.empty()) error.advice += ' ';
    error.advice += to_text(advice);
    error.phrases.push_back(std::move(advice));
}

Error input_error(Phrase what, Phrase advice) {
    Error error{.what = to_text(what)};
    error.phrases.push_back(std::move(what));
    if (!advice.id.empty()) advise(error, std::move(advice));
    return error;
}

Error environment_error(Phrase what, Phrase advice) {
    return as_kind(ErrorKind::environment, input_error(std::move(what), std::move(advice)));
}

}  // namespace bezant
