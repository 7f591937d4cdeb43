// SPDX-License-Identifier: Apache-2.0
#include "lab/protocol/answer.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"

namespace bezant::lab {

namespace {

/// A value of an answer, and the way to it: "block.header.nonce".
struct Place {
    const json::value* value = nullptr;  ///< null if it is missing
    std::string path;

    [[nodiscard]] Place operator[](std::string_view name) const {
        const json::object* object = value != nullptr ? value->if_object() : nullptr;
        return {.value = object != nullptr ? object->if_contains(name) : nullptr,
                .path = path.empty() ? std::string{name} : fmt::format("{}.{}", path, name)};
    }
    [[nodiscard]] bool is_empty() const { return value == nullptr || value->is_null(); }
};

/// Reads the parts of an answer. The first mistake stays, so that callers check once at the end.
class AnswerReader {
public:
    explicit AnswerReader(std::string_view type) : type_(type) {}

    [[nodiscard]] const std::optional<Mistake>& mistake() const { return mistake_; }

    void fail(std::string name, const std::string& finding, std::string rule) {
        if (mistake_) return;
        mistake_ =
            Mistake{.name = std::move(name),
                    .what = fmt::format("In your node's answer to `{}`, {}.", type_, finding),
                    .rule = std::move(rule)};
    }

    void refuse(const Place& place, std::string_view expected) {
        const std::string found =
            place.value == nullptr ? "missing" : excerpt(json_text(*place.value));
        fail("malformed_answer", fmt::format("`{}` is {}", place.path, found),
             fmt::format("It must be {}.", expected));
    }

    std::uint64_t integer(const Place& place, std::uint64_t most) {
        const json::value* value = place.value;
        if (value != nullptr && (value->is_int64() || value->is_uint64())) {
            const bool is_negative = value->is_int64() && value->get_int64() < 0;
            if (!is_negative && value->to_number<std::uint64_t>() <= most)
                return value->to_number<std::uint64_t>();
        } else if (value != nullptr && is_float(*value)) {
            fail("float",
                 fmt::format("`{}` is the float {}", place.path, excerpt(json_text(*value))),
                 "Amounts and all other numbers are integers; an amount counts units, not BZT. "
                 "Floats round, and so lose money. Look for a division or a conversion.");
        }
        refuse(place, fmt::format("an integer from 0 to {}", most));
        return 0;
    }
    std::uint32_t u32(const Place& place) {
        return static_cast<std::uint32_t>(integer(place, UINT32_MAX));
    }

    template <class Fixed>
    Fixed bytes(const Place& place) {
        if (place.value != nullptr && place.value->is_string()) {
            if (const auto read = fixed_from_hex<Fixed>(place.value->get_string())) return *read;
        }
        refuse(place, fmt::format("a string of {} hexadecimal digits", 2 * Fixed::size_bytes));
        return {};
    }

    std::string text(const Place& place) {
        if (place.value != nullptr && place.value->is_string())
            return std::string{place.value->get_string()};
        refuse(place, "a string");
        return {};
    }

    /// Reads each item of a list with this member function.
    template <class Item>
    std::vector<Item> list(const Place& place, Item (AnswerReader::*read)(const Place&)) {
        std::vector<Item> items;
        if (place.value == nullptr || array_in(*place.value) == nullptr) {
            refuse(place, "a list");
            return items;
        }
        for (const json::value& item : items_of(*place.value)) {
            if (mistake_) break;
            items.push_back(
                (this->*read)({&item, fmt::format("{}[{}]", place.path, items.size())}));
        }
        return items;
    }

    void need_object(const Place& place) {
        if (place.value == nullptr || !place.value->is_object()) refuse(place, "an object");
    }

    Input input(const Place& place) {
        need_object(place);
        return {.previous = {.transaction = bytes<TransactionId>(place["transaction"]),
                             .index = u32(place["index"])},
                .public_key = bytes<PublicKey>(place["public_key"]),
                .signature = bytes<Signature>(place["signature"])};
    }
    Output output(const Place& place) {
        need_object(place);
        return {.amount = Amount{integer(place["amount"], UINT64_MAX)},
                .owner = bytes<PublicKeyHash>(place["owner"])};
    }
    Transaction transaction(const Place& place) {
        need_object(place);
        return {.version = u32(place["version"]),
                .inputs = list(place["inputs"], &AnswerReader::input),
                .outputs = list(place["outputs"], &AnswerReader::output),
                .lock_height = Height{u32(place["lock_height"])}};
    }
    Block block(const Place& place) {
        need_object(place);
        const Place header = place["header"];
        need_object(header);
        return {.header = {.version = u32(header["version"]),
                           .previous = bytes<BlockHash>(header["previous"]),
                           .merkle_root = bytes<MerkleRoot>(header["merkle_root"]),
                           .time = u32(header["time"]),
                           .target = CompactTarget{u32(header["target"])},
                           .nonce = u32(header["nonce"])},
                .transactions = list(place["transactions"], &AnswerReader::transaction)};
    }

    Send send(const Place& place) {
        need_object(place);
        std::string to = text(place["to"]);
        const std::string type = text(place["type"]);
        if (type == PaymentArrives::type) return {std::move(to), transaction(place["payment"])};
        if (type == BlockArrives::type) return {std::move(to), block(place["block"])};
        if (type != BlockRequested::type)
            refuse(place["type"], R"("payment", "block" or "get_block")");
        return {std::move(to), bytes<BlockHash>(place["hash"])};
    }

    std::map<PublicKeyHash, Amount> balances(const Place& place) {
        std::map<PublicKeyHash, Amount> all;
        need_object(place);
        if (mistake_) return all;
        for (const auto& member : place.value->get_object()) {
            const json::value name = member.key();
            const auto owner = bytes<PublicKeyHash>({&name, "a name in " + place.path});
            const Place sum{&member.value(),
                            fmt::format("{}.{:.8}…", place.path, to_hex(owner.view()))};
            all[owner] = Amount{integer(sum, UINT64_MAX)};
        }
        return all;
    }

private:
    /// Whether it is a number with a point or an exponent, and not only too large.
    static bool is_float(const json::value& value) {
        return double_from_json(value) &&
               json_text(value).find_first_of(".eE") != std::string::npos;
    }

    std::string_view type_;
    std::optional<Mistake> mistake_;
};

/// Returns the members that an answer to this event has, besides its number.
std::vector<std::string_view> members_of_answer(const NodeEvent& event) {
    if (std::holds_alternative<Start>(event)) return {};
    if (std::holds_alternative<Compute>(event)) return {"value"};
    if (std::holds_alternative<Status>(event)) return {"tip", "balances", "mempool"};
    if (std::holds_alternative<Pay>(event)) return {"payment"};
    if (std::holds_alternative<Mine>(event)) return {"block"};
    return {"send"};
}

/// Refuses a member that would be ignored otherwise, unless it is empty.
void check_members(AnswerReader& reader, const json::object& answer, const NodeEvent& event) {
    const auto allowed = members_of_answer(event);
    for (const auto& member : answer) {
        const std::string_view name = member.key();
        const json::array* list = array_in(member.value());
        if (name == "number" || std::ranges::count(allowed, name) > 0) continue;
        if (member.value().is_null() || (list != nullptr && list->empty())) continue;
        reader.fail(
            "malformed_answer", fmt::format("there is a member `{}`", excerpt(name)),
            fmt::format("This answer has only `number`{}{}{}.", allowed.empty() ? "" : ", `",
                        fmt::join(allowed, "`, `"), allowed.empty() ? "" : "`"));
    }
}

Mistake no_json(std::string_view line, const Error& error) {
    const std::string_view text = line.substr(std::min(line.find_first_not_of(" \t"), line.size()));
    Mistake mistake{
        .name = "not_json",
        .what = "Your node wrote a line that is no JSON object: " + excerpt(line),
        .rule =
            "Standard output is only for answers. Write debugging text to "
            "standard error, which the lab shows as your log: with `plumbing.log` in Python, "
            "`log` in Java, or `log_line` in C++."};
    if (text.starts_with("{'")) {
        mistake.rule =
            "JSON has double quotes. Write answers with a JSON library, such as "
            "Python's json.dumps, and debugging text to standard error, with `plumbing.log`.";
    } else if (text.find_first_not_of("{ \t") == std::string_view::npos) {
        mistake.rule = "An answer is a single line. Write the JSON without indentation.";
    } else if (text.starts_with("{\"")) {
        mistake.rule = fmt::format("An answer is one JSON object, alone on its line ({}).",
                                   excerpt(error.advice));
    }
    return mistake;
}

Result<json::value, Mistake> object_in(std::string_view line, std::uint64_t number) {
    auto answer = json_from_text(line);
    if (!answer) return unexpected{no_json(line, answer.error())};
    if (!answer->is_object()) return unexpected{no_json(line, {})};
    if (double_from_json(member_of(*answer, "number")) == static_cast<double>(number) &&
        !answer->get_object().contains("type"))
        return *std::move(answer);
    return unexpected{Mistake{
        .name = "wrong_number",
        .what = fmt::format("The lab expected the answer to event {}, and read: {}", number,
                            excerpt(line)),
        .rule = "Each event gets exactly one line, which repeats the event's `number` and has no "
                "`type`. Write everything else to standard error."}};
}

}  // namespace

Result<Answer, Mistake> read_answer(std::string_view line, const NodeEvent& event,
                                    std::uint64_t number) {
    const auto object = object_in(line, number);
    if (!object) return unexpected{object.error()};
    AnswerReader reader{type_of(event)};
    check_members(reader, object->get_object(), event);
    const Place all{.value = &*object, .path = {}};
    Answer answer;
    if (std::holds_alternative<Status>(event)) {
        if (all["tip"].is_empty() && all["balances"].is_empty() && all["mempool"].is_empty()) {
            reader.fail("not_written", "there is nothing yet",
                        "From stage 2 on, report `tip`, `balances` and `mempool`. At first the tip "
                        "is the hash of the genesis block.");
        }
        answer.tip = reader.bytes<BlockHash>(all["tip"]);
        answer.balances = reader.balances(all["balances"]);
        answer.mempool = reader.list(all["mempool"], &AnswerReader::bytes<TransactionId>);
    }
    answer.value = member_of(*object, "value");
    const auto has = [&](std::string_view name) {
        return !all[name].is_empty() && std::ranges::count(members_of_answer(event), name) > 0;
    };
    if (has("send")) answer.sends = reader.list(all["send"], &AnswerReader::send);
    if (has("payment")) answer.payment = reader.transaction(all["payment"]);
    if (has("block")) answer.block = reader.block(all["block"]);
    if (reader.mistake()) return unexpected{*reader.mistake()};
    return answer;
}

std::string excerpt(std::string_view text) {
    constexpr std::size_t bytes_max = 140;
    if (text.size() <= bytes_max) return std::string{text};
    return std::string{leading_characters(text, bytes_max)} + "…";
}

}  // namespace bezant::lab
