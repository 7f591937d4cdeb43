// SPDX-License-Identifier: Apache-2.0
// The codec of the light file. Start at `encode_file` and `decode_file`, which order the parts.
// A large wallet is saved as a full snapshot, the *base*, and a *delta* with the changes since.
// Both have the same format; a null `delta` means a full file. Strings name fields in errors.
#include "wallet/light/stored_state.hpp"

#include <algorithm>

#include "core/ledger/file_frame.hpp"
#include "core/ledger/list_codec.hpp"
#include "core/ledger/parameters_codec.hpp"

namespace bezant::light {

namespace {

/// The payments that a file has, in the order of their ids.
using Listed = std::vector<const PaymentFacts*>;

/// Writes a server and its scan progress. `told` has the ids of the payments that it has proved.
void write_server(Encoder& out, const KnownServer& server, const RecentChanges* delta) {
    out.text(server.url);
    out.fields(server.keys[0], server.keys[1], server.height.value);
    std::vector<TransactionId> told;
    for (const TransactionId& id : delta == nullptr ? server.told : delta->payments)
        if (delta == nullptr || server.told.contains(id)) told.push_back(id);
    out.size(told.size());
    for (const TransactionId& id : told) out.raw(id.view());
}

KnownServer read_server(Decoder& in) {
    KnownServer server{.url = in.text(url_bytes_max, "server")};
    if (!is_server_url(server.url)) in.fail(DecodeReason::bad_value, "server");
    server.keys = {in.u32("receiving keys"), in.u32("change keys")};
    server.height = Height{in.u32("asked height")};
    for (std::size_t left = in.size("told count", TransactionId::size_bytes); left > 0; --left)
        server.told.insert(server.told.end(), in.fixed<TransactionId>("told"));
    return server;
}

void write_payment(Encoder& out, const PaymentFacts& payment) {
    encode(out, payment.transaction);
    const Time time = payment.sightings.empty() ? payment.offered_at : payment.seen_at;
    out.fields(static_cast<std::uint32_t>(unix_seconds(time)), payment.seen_height.value);
    write_flag(out, payment.is_abandoned);
    out.size(payment.sightings.size());
    for (const Sighting& seen : payment.sightings)
        out.fields(seen.height.value, seen.position, seen.block, seen.time);
}

PaymentFacts read_payment(Decoder& in) {
    Transaction transaction = decode_transaction(in);
    const Time seen_at = from_unix_seconds(in.u32("seen at"));
    PaymentFacts payment =
        facts_of(std::move(transaction), {}, Height{in.u32("seen height")}, seen_at);
    payment.is_abandoned = read_flag(in, "given up");
    const auto read_sighting = [](Decoder& from) {
        return Sighting{Height{from.u32("height")}, from.u32("position"),
                        from.fixed<BlockHash>("block hash"), from.u32("time")};
    };
    for (const Sighting& seen : read_list(in, "block count", SIZE_MAX, read_sighting)) {
        // Sightings must ascend, or inserting them would take quadratic time.
        if (!payment.sightings.empty() && seen <= *payment.sightings.rbegin()) {
            in.fail(DecodeReason::bad_value, "block count");
            break;
        }
        payment.sightings.insert(seen);
    }
    return payment;
}

/// An excerpt lacks outputs, so its id and the outputs' original positions must be stored, too.
void write_excerpt(Encoder& out, const PaymentFacts& excerpt) {
    write_payment(out, excerpt);
    out.raw(excerpt.id.view());
    for (const std::uint32_t index : excerpt.output_indexes) out.u32(index);
}

PaymentFacts read_excerpt(Decoder& in) {
    PaymentFacts excerpt = read_payment(in);
    excerpt.id = in.fixed<TransactionId>("id");
    for (std::size_t left = excerpt.transaction.outputs.size(); left > 0; --left)
        excerpt.output_indexes.push_back(in.u32("output index"));
    const auto& indexes = excerpt.output_indexes;
    if (indexes.empty() || excerpt.transaction.inputs.size() != 1 ||
        std::ranges::adjacent_find(indexes, std::greater_equal{}) != indexes.end())
        in.fail(DecodeReason::bad_value, "output index");
    return excerpt;
}

void read_payments(Decoder& in, std::string_view field, PaymentFacts (*read)(Decoder&),
                   StoredState& stored) {
    for (std::uint64_t left = in.number(field, SIZE_MAX); left > 0 && !in.failed(); --left) {
        PaymentFacts payment = read(in);
        stored.payments.emplace_hint(stored.payments.end(), TransactionId{payment.id},
                                     std::move(payment));
    }
}

/// Writes the idempotency records (`orders`), and then the labels ("notes") of each kind.
void write_orders_and_notes(Encoder& out, const WalletRecords& records) {
    out.size(records.orders.size());
    for (const auto& [key, each] : records.orders)
        out.fields(key, each.order, each.receipt.payment, each.receipt.paid.value,
                   each.receipt.fee.value);
    for (const LabelKind kind : {LabelKind::payment, LabelKind::address}) {
        const auto kind_of = [](const auto& each) { return each.first.first; };
        out.size(static_cast<std::size_t>(std::ranges::count(records.labels, kind, kind_of)));
        for (const auto& [subject, note] : records.labels) {
            if (subject.first != kind) continue;
            out.raw(subject.second);
            out.text(note);
        }
    }
}

void read_orders_and_notes(Decoder& in, WalletRecords& records) {
    const auto read_order = [](Decoder& from) {
        return IdempotencyRecord{from.fixed<Hash256>("key"),
                                 from.fixed<Hash256>("order"),
                                 {from.fixed<TransactionId>("payment"), Amount{from.u64("paid")},
                                  Amount{from.u64("fee")}}};
    };
    for (const IdempotencyRecord& each : read_list(in, "order count", SIZE_MAX, read_order))
        records.orders.emplace(each.key, each);
    for (const LabelKind kind : {LabelKind::payment, LabelKind::address}) {
        for (std::size_t left = in.size("note count", Hash256::size_bytes + 1); left > 0; --left) {
            std::string& note = records.labels[{kind, in.fixed<Hash256>("subject").bytes}];
            note = in.text(note_bytes_max, "note");
            if (!check_note(note)) in.fail(DecodeReason::bad_value, "note");
        }
    }
}

void write_finality(Encoder& out, const Finality& finality) {
    write_list(out, finality.epochs.handovers());
    out.text(finality.invited);
    write_optional(out, finality.tip);
    write_flag(out, finality.conflict.has_value());
    if (!finality.conflict) return;
    encode(out, finality.conflict->one);
    encode(out, finality.conflict->other);
}

Finality read_finality(Decoder& in, const Parameters& parameters) {
    const auto epochs = Epochs{parameters}.replaced_by(decode_handovers(in));
    if (!epochs) in.fail(DecodeReason::bad_value, "vote");
    Finality finality{epochs.value_or(Epochs{parameters}),
                      in.text(EpochId::size_bytes, "invited epoch"),
                      read_optional(in, "has tip", decode_certificate)};
    if (read_flag(in, "has conflict"))
        finality.conflict = {decode_certificate(in), decode_certificate(in)};
    return finality;
}

void write_requests(Encoder& out, const WalletRecords& records) {
    out.size(records.requests.size());
    for (const auto& [owner, request] : records.requests) {
        out.fields(owner, request.amount.value);
        write_flag(out, request.is_standing);
        out.fields(request.time, request.height.value);
    }
}

void read_requests(Decoder& in, WalletRecords& records) {
    for (std::size_t left = in.size("request count", Hash256::size_bytes); left > 0; --left) {
        const auto owner = in.fixed<PublicKeyHash>("owner");
        records.requests[owner] = {Amount{in.u64("amount")}, read_flag(in, "standing"),
                                   in.u32("time"), Height{in.u32("height")}};
    }
}

/// Writes how each server was learned and when it stopped answering, then the signers' notices,
/// and then the servers that the user has removed.
void write_club_servers(Encoder& out, const StoredState& stored) {
    for (const KnownServer& server : stored.servers) {
        out.fields(static_cast<std::uint8_t>(server.source),
                   static_cast<std::uint32_t>(unix_seconds(server.silent_at)));
    }
    out.size(stored.club.notices.size());
    for (const auto& [key, notice] : stored.club.notices) encode(out, notice);
    out.size(stored.club.removed_urls.size());
    for (const std::string& url : stored.club.removed_urls) out.text(url);
    out.size(stored.club.removed_keys.size());
    for (const PublicKey& key : stored.club.removed_keys) out.fields(key);
}

void read_club_servers(Decoder& in, StoredState& stored) {
    using Source = KnownServer::Source;
    for (KnownServer& server : stored.servers) {
        // The second argument is the largest valid value, so `new_notice` must be the last Source.
        server.source = static_cast<Source>(
            in.number("source", static_cast<std::uint64_t>(Source::new_notice)));
        server.silent_at = from_unix_seconds(in.u32("silent at"));
    }
    for (const ServerNotice& each :
         read_list(in, "notice count", notices_max, decode_server_notice))
        stored.club.notices.emplace(each.key, each);
    for (std::size_t left = in.size("removed count", 1); left > 0; --left)
        stored.club.removed_urls.insert(in.text(url_bytes_max, "removed server"));
    for (std::size_t left = in.size("removed count", PublicKey::size_bytes); left > 0; --left)
        stored.club.removed_keys.insert(in.fixed<PublicKey>("removed key"));
}

/// Estimates a full file's size, to reserve its buffer. Growing would need thrice the memory.
std::size_t estimated_size(const StoredState& stored, std::size_t heights) {
    constexpr std::size_t payment_bytes = 10 + 44;  // beside its transaction, with one sighting
    constexpr std::size_t record_bytes = 128;
    constexpr std::size_t other_bytes = 262'144;
    const WalletRecords& records = stored.records;
    std::size_t bytes = heights * sizeof(BlockName);
    bytes +=
        (records.orders.size() + records.labels.size() + records.requests.size()) * record_bytes;
    for (const KnownServer& server : stored.servers)
        bytes += server.told.size() * sizeof(TransactionId);
    for (const auto& [id, payment] : stored.payments)
        bytes += encoded_size(payment.transaction) + payment_bytes;
    return bytes + bytes / 32 + other_bytes;
}

/// Encodes a full light file, or only a delta. If `stored.is_cache` is set, it omits the records,
/// because the wallet's database has them.
Bytes encode_file(const StoredState& stored, const RecentChanges* delta) {
    Listed whole;
    Listed excerpts;
    std::set<Height> heights;  // of the blocks that the payments and servers refer to
    const auto list = [&](const PaymentFacts& payment) {
        (payment.is_excerpt() ? excerpts : whole).push_back(&payment);
        for (const Sighting& seen : payment.sightings) heights.insert(seen.height);
    };
    if (delta == nullptr) {
        for (const auto& [id, payment] : stored.payments) list(payment);
    } else {
        for (const TransactionId& id : delta->payments) list(stored.payments.at(id));
    }
    for (const KnownServer& server : stored.servers) heights.insert(server.height);

    Bytes bytes;
    if (delta == nullptr) bytes.reserve(estimated_size(stored, heights.size()));
    Encoder out{bytes};
    begin_file(out, light_file_magic, light_file_version);
    encode(out, stored.parameters);
    out.fields(stored.first_owner, stored.born.value);
    encode_work(out, stored.least_work);
    stored.chain.encode(out, heights);
    out.size(stored.servers.size());
    for (const KnownServer& server : stored.servers) write_server(out, server, delta);
    out.size(whole.size());
    for (const PaymentFacts* payment : whole) write_payment(out, *payment);
    const WalletRecords none;
    const WalletRecords& wanted = delta == nullptr ? stored.records : delta->records;
    const WalletRecords& records = stored.is_cache ? none : wanted;
    write_orders_and_notes(out, records);
    stored.chain.encode_weights(out);
    write_requests(out, records);
    write_flag(out, stored.is_cache);
    if (stored.finality) write_finality(out, *stored.finality);
    write_club_servers(out, stored);
    write_flag(out, stored.ignores_crumbs);
    out.size(excerpts.size());
    for (const PaymentFacts* excerpt : excerpts) write_excerpt(out, *excerpt);
    write_flag(out, delta != nullptr);
    if (delta != nullptr) out.raw(delta->base.view());
    end_file(out, bytes);
    return bytes;
}

/// Reads one file. If it is a delta, `recent` names its base, which the caller must add.
Result<StoredState, DecodeError> decode_file(ByteView bytes) {
    Decoder in{bytes};
    const std::uint32_t version = read_beginning(in, bytes, light_file_magic, light_file_version);
    const Parameters parameters = decode_parameters(in);
    if (const auto error = in.error()) return unexpected{*error};
    const auto first_owner = in.fixed<PublicKeyHash>("first owner");
    const Height born{in.u32("born")};  // the wallet's birthday: scanning starts after it
    StoredState stored{.parameters = parameters,
                       .first_owner = first_owner,
                       .least_work = decode_work(in),
                       .born = born,
                       .chain = HeaderChain::decode(in, parameters),
                       .servers = read_list(in, "server count", servers_max, read_server)};
    const Height tip = stored.chain.tip().height();
    if (born > tip || born < stored.chain.start()) in.fail(DecodeReason::bad_value, "born");
    for (const KnownServer& server : stored.servers) {
        if (!stored.chain.hash_at(server.height)) in.fail(DecodeReason::bad_value, "asked height");
    }
    read_payments(in, "payment count", read_payment, stored);
    read_orders_and_notes(in, stored.records);
    if (version > 1) {
        stored.chain.decode_weights(in);
        read_requests(in, stored.records);
        stored.is_cache = read_flag(in, "cache");
    }
    if (parameters.is_signed()) stored.finality = read_finality(in, parameters);
    if (version > 2) {
        read_club_servers(in, stored);
        stored.ignores_crumbs = read_flag(in, "ignores crumbs");
        read_payments(in, "excerpt count", read_excerpt, stored);
        if (read_flag(in, "has base")) stored.recent = {.base = in.fixed<Hash256>("base")};
    }
    if (const auto end = read_end(in, bytes); !end) return unexpected{end.error()};
    return stored;
}

/// Returns the checksum at the end of a file that was read or written without an error.
Hash256 checksum_of(ByteView file) {
    return Decoder{file.last(Hash256::size_bytes)}.fixed<Hash256>("checksum");
}

/// Merges the base into `stored`, which was read from a delta. Where they differ, the delta wins.
void add_base(StoredState& stored, StoredState base) {
    RecentChanges& recent = stored.recent.value();
    for (auto& [id, payment] : stored.payments) {
        recent.payments.insert(id);
        base.payments.insert_or_assign(id, std::move(payment));
    }
    stored.payments = std::move(base.payments);
    recent.records = std::exchange(stored.records, std::move(base.records));
    stored.records.add(recent.records);
    stored.chain.take_hashes_of(std::move(base.chain));
    for (KnownServer& server : stored.servers) {
        const auto before = std::ranges::find(base.servers, server.url, &KnownServer::url);
        if (before == base.servers.end()) continue;
        before->told.merge(server.told);
        server.told = std::move(before->told);
    }
}

}  // namespace

StoredState new_state(const Network& network, const keys::Keyring& keyring, KeyAge age) {
    const auto start = age == KeyAge::fresh ? std::optional{network.checkpoint} : std::nullopt;
    return {
        .parameters = network.parameters,
        .first_owner = public_key_hash(keyring.public_key({keys::KeyBranch::receiving, 0})),
        .least_work = network.checkpoint.work,
        .born = start ? start->height() : Height{0},
        .chain = HeaderChain{network.parameters, start},
        .finality = network.parameters.is_signed()
                        ? std::optional{Finality{Epochs{network.parameters}, network.invited_epoch}}
                        : std::nullopt};
}

void encode(Encoder& out, const StoredState& stored) { out.raw(encode_file(stored, nullptr)); }

Result<StoredState, DecodeError> stored_state_from_bytes(ByteView bytes, ByteView base) {
    auto stored = decode_file(bytes);
    if (!stored) return stored;
    if (stored->recent) {
        auto earlier = decode_file(base);
        if (!earlier || earlier->recent || checksum_of(base) != stored->recent->base) {
            Decoder in{bytes};
            in.fail(DecodeReason::bad_value, "base");
            return unexpected{in.error().value()};
        }
        add_base(*stored, *std::move(earlier));
    }
    stored->records.migrate_released_labels();
    return stored;
}

// Encodes a small wallet in full, and a large one as a delta. It also encodes a new base if the
// caller's (`stored_base`) is missing or outdated, or if the delta has grown too long.
SplitFile split(StoredState& stored, const std::optional<Hash256>& stored_base) {
    if (stored.payments.size() <= payments_without_base_max) return {encode_file(stored, nullptr)};
    std::optional<RecentChanges>& recent = stored.recent;
    const auto is_long = [](const RecentChanges& changes) {
        const WalletRecords& records = changes.records;
        return std::max({changes.payments.size(), records.labels.size(), records.requests.size()}) >
               recent_changes_max;
    };
    Bytes new_base;
    if (!recent || recent->base != stored_base || is_long(*recent)) {
        new_base = encode_file(stored, nullptr);
        recent = {.base = checksum_of(new_base)};
    }
    return {encode_file(stored, &*recent), recent->base, std::move(new_base)};
}

}  // namespace bezant::light
