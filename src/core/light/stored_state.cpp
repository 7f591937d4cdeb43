// SPDX-License-Identifier: Apache-2.0
#include "core/light/stored_state.hpp"

#include <algorithm>

#include "core/ledger/file_frame.hpp"
#include "core/ledger/list_codec.hpp"
#include "core/ledger/parameters_codec.hpp"

namespace bezant::light {

namespace {

void write_server(Encoder& out, const KnownServer& server) {
    out.text(server.url);
    out.fields(server.keys[0], server.keys[1], server.height.value);
    out.size(server.told.size());
    for (const TransactionId& id : server.told) out.raw(id.view());
}

KnownServer read_server(Decoder& in) {
    KnownServer server{.url = in.text(url_bytes_max, "server")};
    if (!is_server_url(server.url)) in.fail(DecodeReason::bad_value, "server");
    server.keys = {in.u32("receiving keys"), in.u32("change keys")};
    server.height = Height{in.u32("asked height")};
    for (std::size_t left = in.size("told count", TransactionId::size_bytes); left > 0; --left)
        server.told.insert(in.fixed<TransactionId>("told"));
    return server;
}

void write_payment(Encoder& out, const PaymentFacts& payment) {
    encode(out, payment.transaction);
    out.fields(static_cast<std::uint32_t>(
                   unix_seconds(payment.sightings.empty() ? payment.offered_at : payment.seen_at)),
               payment.seen_height.value);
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
        // In another order, inserting would take quadratic time.
        if (!payment.sightings.empty() && seen <= *payment.sightings.rbegin()) {
            in.fail(DecodeReason::bad_value, "block count");
            break;
        }
        payment.sightings.insert(seen);
    }
    return payment;
}

/// Writes the records that version 1 had.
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

/// Whether it has anything that version 2 cannot hold, but for times of silence. Older releases
/// read all other files.
bool needs_version_3(const StoredState& stored) {
    return stored.club != ClubServers{} ||
           std::ranges::any_of(stored.servers, [](const KnownServer& each) {
               return each.source != KnownServer::Source::owner;
           });
}

void write_club(Encoder& out, const StoredState& stored) {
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

void read_club(Decoder& in, StoredState& stored) {
    using Source = KnownServer::Source;
    for (KnownServer& server : stored.servers) {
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

void encode(Encoder& out, const StoredState& stored) {
    Bytes bytes;
    Encoder body{bytes};
    const std::uint32_t version = needs_version_3(stored) ? 3 : 2;
    begin_file(body, light_file_magic, version);
    encode(body, stored.parameters);
    body.fields(stored.first_owner, stored.born.value);
    encode_work(body, stored.least_work);
    std::set<Height> heights;
    for (const auto& [id, payment] : stored.payments)
        for (const Sighting& seen : payment.sightings) heights.insert(seen.height);
    for (const KnownServer& server : stored.servers) heights.insert(server.height);
    stored.chain.encode(body, heights);
    body.size(stored.servers.size());
    for (const KnownServer& server : stored.servers) write_server(body, server);
    body.size(stored.payments.size());
    for (const auto& [id, payment] : stored.payments) write_payment(body, payment);
    const WalletRecords none;
    const WalletRecords& records = stored.is_cache ? none : stored.records;
    write_orders_and_notes(body, records);
    stored.chain.encode_weights(body);
    write_requests(body, records);
    write_flag(body, stored.is_cache);
    if (stored.finality) write_finality(body, *stored.finality);
    if (version > 2) write_club(body, stored);
    end_file(body, bytes);
    out.raw(bytes);
}

Result<StoredState, DecodeError> stored_state_from_bytes(ByteView bytes) {
    Decoder in{bytes};
    const std::uint32_t version = read_beginning(in, bytes, light_file_magic, light_file_version);
    const Parameters parameters = decode_parameters(in);
    if (const auto error = in.error()) return unexpected{*error};
    const auto first_owner = in.fixed<PublicKeyHash>("first owner");
    const Height born{in.u32("born")};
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
    for (PaymentFacts& payment : read_list(in, "payment count", SIZE_MAX, read_payment))
        stored.payments.emplace(TransactionId{payment.id}, std::move(payment));
    read_orders_and_notes(in, stored.records);
    if (version > 1) {
        stored.chain.decode_weights(in);
        read_requests(in, stored.records);
        stored.is_cache = read_flag(in, "cache");
    }
    if (parameters.is_signed()) stored.finality = read_finality(in, parameters);
    if (version > 2) read_club(in, stored);
    if (const auto end = read_end(in, bytes); !end) return unexpected{end.error()};
    return stored;
}

}  // namespace bezant::light
