// SPDX-License-Identifier: Apache-2.0
#include "core/chain/archive.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/chain/parent_violations.hpp"
#include "core/chain/tables/fact_tables.hpp"
#include "core/chain/tip_coins.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/reference.hpp"
#include "core/rules/block_view.hpp"

namespace bezant {

namespace {

/// Shows the rules a block of an archive, on the coins after its parent. It finds coins by index,
/// and hashes no transaction.
class ArchivedBlock final : public BlockView {
public:
    /// The block's parent must have been found valid, and its body must be in memory. The tables
    /// must outlive the view, and must not change meanwhile.
    ArchivedBlock(const FactTables& facts, BlockIndex block)
        : facts_(facts),
          block_(block),
          body_(facts.bodies[block]),
          parent_(facts.coins_at(facts.blocks[block].parent)) {}

    [[nodiscard]] const BlockHeader& header() const override {
        return facts_.blocks[block_].header;
    }
    [[nodiscard]] std::size_t bytes() const override;
    [[nodiscard]] std::size_t transaction_count() const override { return body_.size(); }
    [[nodiscard]] const Transaction& transaction(std::size_t position) const override {
        return fact(position).transaction;
    }
    /// An archive keeps no body with another root than its header's.
    [[nodiscard]] MerkleRoot root() const override { return header().merkle_root; }
    [[nodiscard]] MerkleRoot payments_root() const override;
    [[nodiscard]] std::vector<std::optional<Amount>> sound_fees() const override;
    void find_coins(std::size_t position, std::vector<CoinLookup>& coins) const override;
    [[nodiscard]] bool exists(std::size_t position, std::uint32_t output) const override {
        return find(fact(position).creates[output]).state != CoinState::unknown;
    }
    void connect(std::size_t position, std::span<const CoinLookup> coins) override;

private:
    /// What the connected transactions have done to a coin last.
    enum class Change : std::uint8_t { created_by_coinbase, created, spent };

    [[nodiscard]] const TransactionFact& fact(std::size_t position) const {
        return facts_.transactions[body_[position]];
    }
    [[nodiscard]] CoinLookup find(CoinIndex coin) const;

    const FactTables& facts_;
    BlockIndex block_;
    std::span<const TransactionIndex> body_;
    CoinsAtTip parent_;
    boost::unordered_flat_map<CoinIndex, Change, IndexHasher> changes_;
};

std::size_t ArchivedBlock::bytes() const {
    return header_bytes + encoded_size_of_size(body_.size()) + facts_.bodies.bytes_of(block_);
}

MerkleRoot ArchivedBlock::payments_root() const {
    std::vector<FullTransactionId> ids;
    ids.reserve(body_.size());
    for (std::size_t i = 1; i < body_.size(); ++i) ids.push_back(fact(i).full_id);
    return merkle_root(ids);
}

std::vector<std::optional<Amount>> ArchivedBlock::sound_fees() const {
    std::vector<std::optional<Amount>> fees;
    fees.reserve(body_.size());
    for (const TransactionIndex index : body_) fees.push_back(facts_.transactions[index].fee);
    return fees;
}

void ArchivedBlock::find_coins(std::size_t position, std::vector<CoinLookup>& coins) const {
    for (const CoinIndex coin : fact(position).spends) coins.push_back(find(coin));
}

CoinLookup ArchivedBlock::find(CoinIndex coin) const {
    const auto changed = changes_.find(coin);
    if (changed == changes_.end()) return parent_.at(coin);
    const Change change = changed->second;
    const Output* output = facts_.coins.output(coin);
    CHECK(output != nullptr, "a coin that was created or spent is described");
    return {.state = change == Change::spent ? CoinState::spent : CoinState::unspent,
            .coin = {.output = *output,
                     .height = facts_.blocks[block_].height,
                     .coinbase = change == Change::created_by_coinbase}};
}

void ArchivedBlock::connect(std::size_t position, std::span<const CoinLookup> /*coins*/) {
    const Change creation = position == 0 ? Change::created_by_coinbase : Change::created;
    for (const CoinIndex coin : fact(position).spends) changes_[coin] = Change::spent;
    for (const CoinIndex coin : fact(position).creates) changes_[coin] = creation;
}

}  // namespace

Archive::Archive(Parameters parameters, SignatureVerifier& signatures, Backing backing)
    : parameters_(std::move(parameters)),
      supply_max_(maximum_supply(parameters_)),
      signatures_(signatures, backing.signatures_max),
      facts_(parameters_.genesis.header, backing.secret),
      headers_(parameters_, facts_.blocks),
      payments_(parameters_, supply_max_, facts_, signatures_),
      checks_(backing.checks),
      stored_(backing.stored) {
    add_genesis();
    if (!has_storage()) sort_genesis_outputs();
}

void Archive::add_genesis() {
    std::vector<TransactionIndex> body;
    for (const Transaction& transaction : parameters_.genesis.transactions)
        body.push_back(add_transaction(transaction));
    const Amount allocation = genesis_effect(parameters_.genesis).issued;
    facts_.add_body(genesis_index, std::move(body));
    record_coin_changes(genesis_index);
    sums_.push_back({.fees = {}, .issued = allocation, .destroyed = {}, .supply = allocation});
}

void Archive::sort_genesis_outputs() {
    for (const TransactionIndex transaction : body(genesis_index)) {
        const auto count = facts_.transactions[transaction].transaction.outputs.size();
        for (std::uint32_t i = 0; i < count; ++i)
            genesis_outputs_.push_back({.transaction = transaction, .output = i});
    }
    std::ranges::stable_sort(genesis_outputs_, {},
                             [this](const GenesisOutput& location) { return owner_of(location); });
}

std::span<const Archive::GenesisOutput> Archive::genesis_outputs_of(
    const PublicKeyHash& owner) const {
    CHECK(!has_storage(), "an archive with a storage may forget the genesis block's transactions");
    return std::ranges::equal_range(
        genesis_outputs_, owner, {},
        [this](const GenesisOutput& location) { return owner_of(location); });
}

std::optional<BlockIndex> Archive::add_header(const BlockHeader& header) {
    return facts_.blocks.add(header);
}

Result<BlockIndex, Rejection> Archive::add_valid_header(const BlockHeader& header) {
    if (const auto known = facts_.blocks.find(block_hash(header))) {
        if (const Rejection* violation = header_violation(*known)) return unexpected{*violation};
        return *known;
    }
    const auto parent = facts_.blocks.find(header.previous);
    if (!parent) return unexpected{unknown_parent(header)};
    if (header_violation(*parent) != nullptr) return unexpected{invalid_parent(header.previous)};
    if (auto valid = headers_.check(header, *parent); !valid)
        return unexpected{std::move(valid).error()};
    const BlockIndex block = *facts_.blocks.add(header);
    headers_.mark_valid(block);
    return block;
}

TransactionIndex Archive::add_transaction(Transaction transaction) {
    const FullTransactionId full_id = full_transaction_id(transaction);
    return add_transaction(std::move(transaction), full_id);
}

TransactionIndex Archive::add_transaction(Transaction transaction, const FullTransactionId& full_id,
                                          const PaymentFindings* found) {
    if (const auto known = find_known(full_id)) return *known;
    if (found != nullptr)
        return store_transaction(full_id, found->id, std::move(transaction), found->fee);
    const TransactionId id = transaction_id(transaction);
    return store_transaction(full_id, id, std::move(transaction), std::nullopt);
}

/// The index of a transaction whose content is in memory.
std::optional<TransactionIndex> Archive::find_known(const FullTransactionId& full_id) const {
    const auto named = facts_.transactions.find(full_id);
    return named && facts_.transactions.is_known(*named) ? named : std::nullopt;
}

TransactionIndex Archive::store_transaction(const FullTransactionId& full_id,
                                            const TransactionId& id, Transaction transaction,
                                            std::optional<Amount> fee) {
    TransactionFact fact;
    fact.id = id;
    fact.full_id = full_id;
    fact.fee = fee;
    fact.bytes = static_cast<std::uint32_t>(encoded_size(transaction));
    fact.parties = parties_of(transaction);
    fact.transaction = std::move(transaction);
    name_coins(fact);
    const TransactionIndex index = facts_.transactions.add(std::move(fact));
    const TransactionFact& stored = facts_.transactions[index];
    for (const CoinIndex coin : stored.spends) facts_.coins.add_spending_transaction(coin, index);
    for (std::size_t i = 0; i < stored.creates.size(); ++i) {
        facts_.coins.describe(stored.creates[i], output_stored_for(stored.transaction, i), index,
                              stored.transaction.is_coinbase());
    }
    return index;
}

/// Gives indices to the coins that a new transaction spends and creates.
void Archive::name_coins(TransactionFact& fact) {
    const Transaction& transaction = fact.transaction;
    CoinTable& table = facts_.coins;
    fact.came_first = true;
    fact.spends = CoinList{transaction.is_coinbase() ? 0 : transaction.inputs.size()};
    for (std::size_t i = 0; i < fact.spends.size(); ++i) {
        fact.spends[i] = name_coin(transaction.inputs[i].previous);
        if (table.spending_transaction(fact.spends[i]) != no_transaction) fact.came_first = false;
    }
    const bool is_new = is_surely_new(fact.spends);
    fact.creates = CoinList{transaction.outputs.size()};
    for (std::uint32_t i = 0; i < fact.creates.size(); ++i) {
        const OutPoint outpoint = coin_created_by(transaction, fact.id, i);
        // Another payment may have created the coin of an id.
        fact.creates[i] =
            is_new && !is_id_coin(outpoint) ? table.name(outpoint) : name_coin(outpoint);
        if (table.transaction(fact.creates[i]) != no_transaction) fact.came_first = false;
    }
}

/// Whether a transaction that spends these coins is certainly not in the storage, so that its
/// outputs need not be looked up there. This is so if one of the coins is unspent after the stored
/// tip and after the tip with most work, or if that is so for an unconfirmed payment that creates
/// one of them. False does not mean that the storage has the transaction. With this and sorted
/// writes, RocksDB takes 2.8 % of the time of bench_catch_up instead of 6.3 %.
bool Archive::is_surely_new(std::span<const CoinIndex> spends) const {
    constexpr int ancestors_max = 25;  // as many as the pool accepts
    const BlockIndex top = facts_.blocks.trunk_tip();
    if (stored_ == nullptr || !facts_.blocks.is_ancestor(stored_tip_, top)) return false;
    for (int ancestors = 0; ancestors <= ancestors_max; ++ancestors) {
        TransactionIndex parent = no_transaction;
        for (const CoinIndex coin : spends) {
            const CoinState state = facts_.coins.at(coin, top, facts_.blocks).state;
            if (state == CoinState::unspent) return true;
            if (state == CoinState::unknown && parent == no_transaction)
                parent = facts_.coins.transaction(coin);
        }
        if (parent == no_transaction) return false;
        spends = facts_.transactions[parent].spends;
    }
    return false;
}

Result<BlockIndex, Rejection> Archive::add_block(const Block& block, const BlockFindings* found) {
    const bool is_known = facts_.blocks.find(block_hash(block.header)).has_value();
    if (!is_known && !facts_.blocks.find(block.header.previous))
        return unexpected{unknown_parent(block.header)};
    if (found == nullptr) {
        const BlockFindings ids = identify(block);
        return add_block(block, &ids);
    }
    if (auto root = check_merkle_root(block.header, found->root); !root)
        return unexpected{std::move(root).error()};

    const BlockIndex index = *facts_.blocks.add(block.header);
    if (has_body(index)) return index;
    std::vector<TransactionIndex> body;
    body.reserve(block.transactions.size());
    for (std::size_t i = 0; i < block.transactions.size(); ++i) {
        const auto known = find_known(found->full_ids[i]);
        body.push_back(known ? *known
                             : store_transaction(found->full_ids[i], found->ids[i],
                                                 block.transactions[i], found->fees[i]));
    }
    facts_.add_body(index, std::move(body));
    return index;
}

Result<void, Rejection> Archive::add_body(BlockIndex block, std::span<const BodyPart> parts) {
    std::vector<FullTransactionId> ids;
    ids.reserve(parts.size());
    for (const BodyPart& part : parts) ids.push_back(id_of(part));
    if (auto matches = check_body_ids(block, ids); !matches || has_body(block)) return matches;
    std::vector<TransactionIndex> body;
    body.reserve(parts.size());
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const auto* given = std::get_if<TransactionIndex>(&parts[i]);
        const auto known = given != nullptr ? *given : find_known(ids[i]);
        if (known) {
            body.push_back(*known);
            continue;
        }
        const auto& transaction = std::get<Transaction>(parts[i]);
        body.push_back(store_transaction(ids[i], transaction_id(transaction), transaction, {}));
    }
    facts_.add_body(block, std::move(body));
    return {};
}

FullTransactionId Archive::id_of(const BodyPart& part) const {
    const auto* index = std::get_if<TransactionIndex>(&part);
    if (index == nullptr) return full_transaction_id(std::get<Transaction>(part));
    CHECK(facts_.transactions.is_known(*index), "a part given by its index is in memory");
    return facts_.transactions[*index].full_id;
}

/// Checks that transactions with these full ids are the block's. If the body is in memory, only its
/// ids are compared, and nothing is hashed: two bodies with one merkle root would be a collision of
/// SHA-256.
Result<void, Rejection> Archive::check_body_ids(BlockIndex block,
                                                std::span<const FullTransactionId> ids) const {
    if (is_loaded(block) && std::ranges::equal(ids, body(block), {}, {}, [&](auto index) {
            return facts_.transactions[index].full_id;
        }))
        return {};
    return check_merkle_root(facts_.blocks[block].header, merkle_root(ids));
}

bool Archive::has_body(BlockIndex block) const {
    return is_loaded(block) || stored_bodies_.contains(block.value);
}

const Rejection* Archive::validate_block(BlockIndex block) {
    const auto check = [this](BlockIndex next) -> Result<void, Rejection> {
        const BlockIndex parent = facts_.blocks[next].parent;
        load_coins_at(parent);
        if (checks_ != nullptr) payments_.set_fees(body(next), *checks_);
        ArchivedBlock view{facts_, next};
        const auto money =
            check_block(view, context_of(parent), {parameters_, supply_max_, signatures_});
        if (!money) return unexpected{money.error()};
        record_coin_changes(next);
        record_sums(next, *money);
        // Nearly all questions about ancestors start from the tip with most work.
        BlockTree& blocks = facts_.blocks;
        if (blocks[next].work > blocks[blocks.trunk_tip()].work) blocks.set_trunk(next);
        return {};
    };
    return block_violations_.violation(block, facts_.blocks, check);
}

void Archive::record_coin_changes(BlockIndex block) {
    recorded_blocks_.insert(block.value);
    for (const TransactionIndex index : body(block)) {
        const TransactionFact& fact = facts_.transactions[index];
        for (const CoinIndex coin : fact.creates) facts_.coins.add_creator(coin, block);
        for (const CoinIndex coin : fact.spends) facts_.coins.add_spender(coin, block);
    }
}

void Archive::record_sums(BlockIndex block, const BlockMoney& money) {
    const Amount before = sums(facts_.blocks[block].parent).supply;
    const std::uint64_t supply = before.value + money.issued.value - money.destroyed.value;
    if (block.value >= sums_.size()) sums_.resize(block.value + std::size_t{1});
    sums_[block.value] = {.fees = money.fees,
                          .issued = money.issued,
                          .destroyed = money.destroyed,
                          .supply = Amount{supply}};
}

const Archive::Sums& Archive::sums(BlockIndex block) const {
    CHECK(block_violations_.is_valid(block), "only blocks found valid have sums");
    return sums_[block.value];
}

}  // namespace bezant
