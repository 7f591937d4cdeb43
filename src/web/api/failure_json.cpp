// SPDX-License-Identifier: Apache-2.0
#include "web/api/failure_json.hpp"

namespace bezant::web {

namespace {

struct PhraseValue {
    using Value = page::Phrase::Value;

    Value operator()(const auto& text_or_number) const { return text_or_number; }
    Value operator()(Amount amount) const { return Only<"amount">{to_text(amount)}; }
    Value operator()(Duration span) const {
        return Only<"seconds", std::int64_t>{span.microseconds / 1'000'000};
    }
};

}  // namespace

Written<page::Phrase> phrase_json(const Phrase& message) {
    page::Phrase sent{.id = message.id};
    if (!message.plural.empty()) sent.plural = message.plural;
    for (const auto& [name, value] : message.values)
        sent.values.json.as_object()[name] = page_json(std::visit(PhraseValue{}, value));
    return {page_json(sent)};
}

page::Failure failure_of(const Error& error) {
    page::Failure failure{.what = error.message(), .advice = error.advice};
    // A caller may have reworded the error since it was made.
    if (error.phrases.empty() || to_text(error.phrases.front()) != failure.what) return failure;
    failure.phrases.emplace();
    for (const Phrase& each : error.phrases) failure.phrases->push_back(phrase_json(each));
    return failure;
}

json::value failure_item(std::string_view kind, const Error& error) {
    return page_json(
        Joined<Only<"kind", std::string_view>, page::Failure>{{kind}, failure_of(error)});
}

}  // namespace bezant::web
