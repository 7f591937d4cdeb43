// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/json/template_json.hpp"

#include <fmt/format.h>

#include <boost/json.hpp>
#include <map>

#include "node/rpc/json/ledger_json.hpp"

namespace bezant::rpc {

namespace {

json::object transaction_of_template(const Transaction& transaction, TemplateId txid,
                                     json::array depends, std::int64_t fee) {
    const std::string leaf = shown_hash(full_transaction_id(transaction));
    return {{"data", transaction_in_hex(transaction)},
            {"txid", txid == TemplateId::leaf ? leaf : shown_hash(transaction_id(transaction))},
            {"hash", leaf},
            {"depends", std::move(depends)},
            {"fee", fee}};
}

/// The payments of the block. Each has in `depends` the positions, counted from 1, of the earlier
/// ones whose coins it spends.
json::array template_payments(const TemplateSource::Template& block, TemplateId txid) {
    const std::vector<Transaction>& transactions = block.issued.work->block().transactions;
    std::map<TransactionId, std::size_t> positions;
    json::array list;
    for (std::size_t i = 1; i < transactions.size(); ++i) {
        json::array depends;
        for (const Input& input : transactions[i].inputs) {
            const auto found = positions.find(input.previous.transaction);
            if (found != positions.end()) depends.emplace_back(found->second);
        }
        const TemplateSource::Payment& payment = block.payments[i - 1];
        positions[payment.id] = i;
        list.emplace_back(transaction_of_template(transactions[i], txid, std::move(depends),
                                                  static_cast<std::int64_t>(payment.fee.value)));
    }
    return list;
}

/// The coinbase. Its `fee` is the negative sum of all fees that it collects (BIP 22).
json::object coinbase_in_json(const TemplateSource::Template& block,
                              const stratum::Extranonce& extranonce, TemplateId txid) {
    std::int64_t fees = 0;
    for (const TemplateSource::Payment& payment : block.payments)
        fees += static_cast<std::int64_t>(payment.fee.value);
    json::object coinbase =
        transaction_of_template(block.issued.work->coinbase_with(extranonce), txid, {}, -fees);
    coinbase["required"] = true;
    return coinbase;
}

std::uint64_t coinbase_value(const Block& block) {
    std::uint64_t value = 0;
    for (const Output& output : block.transactions.front().outputs) value += output.amount.value;
    return value;
}

json::array rules_of(const TemplateSource::Template& block) {
    const std::size_t count = block.issued.work->block().transactions.size();
    const bool is_full = (count & (count - 1)) == 0;
    return is_full ? json::array{} : json::array{fmt::format("!{}", promotion_rule)};
}

}  // namespace

json::object template_in_json(const TemplateSource::Template& block,
                              const stratum::Extranonce& extranonce, TemplateId txid,
                              const Parameters& parameters) {
    const stratum::BlockWork& work = *block.issued.work;
    const BlockHeader& header = work.block().header;
    return {{"version", header.version},
            {"rules", rules_of(block)},
            {"vbavailable", json::object{}},
            {"vbrequired", 0},
            {"previousblockhash", shown_hash(header.previous)},
            {"transactions", template_payments(block, txid)},
            {"coinbaseaux", json::object{}},
            {"coinbasetxn", coinbase_in_json(block, extranonce, txid)},
            {"coinbasevalue", coinbase_value(work.block())},
            {"longpollid", shown_hash(header.previous) + std::to_string(block.issued.number)},
            {"target", shown_number(work.target())},
            {"mintime", work.time_min()},
            {"mutable", json::array{"time"}},
            {"noncerange", "00000000ffffffff"},
            {"sizelimit", parameters.block_bytes_max},
            {"curtime", header.time},
            {"bits", shown_bits(header.target)},
            {"height", work.block().transactions.front().lock_height.value}};
}

}  // namespace bezant::rpc
