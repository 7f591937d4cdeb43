// SPDX-License-Identifier: Apache-2.0
#include "class/phone/judge.hpp"

#include "core/chain/parent_violations.hpp"
#include "core/ledger/codec.hpp"
#include "core/participant/payments/payment_blame.hpp"
#include "core/rules/transaction_format.hpp"
#include "web/finding.hpp"

namespace bezant::web {

namespace {

/// A block or coin that a cheat builds on may still be on its way. From this try on, it is missing.
constexpr std::uint32_t patient_tries = 3;

std::optional<Rejection> rejection_of(OwnLedger& ledger, const Block& block, bool is_patient) {
    Archive& archive = ledger.archive();
    const auto parent = archive.blocks().find(block.header.previous);
    if (!parent || !ledger.face().participant().chain().is_connected(*parent))
        return is_patient ? std::nullopt : std::optional{unknown_parent(block.header)};
    if (const auto header = archive.add_valid_header(block.header); !header) return header.error();
    const auto added = archive.add_block(block);
    if (!added) return added.error();
    const Rejection* rejection = archive.validate_block(*added);
    return rejection == nullptr ? std::nullopt : std::optional{*rejection};
}

void judge_payment(OwnLedger& ledger, TransactionIndex payment, Seat from, bool is_patient,
                   json::object report) {
    const auto id_of = [&](TransactionIndex each) {
        return to_hex(ledger.archive().transactions()[each].full_id.view());
    };
    const auto fee = ledger.face().participant().mempool().consider(payment, ledger.face().tip());
    const bool is_baseless =
        !fee && !is_patient && std::holds_alternative<MissingParents>(fee.error());
    if (fee || (is_harmless(fee.error()) && !is_baseless)) return ledger.submit(payment);
    report["payment"] = id_of(payment);
    if (const auto* conflict = std::get_if<Conflict>(&fee.error()))
        report["held"] = id_of(conflict->held);
    ledger.refuse({.from = from,
                   .rule = is_baseless ? std::string{to_text(Reason::unknown_coin)}
                                       : std::string{to_text(fee.error())}},
                  std::move(report));
}

}  // namespace

std::vector<TransactionIndex> payments_in(OwnLedger& ledger, const json::value& list) {
    Archive& archive = ledger.archive();
    std::vector<TransactionIndex> payments;
    for (const json::value& hex : items_of(list)) {
        auto payment = transaction_from_bytes(bytes_in(hex));
        if (payment && check_payment_format(*payment, archive.parameters(), archive.supply_max()))
            payments.push_back(archive.add_transaction(*std::move(payment)));
    }
    return payments;
}

void judge_handed(OwnLedger& ledger, const json::value& item) {
    const Seat from = index_in(item, "seat");
    const bool is_patient = index_in(item, "tries") < patient_tries;
    json::object report{{"cheater", from}, {"number", index_in(item, "number")}};
    for (const TransactionIndex payment : payments_in(ledger, member_of(item, "payments")))
        judge_payment(ledger, payment, from, is_patient, report);
    const auto block = block_from_bytes(bytes_in(member_of(item, "block")));
    if (!block) return;
    const auto rejection = rejection_of(ledger, *block, is_patient);
    if (!rejection) return;
    report["block"] = to_hex(block_hash(block->header).view());
    ledger.refuse({.from = from,
                   .is_block = true,
                   .rule = std::string{to_text(rejection->reason)},
                   .detail = finding_of(*rejection)},
                  std::move(report));
}

}  // namespace bezant::web
