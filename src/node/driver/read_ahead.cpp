// SPDX-License-Identifier: Apache-2.0
#include "node/driver/read_ahead.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/post.hpp>
#include <chrono>
#include <utility>

#include "core/ledger/codec.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "core/participant/messages/message_kind.hpp"

namespace bezant::node {

namespace {

bool is_of_kind(MessageKind kind, ByteView message) {
    return !message.empty() && message.front() == static_cast<Byte>(kind);
}

/// Whether a message may contain payments that have just arrived, or someone waits for a block.
bool is_about_blocks(ByteView message) {
    constexpr std::array kinds{MessageKind::headers, MessageKind::block, MessageKind::compact_block,
                               MessageKind::get_missing_transactions,
                               MessageKind::missing_transactions};
    return std::ranges::any_of(kinds, [&](MessageKind kind) { return is_of_kind(kind, message); });
}

/// A payment waits for others until there are so many signatures, but at most for this time.
constexpr std::chrono::milliseconds gathering_time{4};
constexpr std::size_t enough_signatures = 32;

/// Does the same as `identify`, but hashes the received bytes instead of encoding the block again.
BlockFindings identify(const Block& block, ByteView encoding) {
    BlockFindings found;
    const std::size_t count = block.transactions.size();
    found.full_ids.reserve(count);
    found.ids.reserve(count);
    found.fees.resize(count);
    ByteView rest = encoding.subspan(header_bytes + encoded_size_of_size(count));
    for (const Transaction& transaction : block.transactions) {
        const std::size_t bytes = encoded_size(transaction);
        found.full_ids.push_back(full_transaction_id(rest.first(bytes)));
        found.ids.push_back(transaction_id(transaction));
        rest = rest.subspan(bytes);
    }
    found.root = merkle_root(found.full_ids);
    return found;
}

}  // namespace

ReadAhead::ReadAhead(const boost::asio::any_io_executor& executor, const Archive& archive,
                     SignatureVerifier& signatures, system::CheckingPool& pool, Hooks hooks)
    : executor_(executor),
      archive_(archive),
      signatures_(signatures),
      pool_(pool),
      hooks_(std::move(hooks)),
      batch_(archive.parameters(), archive.supply_max()),
      gathering_ends_(executor) {}

// Messages are queued as bytes, because indices of the archive may have a different meaning later.
void ReadAhead::arrived(PeerId peer, ByteView bytes) {
    if (is_about_blocks(bytes)) deliver_gathered();
    if (is_of_kind(MessageKind::block, bytes)) {
        auto block = block_from_bytes(bytes.subspan(1));
        if (block && begin(peer, *std::move(block), bytes)) return;
    }
    if (waiting_.empty() && is_of_kind(MessageKind::payment, bytes) &&
        gather(peer, bytes.subspan(1)))
        return;
    deliver_gathered_of(peer);
    if (waiting_.empty()) return hooks_.take(peer, bytes);
    push({.peer = peer, .bytes = bytes.size(), .what = Bytes{bytes.begin(), bytes.end()}});
}

/// Starts to verify a block's payments. Returns false if there is nothing to verify ahead.
bool ReadAhead::begin(PeerId peer, Block block, ByteView bytes) {
    const auto index = archive_.blocks().find(block_hash(block.header));
    if (!index || !hooks_.is_body_wanted(*index) || block.transactions.empty()) return false;
    auto found = std::make_shared<BlockFindings>(identify(block, bytes.subspan(1)));
    // A known coinbase means that the same block is already waiting.
    if (found->root != block.header.merkle_root || unread_.contains(found->ids.front()))
        return false;
    Reading reading{
        .block = Boxed{std::move(block)}, .found = std::move(found), .positions = {}, .work = {}};
    watch(reading);
    std::vector<PaymentCheck> checks = checks_of(reading);
    if (!checks.empty()) {
        reading.work =
            pool_.begin(std::move(checks), [this, executor = executor_, alive = lifetime_.watch()] {
                boost::asio::post(executor, [this, alive] {
                    if (*alive) deliver_ready();
                });
            });
    } else if (archive_.blocks()[*index].first_child != no_block) {
        gather_coinbase(reading);
    }
    push({.peer = peer, .bytes = bytes.size(), .what = std::move(reading)});
    return true;
}

/// Lets a block wait for those that arrive with it, so that their miners' signatures are verified
/// together. Otherwise a download of empty blocks takes twice as long.
void ReadAhead::gather_coinbase(const Reading& reading) {
    const Transaction& coinbase = reading.block->transactions.front();
    if (!coinbase.is_coinbase()) return;
    const Input& input = coinbase.inputs.front();
    const Hash256 message =
        coinbase_signature_message(coinbase, reading.block->header.previous,
                                   merkle_root(std::span{reading.found->full_ids}.subspan(1)),
                                   archive_.parameters().genesis_hash);
    coinbases_.push_back(
        {input.public_key, message, input.signature, miners_.count_use(input.public_key)});
}

/// Lets a payment wait for others that can be verified with it. Returns false if there is nothing
/// to verify ahead.
bool ReadAhead::gather(PeerId peer, ByteView encoding) {
    const FullTransactionId full_id = full_transaction_id(encoding);
    if (!hooks_.is_payment_awaited(peer, full_id)) return false;
    auto payment = transaction_from_bytes(encoding);
    if (!payment) return false;
    const TransactionId id = transaction_id(*payment);
    if (unread_.contains(id) || !add_to(batch_, payments_.size(), *payment)) return false;
    payments_.push_back({.peer = peer,
                         .message = {.payment = Boxed{*std::move(payment)}, .full_id = full_id},
                         .found = {.id = id, .fee = {}}});
    unread_.emplace(id, &*payments_.back().message.payment);
    if (batch_.signatures() >= enough_signatures) {
        deliver_gathered();
    } else if (payments_.size() == 1) {
        gathering_ends_.expires_after(gathering_time);
        gathering_ends_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
            if (!cancelled && *alive) deliver_gathered();
        });
    }
    return true;
}

/// Returns false if a coin is unknown, or the payment is not sound whatever its signatures.
bool ReadAhead::add_to(PaymentBatch& batch, std::size_t number, const Transaction& payment) {
    const auto spent = spent_by(payment);
    return spent && batch.add(number, payment, *spent);
}

void ReadAhead::verify_together(std::span<const Transaction> payments) {
    PaymentBatch batch{archive_.parameters(), archive_.supply_max()};
    std::vector<TransactionId> added;
    for (const Transaction& payment : payments) {
        if (!add_to(batch, added.size(), payment)) continue;
        const TransactionId id = transaction_id(payment);
        if (unread_.emplace(id, &payment).second) added.push_back(id);
    }
    for (const TransactionId& id : added) unread_.erase(id);
    batch.verify(signatures_);
}

/// Passes on all gathered payments, if one of them is from this peer.
void ReadAhead::deliver_gathered_of(PeerId peer) {
    if (std::ranges::find(payments_, peer, &GatheredPayment::peer) != payments_.end())
        deliver_gathered();
}

void ReadAhead::deliver_gathered() {
    if (payments_.empty()) return;
    gathering_ends_.cancel();
    std::vector<GatheredPayment> payments = std::exchange(payments_, {});
    for (const auto& [position, fee] : batch_.verify(signatures_))
        payments[position].found.fee = fee;
    for (const GatheredPayment& each : payments) unread_.erase(each.found.id);
    for (GatheredPayment& each : payments) {
        each.message.found = std::make_shared<PaymentFindings>(each.found);
        hooks_.take_payment(each.peer, std::move(each.message));
    }
}

/// Returns the checks for payments whose coins are known. The others are verified when the
/// participant handles the block.
std::vector<PaymentCheck> ReadAhead::checks_of(Reading& reading) {
    const std::vector<Transaction>& transactions = reading.block->transactions;
    std::vector<PaymentCheck> checks;
    for (std::uint32_t i = 1; i < transactions.size(); ++i) {
        const auto known = archive_.transactions().find(reading.found->full_ids[i]);
        if (known) reading.found->fees[i] = archive_.transactions()[*known].fee;
        if (reading.found->fees[i]) continue;
        auto spent = spent_by(transactions[i]);
        if (!spent) continue;
        checks.push_back({.payment = &transactions[i], .spent = *std::move(spent)});
        reading.positions.push_back(i);
    }
    return checks;
}

std::optional<std::vector<Output>> ReadAhead::spent_by(const Transaction& payment) {
    std::vector<Output> spent;
    spent.reserve(payment.inputs.size());
    for (const Input& input : payment.inputs) {
        const Output* output = find_output(input.previous);
        if (output == nullptr) return std::nullopt;
        spent.push_back(*output);
    }
    return spent;
}

const Output* ReadAhead::find_output(const OutPoint& outpoint) {
    const auto unread = unread_.find(outpoint.transaction);
    if (unread != unread_.end()) {
        const std::vector<Output>& outputs = unread->second->outputs;
        return outpoint.index < outputs.size() ? &outputs[outpoint.index] : nullptr;
    }
    const auto coin = hooks_.find_coin(outpoint);
    return coin ? archive_.coins().output(*coin) : nullptr;
}

void ReadAhead::watch(const Reading& reading) {
    const std::vector<Transaction>& transactions = reading.block->transactions;
    for (std::size_t i = 0; i < transactions.size(); ++i)
        unread_.try_emplace(reading.found->ids[i], &transactions[i]);
}

/// Removes only this block's own entries: another waiting block may have the same transaction.
void ReadAhead::forget(const Reading& reading) {
    const std::vector<Transaction>& transactions = reading.block->transactions;
    for (std::size_t i = 0; i < transactions.size(); ++i) {
        const auto found = unread_.find(reading.found->ids[i]);
        if (found != unread_.end() && found->second == &transactions[i]) unread_.erase(found);
    }
}

void ReadAhead::push(Waiting waiting) {
    bytes_ += waiting.bytes;
    waiting_.push_back(std::move(waiting));
    while (bytes_ > read_ahead_bytes_max) deliver();
    if (coinbases_.empty()) deliver_ready();
    help_later();
}

/// Lets the event loop verify payments, in turns with its other work.
void ReadAhead::help_later() {
    if (waiting_.empty() || std::exchange(is_helping_, true)) return;
    boost::asio::post(executor_, [this, alive = lifetime_.watch()] {
        if (!*alive) return;
        is_helping_ = false;
        deliver_ready();
        if (pool_.help()) help_later();
    });
}

void ReadAhead::finish(PeerId peer) {
    deliver_gathered_of(peer);
    while (std::ranges::find(waiting_, peer, &Waiting::peer) != waiting_.end()) deliver();
}

bool ReadAhead::is_ready() const {
    const auto* reading = std::get_if<Reading>(&waiting_.front().what);
    return reading == nullptr || !reading->work || system::CheckingPool::is_done(*reading->work);
}

void ReadAhead::deliver_ready() {
    while (!waiting_.empty() && is_ready()) deliver();
}

void ReadAhead::deliver() {
    // The verifier remembers the valid ones.
    if (!coinbases_.empty()) (void)signatures_.are_valid(std::exchange(coinbases_, {}));
    Waiting oldest = std::move(waiting_.front());
    waiting_.pop_front();
    bytes_ -= oldest.bytes;
    if (auto* reading = std::get_if<Reading>(&oldest.what))
        hooks_.take_block(oldest.peer, read(*reading));
    else
        hooks_.take(oldest.peer, std::get<Bytes>(oldest.what));
}

NewBlock ReadAhead::read(Reading& reading) {
    if (reading.work) {
        const std::vector<PaymentCheck> checks = pool_.finish(*reading.work);
        for (std::size_t i = 0; i < checks.size(); ++i)
            reading.found->fees[reading.positions[i]] = checks[i].fee;
    }
    forget(reading);
    return {.block = reading.block, .found = reading.found};
}

}  // namespace bezant::node
