// SPDX-License-Identifier: Apache-2.0
#include "cli/show/subject_json.hpp"

#include <algorithm>

#include "cli/show/balance.hpp"
#include "cli/verify/reservation.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/json/spent_json.hpp"

namespace bezant::show {

namespace {

using rpc::shown_hash;

class SubjectInJson {
public:
    SubjectInJson(const IndexedLedger& ledger, const Names& names)
        : ledger_(ledger), parameters_(ledger.parameters()), names_(names) {}

    json::object operator()(WholeChain) const {
        json::array blocks;
        for (Height height; height.value < ledger_.blocks().size(); height = next(height))
            blocks.emplace_back(block_outline(height));
        json::array balances;
        for (const Balance& balance : balances_in(ledger_, names_))
            balances.emplace_back(holder_outline(names_.holder_of(balance.owner), balance.amount));
        const LedgerAccount& account = ledger_.account();
        return {{"kind", "chain"},
                {"network", parameters_.name},
                {"height", account.height.value},
                {"tip", shown_hash(account.tip)},
                {"supply", in_json(account.supply)},
                {"blocks", std::move(blocks)},
                {"balances", std::move(balances)}};
    }

    json::object operator()(AllBlocks) const {
        json::array blocks;
        for (Height height; height.value < ledger_.blocks().size(); height = next(height))
            blocks.emplace_back((*this)(height));
        return {{"kind", "blocks"}, {"blocks", std::move(blocks)}};
    }

    json::object operator()(Height height) const {
        const Block& block = ledger_.blocks()[height.value];
        json::array transactions;
        for (Place place{height, 0}; place.position < block.transactions.size(); ++place.position)
            transactions.emplace_back(whole_transaction(place));
        json::object object = block_outline(height);
        object["tx"] = std::move(transactions);
        object["target"] =
            rpc::shown_number(target_from_compact(block.header.target).value_or(Uint256{}));
        object["header"] = to_hex(encoded(block.header));
        object["kind"] = "block";
        return object;
    }

    json::object operator()(Place place) const {
        const BlockHeader& header = ledger_.blocks()[place.height.value].header;
        json::object object = whole_transaction(place);
        object["hex"] = rpc::transaction_in_hex(ledger_.transaction(place));
        object["blockhash"] = shown_hash(block_hash(header));
        object["height"] = place.height.value;
        object["confirmations"] = ledger_.confirmations(place.height);
        object["blocktime"] = header.time;
        object["merkle_path"] = message_json(ledger_.shown_path(place));
        object["kind"] = "transaction";
        return object;
    }

    json::object operator()(const Holder& holder) const {
        const Statement statement = statement_of(holder, ledger_);
        json::array coins;
        for (const SpentCoin& coin : statement.coins) {
            coins.emplace_back(json::object{{"txid", shown_hash(coin.outpoint.transaction)},
                                            {"vout", coin.outpoint.index},
                                            {"value", in_json(coin.coin.output.amount)},
                                            {"address", address(coin.coin.output.owner)},
                                            {"height", coin.coin.height.value}});
        }
        json::array history;
        for (const Statement::Entry& entry : statement.history) {
            history.emplace_back(
                json::object{{"txid", shown_hash(entry.transaction.id)},
                             {"height", entry.transaction.place.height.value},
                             {"amount", difference_in_json(entry.received, entry.spent)}});
        }
        json::object object = holder_outline(holder, statement.balance);
        if (statement.key) object["publickey"] = to_hex(statement.key->view());
        object["coins"] = std::move(coins);
        object["history"] = std::move(history);
        object["kind"] = "balance";
        return object;
    }

private:
    [[nodiscard]] std::string address(const PublicKeyHash& owner) const {
        return address_of(owner, parameters_.address_prefix);
    }

    void add_name(json::object& object, std::string_view member, const PublicKeyHash& owner) const {
        if (const Holder* participant = names_.participant_of(owner))
            object[member] = participant->name;
    }

    [[nodiscard]] rpc::BlockStanding standing_at(Height height) const {
        const std::span<const Block> chain = std::span{ledger_.blocks()}.first(height.value + 1);
        std::vector<std::uint32_t> times;
        for (const Block& block : chain.last(std::min(chain.size(), median_time_blocks)))
            times.push_back(block.header.time);
        rpc::BlockStanding standing{.height = height,
                                    .confirmations = ledger_.confirmations(height),
                                    .median_time = median_time(times),
                                    .work = ledger_.work(height),
                                    .next = {},
                                    .sums = ledger_.sums(height),
                                    .signed_by = ledger_.voters(height)};
        if (height != ledger_.account().height)
            standing.next = block_hash(ledger_.blocks()[height.value + 1].header);
        return standing;
    }

    [[nodiscard]] json::object block_outline(Height height) const {
        const Block& block = ledger_.blocks()[height.value];
        json::object object =
            rpc::block_in_json(block, standing_at(height), rpc::Transactions::by_id, parameters_);
        if (is_sampled(parameters_)) object.erase("chainwork");
        add_name(object, "miner_name",
                 public_key_hash(block.transactions.front().inputs.front().public_key));
        return object;
    }

    [[nodiscard]] json::object whole_transaction(Place place) const {
        const Transaction& transaction = ledger_.transaction(place);
        const std::vector<SpentCoin> spent = ledger_.spent_by(place);
        json::object object = rpc::transaction_in_json(transaction, parameters_);
        if (!spent.empty()) rpc::add_spent(object, transaction, spent, parameters_);
        for (std::size_t i = 0; i < spent.size(); ++i) {
            add_name(object.at("vin").at(i).at("prevout").as_object(), "name",
                     spent[i].coin.output.owner);
        }
        for (std::size_t i = 0; i < transaction.outputs.size(); ++i)
            if (!is_reference(transaction, i))
                add_name(object.at("vout").at(i).as_object(), "name", transaction.outputs[i].owner);
        return object;
    }

    [[nodiscard]] json::object holder_outline(const Holder& holder, Amount balance) const {
        json::array addresses;
        for (const PublicKeyHash& owner : holder.owners) addresses.emplace_back(address(owner));
        json::object object;
        if (!holder.name.empty()) object["name"] = holder.name;
        object["addresses"] = std::move(addresses);
        object["balance"] = in_json(balance);
        return object;
    }

    const IndexedLedger& ledger_;
    const Parameters& parameters_;
    const Names& names_;
};

}  // namespace

json::object subject_in_json(const Subject& subject, const IndexedLedger& ledger,
                             const Names& names) {
    json::object object{{"proof_of_work", cli::work_word_of(ledger.parameters())},
                        {"commits_to_rules", commits_to_rules(ledger.parameters())}};
    for (auto& member : std::visit(SubjectInJson{ledger, names}, subject))
        object[member.key()] = std::move(member.value());
    return object;
}

}  // namespace bezant::show
