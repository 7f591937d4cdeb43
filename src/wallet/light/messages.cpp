// SPDX-License-Identifier: Apache-2.0
// The codec of the light wallets' protocol. The fields for signed networks come last and have no
// flag, so a reader finds them by `in.left()`. The strings name fields in error messages.
#include "wallet/light/messages.hpp"

#include <algorithm>

#include "core/ledger/list_codec.hpp"
#include "core/ledger/parameters_codec.hpp"

namespace bezant::light {

namespace {

constexpr std::size_t rule_bytes_max = 40;
/// Kinds 0 to 4 are the indexes in Question and Reply. Kind 5 is a Refusal, which has no question.
constexpr std::uint8_t kind_of_servers = 6;
/// A GetStatus with `scanned` owners has this kind. It also asks for the headers above the
/// wallet's tip, and for these owners' payments in those blocks. News answers all three.
constexpr std::uint8_t kind_of_news = 7;

void write_owners(Encoder& out, const std::vector<PublicKeyHash>& owners) {
    out.size(owners.size());
    for (const PublicKeyHash& owner : owners) out.raw(owner.view());
}

/// Writes the fields of a question or a reply.
struct FieldWriter {
    Encoder& out;

    void operator()(const GetNetwork& question) const {
        write_flag(out, question.checkpoint.has_value());
        if (question.checkpoint) out.u32(question.checkpoint->value);
    }
    void operator()(const Network& reply) const {
        encode(out, reply.parameters);
        encode(out, reply.checkpoint);
    }
    void operator()(const GetStatus& question) const {
        // The kind (`kind_of_news`) tells the reader that this list is present.
        if (!question.scanned.empty()) write_owners(out, question.scanned);
        write_list(out, question.locator);
        write_owners(out, question.owners);
        write_flag(out, question.seen.has_value());
        if (question.seen) out.fields(question.seen->tip, question.seen->waiting);
        if (!question.shown) return;
        out.fields(question.shown->epoch);
        write_list(out, question.shown->certificates);
    }
    void operator()(const Status& reply) const {
        encode(out, reply.tip);
        encode_work(out, reply.work);
        out.fields(reply.shared, reply.fee_rate);
        write_list(out, reply.waiting);
        if (!reply.signing) return;
        write_flag(out, reply.signing->handovers.has_value());
        if (reply.signing->handovers) write_list(out, *reply.signing->handovers);
        write_list(out, reply.signing->evidence);
        write_optional(out, reply.signing->awaited);
        write_flag(out, reply.signing->is_disputed);
    }
    void operator()(const GetHeaders& question) const {
        encode(out, question.after);
        out.size(question.count);
    }
    void operator()(const Headers& reply) const {
        write_list(out, reply.headers);
        if (reply.certificate) encode(out, *reply.certificate);
    }
    void operator()(const GetPayments& question) const {
        out.fields(question.first.height.value, question.first.position);
        encode(out, question.last);
        write_owners(out, question.owners);
    }
    void operator()(const Payments& reply) const {
        out.size(reply.payments.size());
        for (const ProvenPayment& payment : reply.payments) {
            out.u32(payment.height.value);
            encode(out, payment.header);
            encode(out, payment.transaction);
            encode(out, payment.proof);
        }
        write_flag(out, reply.is_complete);
    }
    void operator()(const News& reply) const {
        (*this)(reply.payments);
        write_list(out, reply.headers.headers);
        write_optional(out, reply.headers.certificate);
        (*this)(reply.status);
    }
    void operator()(const Submit& question) const { encode(out, question.payment); }
    void operator()(const Accepted&) const {}
    void operator()(const GetServers&) const {}
    void operator()(const Servers& reply) const { write_list(out, reply.notices); }
    void operator()(const Refusal& reply) const {
        out.u8(static_cast<std::uint8_t>(reply.why));
        out.text(reply.rule);
    }
};

std::vector<PublicKeyHash> read_owners(Decoder& in) {
    return read_list(in, "owner count", owners_max,
                     [](Decoder& from) { return from.fixed<PublicKeyHash>("owner"); });
}

GetStatus read_get_status(Decoder& in) {
    GetStatus question{.locator = read_list(in, "locator count", locator_max, decode_block_name),
                       .owners = read_owners(in),
                       .seen = {}};
    if (read_flag(in, "waits"))
        question.seen = {in.fixed<BlockHash>("seen tip"), in.fixed<Hash256>("seen payments")};
    if (in.left() > 0) question.shown = {in.fixed<EpochId>("epoch"), decode_evidence(in)};
    return question;
}

GetStatus read_get_news(Decoder& in) {
    std::vector<PublicKeyHash> scanned = read_owners(in);
    if (scanned.empty()) in.fail(DecodeReason::bad_value, "owner count");
    GetStatus question = read_get_status(in);
    question.scanned = std::move(scanned);
    return question;
}

Question read_question(Decoder& in) {
    switch (in.u8("kind")) {
        case 0:
            if (!read_flag(in, "has height")) return GetNetwork{};
            return GetNetwork{Height{in.u32("height")}};
        case 1:
            return read_get_status(in);
        case 2:
            return GetHeaders{decode_block_name(in),
                              static_cast<std::uint32_t>(in.number("header count", headers_max))};
        case 3:
            return GetPayments{.first = {Height{in.u32("first height")}, in.u32("first position")},
                               .last = decode_block_name(in),
                               .owners = read_owners(in)};
        case 4:
            return Submit{decode_transaction(in)};
        case kind_of_servers:
            return GetServers{};
        case kind_of_news:
            return read_get_news(in);
        default:
            in.fail(DecodeReason::bad_value, "kind");
            return GetNetwork{};
    }
}

ProvenPayment read_proven_payment(Decoder& in) {
    return {.height = Height{in.u32("height")},
            .header = decode_header(in),
            .transaction = decode_transaction(in),
            .proof = decode_merkle_proof(in)};
}

// The rule is shown to the user, so it may be only a short identifier, and never free text.
Refusal read_refusal(Decoder& in) {
    const auto why = static_cast<Refusal::Why>(in.u8("why"));
    if (why > Refusal::Why::payment) in.fail(DecodeReason::bad_value, "why");
    std::string rule = in.text(rule_bytes_max, "rule");
    if (rule.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") != std::string::npos)
        in.fail(DecodeReason::bad_value, "rule");
    return {why, std::move(rule)};
}

std::optional<Status::Signing> read_signing(Decoder& in) {
    if (in.left() == 0) return std::nullopt;
    return Status::Signing{read_optional(in, "has handovers", decode_handovers),
                           decode_evidence(in), read_optional(in, "is late", decode_signers),
                           read_flag(in, "is disputed")};
}

Status read_status(Decoder& in) {
    return Status{.tip = decode_block_name(in),
                  .work = decode_work(in),
                  .shared = in.u8("shared"),
                  .fee_rate = in.u64("fee rate"),
                  .waiting = read_list(in, "payment count", waiting_max, decode_transaction),
                  .signing = read_signing(in)};
}

Payments read_payments(Decoder& in) {
    return Payments{read_list(in, "payment count", proofs_max, read_proven_payment),
                    read_flag(in, "complete")};
}

Reply read_reply_fields(Decoder& in) {
    switch (in.u8("kind")) {
        case 0:
            return Network{decode_parameters(in), decode_checkpoint(in)};
        case 1:
            return read_status(in);
        case 2:
            return Headers{read_list(in, "header count", headers_max, decode_header),
                           in.left() > 0 ? std::optional{decode_certificate(in)} : std::nullopt};
        case 3:
            return read_payments(in);
        case 4:
            return Accepted{};
        case 5:
            return read_refusal(in);
        case kind_of_servers:
            return Servers{read_list(in, "notice count", notices_max, decode_server_notice)};
        case kind_of_news:
            return News{read_payments(in),
                        {read_list(in, "header count", headers_max, decode_header),
                         read_optional(in, "has certificate", decode_certificate)},
                        read_status(in)};
        default:
            in.fail(DecodeReason::bad_value, "kind");
            return Accepted{};
    }
}

void read_version(Decoder& in) {
    if (in.u8("version") != protocol_version) in.fail(DecodeReason::bad_version, "version");
}

}  // namespace

std::uint8_t kind_of(const Question& question) {
    if (std::holds_alternative<GetServers>(question)) return kind_of_servers;
    const auto* status = std::get_if<GetStatus>(&question);
    if (status != nullptr && !status->scanned.empty()) return kind_of_news;
    return static_cast<std::uint8_t>(question.index());
}

GetHeaders implied_headers(const GetStatus& question) {
    return {.after = question.locator.front(), .count = headers_max};
}

GetPayments implied_payments(const GetStatus& question, const BlockName& tip) {
    return {.first = {next(question.locator.front().height), 0},
            .last = tip,
            .owners = question.scanned};
}

void encode(Encoder& out, const Request& request) {
    out.fields(protocol_version, request.genesis, kind_of(request.question));
    std::visit(FieldWriter{out}, request.question);
}

void encode(Encoder& out, const Reply& reply) {
    out.fields(protocol_version, static_cast<std::uint8_t>(reply.index()));
    std::visit(FieldWriter{out}, reply);
}

Result<Request, DecodeError> request_from_bytes(ByteView bytes) {
    return whole<Request>(bytes, [](Decoder& in) {
        read_version(in);
        return Request{in.fixed<BlockHash>("genesis"), read_question(in)};
    });
}

Result<Reply, DecodeError> reply_from_bytes(ByteView bytes) {
    return whole<Reply>(bytes, [](Decoder& in) {
        read_version(in);
        return read_reply_fields(in);
    });
}

Hash256 digest_of(std::vector<TransactionId> payments) {
    std::ranges::sort(payments);
    Sha256 hasher;
    for (const TransactionId& id : payments) hasher.update(id.view());
    return hasher.finish();
}

}  // namespace bezant::light
