// SPDX-License-Identifier: Apache-2.0
#include "club/club_chain.hpp"

#include <algorithm>

#include "club/club_books.hpp"
#include "core/ledger/codec.hpp"

namespace bezant {

namespace {

std::set<PublicKeyHash> wanted_owners(const ClubIdentity& club,
                                      std::span<const ChainPayment> payments, BooksScope scope,
                                      std::set<PublicKeyHash> wanted) {
    wanted.insert(board_of(club.genesis));
    if (scope == BooksScope::board) return wanted;
    const Register book = Register::of(club, payments);
    const bool everybody = scope == BooksScope::everybody;
    wanted.insert(club.own);
    for (const Register::Term& term : book.terms) wanted.insert(term.treasurer);
    for (const ChainPayment& payment : payments) {
        if (payment.payer != club.own && !(everybody && book.is_office(payment.payer))) continue;
        for (std::size_t i = 0; i < payment.transaction.outputs.size(); ++i)
            if (const Address paid = address_paid_by(payment.transaction, i);
                !is_reference(payment.transaction, i) && is_kind(paid.topic, TopicKind::voucher))
                wanted.insert(paid.owner);
    }
    if (!everybody) return wanted;
    for (const BarRecord& bar : book.bars) wanted.insert(bar.owner);
    for (const auto& [owner, member] : book.member_at) wanted.insert(owner);
    return wanted;
}

void merge_payments(ClubChain& chain, std::vector<ChainPayment> more) {
    std::vector<ChainPayment>& known = chain.payments;
    const bool is_in_order =
        known.empty() || more.empty() || known.back().place() < more.front().place();
    const std::ptrdiff_t middle = std::ssize(known);
    std::ranges::move(more, std::back_inserter(known));
    if (is_in_order) return;
    ++chain.revision;
    std::ranges::inplace_merge(known, known.begin() + middle, {}, &ChainPayment::place);
    const auto twice = std::ranges::unique(known, {}, &ChainPayment::place);
    known.erase(twice.begin(), twice.end());
}

/// Keeps what the books file stores of each row. The rest has no meaning on another chain.
void keep_rows(std::span<const JournalRow> journal, std::vector<JournalRow>& kept) {
    for (JournalRow row : journal) {
        if (row.kind == RowKind::transfer || row.time == 0) continue;
        row.from = row.to = Account::none;
        row.refunded = row.refunds = 0;
        kept.push_back(row);
    }
}

/// Returns a little more than the size of a books file, so that its buffer need not double.
std::size_t room_for(const ClubChain& chain, const RegisterKeys& keys) {
    constexpr std::size_t payment_bytes = 76;  // beside its transaction
    constexpr std::size_t other_bytes = 256;
    std::size_t bytes = other_bytes + keys.keys.size() * sizeof(SealKey) +
                        chain.owners.size() * sizeof(PublicKeyHash) +
                        chain.undone.size() * sizeof(JournalRow);
    for (const ChainPayment& each : chain.payments)
        bytes += encoded_size(each.transaction) + payment_bytes;
    return bytes;
}

Hash256 checksum_of_cache(ByteView content, const ClubIdentity& club) {
    return tagged_hasher("bezant/books/1")
        .update(club.genesis.view())
        .update(club.own.view())
        .update(content)
        .finish();
}

}  // namespace

Result<std::size_t> ClubChain::follow(const ClubIdentity& club, const ChainSource& source,
                                      const BlockName& last, BooksScope scope,
                                      const std::set<PublicKeyHash>& further) {
    ChainUpdate update{club, *this, last};
    while (const auto query = update.next_query(scope, further)) {
        auto answer = source(query->owners, query->after, query->last);
        if (!answer) return unexpected{answer.error()};
        if (auto taken = update.take(*query, *std::move(answer)); !taken)
            return unexpected{taken.error()};
    }
    return update.undone_entries();
}

// The known owners catch up first. Their payments may name further owners, whose history follows.
std::optional<PaymentQuery> ChainUpdate::next_query(BooksScope scope,
                                                    const std::set<PublicKeyHash>& further) {
    if (!replacement_ && chain_.tip != last_ && (chain_.has_all_owners || !chain_.owners.empty())) {
        if (chain_.tip.height < last_.height)
            return PaymentQuery{{chain_.owners.begin(), chain_.owners.end()}, chain_.tip, last_};
        start_replacement(true);
    }
    if (replacement_ && replacement_->was_treasurer) scope = BooksScope::everybody;
    ClubChain& chain = growing();
    chain.tip = last_;
    std::vector<PublicKeyHash> missing;
    if (!chain.has_all_owners) {
        std::ranges::set_difference(wanted_owners(club_, chain.payments, scope, further),
                                    chain.owners, std::back_inserter(missing));
    }
    if (!missing.empty()) return PaymentQuery{missing, {Height{0}, club_.genesis}, last_};
    if (replacement_) finish_replacement();
    return std::nullopt;
}

Result<void> ChainUpdate::take(const PaymentQuery& query, FetchedPayments answer) {
    ClubChain& chain = growing();
    const bool is_news = chain.tip != last_;
    // A source that cannot tell all payments must be asked for each owner.
    if (is_news && (answer.is_other_chain || (chain.has_all_owners && !answer.has_all_owners))) {
        start_replacement(answer.is_other_chain);
        return {};
    }
    if (answer.is_other_chain)
        return unexpected{
            environment_error("the chain has changed while it was read", "try again")};
    merge_payments(chain, std::move(answer.payments));
    chain.tip = last_;
    chain.owners.insert(query.owners.begin(), query.owners.end());
    if (!is_news) chain.has_all_owners = answer.has_all_owners;
    return {};
}

void ChainUpdate::start_replacement(bool is_other_chain) {
    const ClubBooks old{club_, chain_};
    replacement_ = Replacement{{.revision = chain_.revision + 1, .undone = old.undone},
                               old.book.entries,
                               old.book.is_office(club_.own)};
    if (is_other_chain && replacement_->was_treasurer)
        keep_rows(old.journal, replacement_->chain.undone);
}

void ChainUpdate::finish_replacement() {
    chain_ = std::move(replacement_.value().chain);
    const ClubBooks books{club_, chain_};
    chain_.undone = books.undone;
    const std::vector<TransactionId>& old = replacement_.value().old_entries;
    undone_entries_ =
        static_cast<std::size_t>(old.end() - std::ranges::mismatch(old, books.book.entries).in1);
    replacement_.reset();
}

Bytes encoded_books(const ClubChain& chain, const RegisterKeys& keys, const ClubIdentity& club) {
    Bytes bytes;
    bytes.reserve(room_for(chain, keys));
    Encoder out{bytes};
    out.fields(keys.term, chain.tip.height.value, chain.tip.hash,
               static_cast<Byte>(chain.has_all_owners));
    out.size(keys.keys.size());
    for (const SealKey& key : keys.keys) out.raw(key.view());
    out.size(chain.owners.size());
    for (const PublicKeyHash& owner : chain.owners) out.fields(owner);
    out.size(chain.payments.size());
    for (const ChainPayment& each : chain.payments) {
        out.fields(each.id, each.height.value, each.position, each.time, each.payer);
        encode(out, each.transaction);
    }
    for (const JournalRow& row : chain.undone) {
        out.fields(static_cast<Byte>(row.kind), static_cast<Byte>(row.is_reversal), row.day,
                   row.time, row.member, row.payer, row.payee, row.reference.topic,
                   row.reference.id, row.coin.transaction);
        out.size(static_cast<std::uint64_t>(row.amount));
    }
    out.fields(checksum_of_cache(bytes, club));
    return bytes;
}

BooksCache BooksCache::from_bytes(ByteView bytes, const ClubIdentity& club) {
    if (bytes.size() < Hash256::size_bytes) return {};
    const ByteView content = bytes.first(bytes.size() - Hash256::size_bytes);
    if (checksum_of_cache(content, club) != Hash256::from(bytes.last<Hash256::size_bytes>()))
        return {};
    Decoder in{content};
    BooksCache cache;
    cache.keys.term = in.fixed<Hash256>("term");
    cache.chain.tip = {Height{in.u32("height")}, in.fixed<BlockHash>("tip")};
    cache.chain.has_all_owners = in.u8("all owners") != 0;
    for (std::size_t left = in.size("keys", sizeof(SealKey)); left > 0; --left)
        cache.keys.keys.emplace_back(in.fixed<Hash256>("key").bytes);
    for (std::size_t left = in.size("owners", PublicKeyHash::size_bytes); left > 0; --left)
        cache.chain.owners.insert(in.fixed<PublicKeyHash>("owner"));
    const std::size_t count = in.size("payments", input_bytes);
    cache.chain.payments.reserve(count + count / 16);  // or the first news would double it
    cache.chain.payments.resize(count);
    for (ChainPayment& each : cache.chain.payments) {
        each = {in.fixed<TransactionId>("id"),
                Height{in.u32("height")},
                in.u32("position"),
                in.u32("time"),
                in.fixed<PublicKeyHash>("payer"),
                decode_transaction(in)};
    }
    while (in.left() > 0 && !in.failed()) {
        JournalRow& row = cache.chain.undone.emplace_back(
            JournalRow{.kind = static_cast<RowKind>(in.u8("kind") % row_rules.size()),
                       .is_reversal = in.u8("reversal") != 0,
                       .day = in.u16("day"),
                       .time = in.u32("time"),
                       .member = in.fixed<MemberId>("member"),
                       .payer = in.fixed<PublicKeyHash>("payer"),
                       .payee = in.fixed<PublicKeyHash>("payee"),
                       .reference = {in.fixed<PaymentTopic>("topic"), in.fixed<OrderId>("id")},
                       .coin = {in.fixed<TransactionId>("payment"), 0}});
        row.amount = static_cast<Cents>(in.number("amount", INT64_MAX));
    }
    return in.finish() ? std::move(cache) : BooksCache{};
}

}  // namespace bezant
