// SPDX-License-Identifier: Apache-2.0
#include "club/entry.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/text_encoding.hpp"
#include "core/ledger/list_codec.hpp"

namespace bezant {

namespace {

constexpr std::size_t entry_row_bytes = 31;
constexpr std::size_t entry_rows_max = 500;

/// Kinds from this one on must be understood.
constexpr std::uint8_t first_essential_kind = 128;
constexpr std::size_t first_essential_index = 12;
static_assert(
    std::same_as<std::variant_alternative_t<first_essential_index, RegisterRecord>, BookingRecord>);

constexpr std::size_t kind_of_index(std::size_t index) {
    return index < first_essential_index ? index + 1
                                         : index - first_essential_index + first_essential_kind;
}

/// In hundredths; it is the largest Amount.
constexpr std::uint64_t record_amount_max = UINT64_MAX / hundredth.value;

/// A ledger refuses equal ids, so the bytes of a row are mixed with a hash of its place. Anybody
/// can undo that. `row` is as the chain has it: the kind, and then 31 bytes.
void mix_row(PublicKeyHash& row, const Reference& first, std::uint32_t number) {
    Bytes place;
    Encoder{place}.fields(first.topic, first.id, number);
    const Hash256 mask = tagged_hash("bezant/register/row", place);
    for (std::size_t i = 1; i < row.bytes.size(); ++i) row.bytes.at(i) ^= mask.bytes.at(i);
}

/// Writes or reads the fields of a record, so that one list of them serves both.
struct FieldWriter {
    Encoder out;

    template <class Tag, std::size_t N>
    void field(const FixedBytes<Tag, N>& value) {
        out.raw(value.view());
    }
    void field(RowKind kind) { out.size(std::to_underlying(kind)); }
    void field(std::uint16_t day) { out.size(day); }
    void field(bool flag) { write_flag(out, flag); }
    void field(Amount amount) { out.size(amount.value / hundredth.value); }
    void field(const std::string& text) { out.text(text); }
    void field(const Bytes& bytes) {
        out.size(bytes.size());
        out.raw(bytes);
    }
    void count(const std::vector<ChargeRecord::Line>& lines) { out.size(lines.size()); }
};

struct FieldReader {
    Decoder in;

    template <class Tag, std::size_t N>
    void field(FixedBytes<Tag, N>& value) {
        value = in.fixed<FixedBytes<Tag, N>>("bytes");
    }
    void field(RowKind& kind) { kind = static_cast<RowKind>(in.number("kind", UINT8_MAX)); }
    void field(std::uint16_t& day) {
        day = static_cast<std::uint16_t>(in.number("day", UINT16_MAX));
    }
    void field(bool& flag) { flag = read_flag(in, "flag"); }
    void field(Amount& amount) {
        amount.value = in.number("amount", record_amount_max) * hundredth.value;
    }
    void field(std::string& text) {
        text = in.text(record_text_bytes_max, "text");
        if (!is_one_line(text)) in.fail(DecodeReason::bad_value, "text");
    }
    void field(Bytes& bytes) {
        const ByteView read = in.raw(in.size("length", 1), "bytes");
        bytes.assign(read.begin(), read.end());
    }
    void count(std::vector<ChargeRecord::Line>& lines) {
        lines.resize(static_cast<std::size_t>(in.number("lines", charge_lines_max)));
    }
};

template <class Kind>
void visit_fields(Kind& record, auto& codec) {
    const auto all = [&](auto&... each) { (codec.field(each), ...); };
    using Plain = std::remove_const_t<Kind>;
    if constexpr (std::same_as<Plain, NameRecord>) all(record.member, record.sealed_name);
    if constexpr (std::same_as<Plain, PayeeRecord>) all(record.member, record.owner);
    if constexpr (std::same_as<Plain, LeaveRecord>) all(record.member);
    if constexpr (std::same_as<Plain, WithdrawalRecord>)
        all(record.request.owner, record.request.topic);
    if constexpr (std::same_as<Plain, BarRecord>) all(record.owner, record.name);
    if constexpr (std::same_as<Plain, SignRecord>) all(record.owner, record.price, record.note);
    if constexpr (std::same_as<Plain, CashRecord>)
        all(record.id, record.is_out, record.amount, record.dues, record.sealed_note);
    if constexpr (std::same_as<Plain, HandoverRecord>) all(record.successor, record.box);
    if constexpr (std::same_as<Plain, ZoneRecord>) all(record.name);
    if constexpr (std::same_as<Plain, PurposeRecord>) all(record.expense, record.sealed_text);
    if constexpr (std::same_as<Plain, CashOutRecord>) all(record.payer, record.id, record.amount);
    if constexpr (std::same_as<Plain, RateRecord>) all(record.member, record.amount);
    if constexpr (std::same_as<Plain, BookingRecord>)
        all(record.id, record.kind, record.is_reversal, record.day, record.amount, record.member,
            record.dues, record.sealed_text);
    if constexpr (std::same_as<Plain, ChargeRecord>) {
        all(record.note, record.run);
        codec.count(record.lines);
        for (auto& line : record.lines) all(line.member, line.amount, line.topic);
    }
}

Bytes bytes_of_record(const RegisterRecord& record) {
    Bytes body;
    FieldWriter fields{Encoder{body}};
    std::visit([&](const auto& each) { visit_fields(each, fields); }, record);
    Bytes bytes{static_cast<Byte>(kind_of_index(record.index()))};
    FieldWriter{Encoder{bytes}}.field(body);
    return bytes;
}

template <std::size_t index = 0>
std::optional<RegisterRecord> record_from(std::size_t kind, ByteView body) {
    if constexpr (index == std::variant_size_v<RegisterRecord>) {
        return std::nullopt;
    } else {
        if (kind != kind_of_index(index)) return record_from<index + 1>(kind, body);
        std::variant_alternative_t<index, RegisterRecord> record{};
        FieldReader fields{Decoder{body}};
        visit_fields(record, fields);
        return fields.in.finish() ? std::optional<RegisterRecord>{std::move(record)} : std::nullopt;
    }
}

}  // namespace

EntryRows entry_after(const Hash256& head, std::span<const RegisterRecord> records) {
    EntryRows entry;
    Bytes content;
    for (; entry.records < records.size(); ++entry.records) {
        const Bytes bytes = bytes_of_record(records[entry.records]);
        if (content.size() + bytes.size() > (entry_rows_max - 1) * entry_row_bytes) break;
        Encoder{content}.raw(bytes);
    }
    CHECK(entry.records > 0, "each record fits into an entry");
    const Hash256 nonce =
        tagged_hasher("bezant/register/nonce").update(head.view()).update(content).finish();
    Reference first{PaymentTopic::from(nonce.view().first<PaymentTopic::size_bytes>()),
                    id_of_entry_after(head)};
    first.topic.bytes.front() = static_cast<Byte>(TopicKind::entry);
    entry.rows.push_back(first);
    for (std::size_t at = 0; at < content.size(); at += entry_row_bytes) {
        PublicKeyHash row{{static_cast<Byte>(TopicKind::entry)}};
        std::ranges::copy(
            ByteView{content}.subspan(at, std::min(entry_row_bytes, content.size() - at)),
            row.bytes.begin() + 1);
        mix_row(row, first, static_cast<std::uint32_t>(entry.rows.size()));
        entry.rows.push_back(reference_in({{}, row}));
    }
    return entry;
}

EntryContent content_of(const Transaction& entry) {
    std::optional<Reference> first;
    Bytes bytes;
    for (std::uint32_t i = 0, number = 0; i < entry.outputs.size(); ++i) {
        if (!is_reference(entry, i)) continue;
        PublicKeyHash row = entry.outputs[i].owner;
        if (first) {
            mix_row(row, *first, ++number);
            Encoder{bytes}.raw(row.view().subspan(1));
        } else {
            first = reference_in(entry.outputs[i]);
        }
    }
    EntryContent content;
    for (FieldReader fields{Decoder{bytes}}; fields.in.left() > 0 && !fields.in.failed();) {
        const std::uint8_t kind = fields.in.u8("kind");
        if (kind == 0) break;
        Bytes body;
        fields.field(body);
        auto record = record_from(kind, body);
        if (!record) ++content.skipped;
        if (kind > kind_of_index(std::variant_size_v<RegisterRecord> - 1) && !fields.in.failed())
            content.needs_later_version = true;
        if (record) content.records.push_back(*std::move(record));
    }
    return content;
}

}  // namespace bezant
