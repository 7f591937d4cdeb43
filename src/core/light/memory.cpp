// SPDX-License-Identifier: Apache-2.0
#include "core/light/memory.hpp"

#include "core/keys/file_frame.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/light/link.hpp"
#include "core/light/list_codec.hpp"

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
    if (const auto link = link_from_text(server.url);
        !link || link->server != server.url || server.url.empty())
        in.fail(DecodeReason::bad_value, "server");
    server.keys = {in.u32("receiving keys"), in.u32("change keys")};
    server.height = Height{in.u32("asked height")};
    for (std::size_t left = in.size("told count", TransactionId::size_bytes); left > 0; --left)
        server.told.insert(in.fixed<TransactionId>("told"));
    return server;
}

void write_payment(Encoder& out, const PaymentFacts& payment) {
    encode(out, payment.transaction);
    out.fields(static_cast<std::uint32_t>(unix_seconds(payment.seen_at)),
               payment.seen_height.value);
    write_flag(out, payment.is_given_up);
    out.size(payment.sightings.size());
    for (const Sighting& seen : payment.sightings)
        out.fields(seen.height.value, seen.position, seen.block, seen.time);
}

PaymentFacts read_payment(Decoder& in) {
    Transaction transaction = decode_transaction(in);
    const Time seen_at = from_unix_seconds(in.u32("seen at"));
    PaymentFacts payment =
        facts_of(std::move(transaction), {}, Height{in.u32("seen height")}, seen_at);
    payment.is_given_up = read_flag(in, "given up");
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

PaidOrder read_order(Decoder& in) {
    return {.key = in.fixed<Hash256>("key"),
            .order = in.fixed<Hash256>("order"),
            .receipt = {in.fixed<TransactionId>("payment"), Amount{in.u64("paid")},
                        Amount{in.u64("fee")}}};
}

template <class Subject>
void write_notes(Encoder& out, const std::map<Subject, std::string>& notes) {
    out.size(notes.size());
    for (const auto& [subject, note] : notes) {
        out.raw(subject.view());
        out.text(note);
    }
}

template <class Subject>
void read_notes(Decoder& in, std::map<Subject, std::string>& notes) {
    for (std::size_t left = in.size("note count", Subject::size_bytes + 1); left > 0; --left) {
        const auto subject = in.fixed<Subject>("subject");
        notes[subject] = in.text(note_bytes_max, "note");
        if (!check_note(notes[subject])) in.fail(DecodeReason::bad_value, "note");
    }
}

}  // namespace

Memory new_memory(const Network& network, const keys::Keyring& keyring, KeyAge age) {
    const auto start = age == KeyAge::fresh ? std::optional{network.checkpoint} : std::nullopt;
    return {.parameters = network.parameters,
            .first_owner = public_key_hash(keyring.public_key({keys::KeyBranch::receiving, 0})),
            .least_work = network.checkpoint.work,
            .born = start ? start->height() : Height{0},
            .chain = HeaderChain{network.parameters, start}};
}

void encode(Encoder& out, const Memory& memory) {
    Bytes bytes;
    Encoder body{bytes};
    keys::begin_file(body, memory_magic, memory_version);
    encode(body, memory.parameters);
    body.fields(memory.first_owner, memory.born.value);
    encode_work(body, memory.least_work);
    std::set<Height> heights;
    for (const auto& [id, payment] : memory.payments)
        for (const Sighting& seen : payment.sightings) heights.insert(seen.height);
    for (const KnownServer& server : memory.servers) heights.insert(server.height);
    memory.chain.encode(body, heights);
    body.size(memory.servers.size());
    for (const KnownServer& server : memory.servers) write_server(body, server);
    body.size(memory.payments.size());
    for (const auto& [id, payment] : memory.payments) write_payment(body, payment);
    body.size(memory.orders.size());
    for (const PaidOrder& each : memory.orders)
        body.fields(each.key, each.order, each.receipt.payment, each.receipt.paid.value,
                    each.receipt.fee.value);
    write_notes(body, memory.payment_notes);
    write_notes(body, memory.address_notes);
    memory.chain.encode_weights(body);
    keys::end_file(body, bytes);
    out.raw(bytes);
}

Result<Memory, DecodeError> memory_from_bytes(ByteView bytes) {
    Decoder in{bytes};
    const std::uint32_t version = keys::read_beginning(in, bytes, memory_magic, memory_version);
    const Parameters parameters = decode_parameters(in);
    if (const auto error = in.error()) return unexpected{*error};
    const auto first_owner = in.fixed<PublicKeyHash>("first owner");
    const Height born{in.u32("born")};
    Memory memory{.parameters = parameters,
                  .first_owner = first_owner,
                  .least_work = decode_work(in),
                  .born = born,
                  .chain = HeaderChain::decode(in, parameters),
                  .servers = read_list(in, "server count", servers_max, read_server)};
    const Height tip = memory.chain.tip().height();
    if (born > tip || born < memory.chain.start()) in.fail(DecodeReason::bad_value, "born");
    for (const KnownServer& server : memory.servers) {
        if (!memory.chain.hash_at(server.height)) in.fail(DecodeReason::bad_value, "asked height");
    }
    for (PaymentFacts& payment : read_list(in, "payment count", SIZE_MAX, read_payment))
        memory.payments.emplace(TransactionId{payment.id}, std::move(payment));
    memory.orders = read_list(in, "order count", SIZE_MAX, read_order);
    read_notes(in, memory.payment_notes);
    read_notes(in, memory.address_notes);
    if (version > 1) memory.chain.decode_weights(in);
    if (const auto end = keys::read_end(in, bytes); !end) return unexpected{end.error()};
    return memory;
}

}  // namespace bezant::light
