// SPDX-License-Identifier: Apache-2.0
#include "sim/deviations/order_census.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

Deviation deviation_of(DeviationKind kind, std::uint64_t given,
                       std::span<const OrderResult* const> refused) {
    constexpr std::size_t named_max = 3;
    const bool are_payments = kind == DeviationKind::load;
    const std::string_view noun = are_payments ? "payment" : "order";
    Sentence warning = given == 1 ? fmt::format("your {}", noun)
                                  : fmt::format("{} of your {} {}s", refused.size(), given, noun);
    warning.add(are_payments ? " could not be made" : " could not be carried out");
    for (const OrderResult* each : refused.first(std::min(refused.size(), named_max))) {
        const std::string place = place_of(each->order);
        warning.add(sentence("{} {}{}{}", each == refused.front() ? ":" : ";", place,
                             place.empty() ? "" : ", ", refusal_text(*each)));
    }
    if (refused.size() > named_max)
        warning.add(fmt::format("; and {} more", refused.size() - named_max));
    return {.kind = kind,
            .asked = static_cast<double>(given),
            .happened = static_cast<double>(given - refused.size()),
            .warning = std::move(warning)};
}

}  // namespace

void OrderCensus::add(const OrderResult& result) {
    ++(is_payment(result.order) ? payments_ : others_);
    if (result.refusal) refused_.push_back(result);
}

std::vector<Deviation> OrderCensus::deviations() const {
    std::vector<const OrderResult*> payments;
    std::vector<const OrderResult*> others;
    for (const OrderResult& each : refused_)
        (is_payment(each.order) ? payments : others).push_back(&each);
    std::vector<Deviation> found;
    if (!payments.empty()) found.push_back(deviation_of(DeviationKind::load, payments_, payments));
    if (!others.empty()) found.push_back(deviation_of(DeviationKind::order, others_, others));
    return found;
}

}  // namespace bezant::sim
