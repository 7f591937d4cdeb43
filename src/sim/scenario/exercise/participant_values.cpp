// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/exercise/participant_values.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace bezant::sim {

namespace {

Result<std::uint32_t> participant_from(const toml::node& node, const ParticipantLookup& names) {
    if (const auto name = node.value_exact<std::string_view>()) return names.number_of(*name);
    const auto number = whole_number(0, participant_count_max).read(node);
    if (number && names.are_numbers_names()) return names.number_of(std::to_string(*number));
    if (number) return static_cast<std::uint32_t>(*number);
    return wrong_value(number.error().advice + ", or a participant's name in quotes");
}

Result<std::uint32_t> name_from(const toml::node& node, const ParticipantLookup& names) {
    if (const auto number = node.value_exact<std::int64_t>())
        return names.number_of(std::to_string(*number));
    if (node.is_string()) return participant_from(node, names);
    return wrong_value("write the name of one participant, in quotes");
}

std::string participant_text(const std::uint32_t& who, const ParticipantLookup& names) {
    return names.toml_of(who);
}

constexpr std::string_view payments_advice =
    R"(write a list of [PAYER, PAYEE, AMOUNT], such as [["Ann", "Ben", 5], ["Ben", "Eve", 2.5]])";

Result<ListedPayment> payment_from(const toml::node& node, const ParticipantLookup& names) {
    const toml::array* parts = node.as_array();
    if (parts == nullptr || parts->size() < 3 || parts->size() > 4)
        return wrong_value(std::string{payments_advice});
    const auto payer = name_from((*parts)[0], names);
    if (!payer) return unexpected(payer.error());
    const auto payee = name_from((*parts)[1], names);
    if (!payee) return unexpected(payee.error());
    const auto paid = amount().read((*parts)[2]);
    if (!paid) return unexpected(paid.error());
    if (parts->size() > 3 && (*parts)[2].is_integer() &&
        (*parts)[3].value_exact<std::int64_t>() > 0)
        return wrong_value(
            "a comma may have divided the amount; write it as 2.50, or write the fee with a point, "
            "as 1.0");
    const auto fee = parts->size() > 3 ? amount().read((*parts)[3]) : Amount{};
    if (!fee) return unexpected(fee.error());
    return ListedPayment{.payer = *payer, .payee = *payee, .amount = *paid, .fee = *fee};
}

std::string payment_text(const ListedPayment& payment, const ParticipantLookup& names) {
    return fmt::format("[{}, {}, {}{}]", names.toml_of(payment.payer), names.toml_of(payment.payee),
                       amount().write(payment.amount),
                       payment.fee == Amount{} ? "" : ", " + amount().write(payment.fee));
}

/// Makes the kind of a list from that of its items. An error has the line of the wrong item.
template <class T>
NamingKind<std::vector<T>> list_of(std::string type, std::string_view advice,
                                   const NamingKind<T>& item) {
    return {std::move(type),
            [=](const toml::node& node, const ParticipantLookup& names) -> Result<std::vector<T>> {
                if (!node.is_array()) return wrong_value(std::string{advice});
                std::vector<T> list;
                for (const toml::node& each : *node.as_array()) {
                    const auto value = item.read(each, names);
                    if (!value) return error_at(each, value.error().what, value.error().advice);
                    list.push_back(*value);
                }
                return list;
            },
            [item](const std::vector<T>& list, const ParticipantLookup& names) {
                std::vector<std::string> texts;
                for (const T& each : list) texts.push_back(item.write(each, names));
                return fmt::format("[{}]", fmt::join(texts, ", "));
            }};
}

}  // namespace

NamingKind<std::uint32_t> participant() {
    return {"whole number, or a name", participant_from, participant_text};
}

NamingKind<std::vector<std::uint32_t>> participant_list() {
    return list_of("list of participants",
                   R"(write a list of participants' names or numbers, such as ["Ann", "Ben"])",
                   participant());
}

NamingKind<std::uint32_t> participant_in_round() { return {"name", name_from, participant_text}; }

NamingKind<std::vector<ListedPayment>> payment_list() {
    return list_of<ListedPayment>("list of payments", payments_advice,
                                  {"payment", payment_from, payment_text});
}

}  // namespace bezant::sim
