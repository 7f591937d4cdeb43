// SPDX-License-Identifier: Apache-2.0
#include "cli/network/network_file.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <optional>
#include <utility>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/text/toml_reader.hpp"
#include "core/text/toml_value.hpp"
#include "sim/links/network_parameters.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view own_prefix = "tbzt";
constexpr std::size_t first_owners_max = 10'000;
constexpr std::uint32_t future_seconds_min = 15;

std::optional<std::uint64_t> seconds_in(const toml::node& node) {
    namespace chrono = std::chrono;
    const auto given = node.value_exact<toml::date_time>();
    if (!given || !given->offset) return std::nullopt;
    const chrono::sys_days date =
        chrono::year{given->date.year} / given->date.month / given->date.day;
    const auto time = date.time_since_epoch() + chrono::hours{given->time.hour} +
                      chrono::minutes{given->time.minute - given->offset->minutes} +
                      chrono::seconds{given->time.second};
    if (time.count() < 0 || time.count() > UINT32_MAX) return std::nullopt;
    return static_cast<std::uint64_t>(time.count());
}

/// An amount may be a text or a number.
std::string amount_text_in(const toml::node* node) {
    if (node == nullptr) return {};
    if (const auto whole = node->value_exact<std::int64_t>()) return fmt::to_string(*whole);
    if (const auto number = node->value_exact<double>()) return fmt::to_string(*number);
    return node->value_or(std::string{});
}

class NetworkFileReader {
public:
    Result<NetworkFile> read(const toml::table& table) {
        for (const auto& [key, node] : table) {
            if (const auto taken = take(key.str(), node); !taken) return unexpected{taken.error()};
        }
        for (const std::string& key : keys_for_mining()) {
            if (!file_.signers.empty() && table.contains(key))
                return error_at(*table.get(key),
                                fmt::format("a network with signers has no {}", key),
                                "remove the line");
        }
        if (file_.signers.empty() && table.contains("rounds"))
            return error_at(*table.get("rounds"), "only a network with signers has rounds",
                            "remove the line");
        if (auto whole = check_currency(table); !whole) return unexpected{whole.error()};
        for (const char* key :
             {"name", "start", file_.signers.empty() ? "hashes_per_block" : "signers"}) {
            if (table.contains(key)) continue;
            return unexpected{input_error(fmt::format("it lacks the key {}", key),
                                          "'bezant network create' writes a network file")};
        }
        return finish(table);
    }

private:
    Result<void> check_currency(const toml::table& table) {
        if (!file_.currency) return {};
        if (!table.contains("unit"))
            return error_at(*table.get("title"), "only a network with a unit has a title",
                            "remove the line");
        if (const toml::node* const rate = table.get("least_fee_rate"))
            return error_at(*rate, "a network with a unit has no fees", "remove the line");
        if (!table.contains("title")) file_.currency->title = file_.name;
        file_.least_fee_rate = 0;
        return {};
    }

    /// Peers come last, because they need the port.
    Result<NetworkFile> finish(const toml::table& table) {
        const toml::array none;
        const toml::array* const peers = table["peers"].as_array();
        for (const toml::node& node : peers != nullptr ? *peers : none) {
            const auto peer = peer_named(node.value_or(std::string{}), file_.port);
            if (!peer) return error_at(node, peer.error().what, peer.error().advice);
            file_.peers.push_back(*peer);
        }
        const auto rules = parameters_of(file_);
        if (!rules) return unexpected{rules.error()};
        const toml::node* const genesis = table.get("genesis");
        if (genesis == nullptr || fixed_from_hex_reversed<BlockHash>(
                                      genesis->value_or(std::string{})) == rules->genesis_hash)
            return file_;
        return error_at(*genesis,
                        "the rules in this file are no longer those of this genesis block",
                        "get the file again; to begin another network with these rules, "
                        "remove the line");
    }

    Result<void> take(std::string_view key, const toml::node& node) {
        const auto need = [&](bool is_right, std::string_view form) -> Result<void> {
            if (is_right) return {};
            return wrong_value_at(node, key, fmt::format("write {}", form));
        };
        const auto number = std::ranges::find(network_numbers, key, &NetworkNumber::key);
        if (number != network_numbers.end()) {
            return toml_value::whole_number(number->low, number->high)
                .read_into(file_.*number->member, key, node);
        }
        if (key == "owner") return take_owners(node);
        if (key == "signers")
            return need(take_signers(node),
                        "a list of 1 to 16 different public keys, each of 64 hexadecimal digits");
        if (key == "rounds") {
            file_.has_rounds = node.value_exact<bool>().value_or(false);
            return need(node.is_boolean(), "true or false");
        }
        if (key == "peers") return need(node.is_array(), R"(a list such as ["ada.example"])");
        if (key == "name") return toml_value::text().read_into(file_.name, key, node);
        if (key == "title" || key == "unit") {
            Currency& currency = file_.currency ? *file_.currency : file_.currency.emplace();
            return toml_value::text().read_into(key == "unit" ? currency.unit : currency.title, key,
                                                node);
        }
        if (key == "genesis") return need(node.is_string(), "a string in quotes");
        if (key == "start") {
            const auto start = seconds_in(node);
            file_.start = start.value_or(0);
            return need(start.has_value(), "a time such as 2026-01-01T00:00:00Z");
        }
        if (key == "schedule") {
            const auto schedule = schedule_named(node.value_or(std::string{}));
            file_.schedule = schedule.value_or(file_.schedule);
            return need(schedule.has_value(), R"("bounded", "realtime" or "asert")");
        }
        if (key != "subsidy") return unknown(key, node);
        const auto subsidy = amount_from_text(amount_text_in(&node));
        file_.subsidy = subsidy.value_or(Amount{});
        return need(subsidy.has_value(), R"(an amount of BZT such as "2.5")");
    }

    bool take_signers(const toml::node& node) {
        if (!node.is_array()) return false;
        for (const toml::node& each : *node.as_array()) {
            const auto key = fixed_from_hex<PublicKey>(each.value_or(std::string{}));
            if (!key) return false;
            file_.signers.push_back(*key);
        }
        return is_valid_list(file_.signers);
    }

    Result<void> take_owners(const toml::node& node) {
        constexpr std::string_view advice = "write tables [[owner]], each with address and amount";
        const std::vector<std::string> known{"address", "amount"};
        if (!node.is_array()) return wrong_value_at(node, "owner", advice);
        for (const toml::node& each : *node.as_array()) {
            const toml::table* const table = each.as_table();
            if (table == nullptr) return wrong_value_at(node, "owner", advice);
            for (const auto& [key, value] : *table) {
                if (std::ranges::find(known, key.str()) != known.end()) continue;
                return error_at(value, fmt::format("an owner has no key {}", key.str()),
                                suggest_key(key.str(), known,
                                            "keys of the network stand above the first [[owner]]"));
            }
            const auto owner = first_owner((*table)["address"].value_or(std::string{}),
                                           amount_text_in(table->get("amount")));
            if (!owner) return error_at(each, owner.error().what, owner.error().advice);
            file_.owners.push_back(*owner);
        }
        return {};
    }

    static Result<void> unknown(std::string_view key, const toml::node& node) {
        std::vector<std::string> keys{"name",  "start",   "schedule", "subsidy", "genesis", "peers",
                                      "owner", "signers", "rounds",   "title",   "unit"};
        for (const NetworkNumber& number : network_numbers) keys.emplace_back(number.key);
        return error_at(node, fmt::format("a network file has no key {}", key),
                        suggest_key(key, keys,
                                    "'bezant network create' writes one with all keys; a "
                                    "file of a later release needs that release"));
    }

    NetworkFile file_;
};

Result<void> check_money(const NetworkFile& file) {
    if (!file.currency) return {};
    if (file.signers.empty())
        return unexpected{input_error("a network with a unit needs signers", "add --signer FILE")};
    if (file.owners.empty())
        return unexpected{input_error("a network with a unit has no money without a first owner",
                                      "add --owner, such as --owner reserve.bzw=100000")};
    if (!is_valid(*file.currency)) {
        return unexpected{input_error(
            fmt::format("a name has 1 to {} bytes, and a unit 1 to {}, each in one line",
                        title_bytes_max, unit_bytes_max),
            R"(write them as --name "Chess Club" --unit Pawn)")};
    }
    for (const Output& owner : file.owners) {
        if (is_fractional(owner.amount, file.currency)) {
            return unexpected{input_error(
                fmt::format("an owner has {}, but amounts with a unit have two decimals",
                            to_text(owner.amount)),
                "round it")};
        }
    }
    return {};
}

/// Returns a text in quotes, as TOML reads it. It must have no control characters.
std::string toml_text(std::string_view text) {
    std::string quoted = "\"";
    for (const char letter : text)
        quoted.append(letter == '"' || letter == '\\' ? 1 : 0, '\\') += letter;
    return quoted + '"';
}

}  // namespace

std::vector<std::string> keys_for_mining() {
    std::vector<std::string> keys{"schedule", "subsidy"};
    for (const NetworkNumber& number : network_numbers)
        if (number.is_for_mining()) keys.emplace_back(number.key);
    return keys;
}

std::string weakness_of(const NetworkFile& file) {
    if (file.schedule == TargetSchedule::bounded || !file.signers.empty()) return {};
    return fmt::format(
        "this network's difficulty rule {}. A new file of 'bezant network create' has a safer "
        "rule, and --owner carries balances over",
        file.schedule == TargetSchedule::realtime
            ? "trusts the times of blocks: a member who chooses them can confirm payments without "
              "work, undo a day of blocks, or stall the network for good"
            : "needs a miner that never stops: after a pause blocks take almost no work and are "
              "easily undone, and after a fast miner has left none comes for hours");
}

std::optional<TargetSchedule> schedule_named(std::string_view name) {
    if (name == "bounded") return TargetSchedule::bounded;
    if (name == "realtime") return TargetSchedule::realtime;
    if (name == "asert") return TargetSchedule::asert;
    return std::nullopt;
}

Result<Parameters> parameters_of(const NetworkFile& file) {
    if (file.owners.size() > first_owners_max) {
        return unexpected{
            input_error(fmt::format("there are more than {} owners", first_owners_max),
                        "let one of them pay the others")};
    }
    if (auto valid = check_money(file); !valid) return unexpected{valid.error()};
    Parameters rules = built_in_parameters("test").value();
    rules.name = file.name;
    rules.currency = file.currency;
    rules.schedule = file.schedule;
    const CompactTarget first =
        sim::target_of_hashes(file.signers.empty() ? file.hashes_per_block : 1);
    rules.target_limit = sim::target_limit_of(file.schedule, first);
    rules.block_interval_seconds = static_cast<std::uint32_t>(file.block_seconds);
    rules.half_life_seconds =
        static_cast<std::uint32_t>(file.half_life_blocks * file.block_seconds);
    // With ASERT, a miner whose clock is a half life ahead has half of the difficulty.
    rules.future_seconds_max =
        counts_gaps(file.schedule)
            ? realtime_future_seconds(rules.block_interval_seconds)
            : std::clamp(rules.half_life_seconds, future_seconds_min, rules.future_seconds_max);
    rules.initial_subsidy = file.subsidy;
    rules.halving_interval = static_cast<std::uint32_t>(file.halving_blocks);
    rules.coinbase_maturity = static_cast<std::uint32_t>(file.maturity_blocks);
    if (!file.signers.empty()) {
        rules.target_limit = first;
        set_signers(rules, file.signers);
        if (file.has_rounds) set_rounds(rules);
    }
    set_genesis(rules, static_cast<std::uint32_t>(file.start), first, file.owners);
    const auto wrong = invalid_field(rules);
    if (wrong == "name" || built_in_parameters(file.name)) {
        return unexpected{input_error(
            fmt::format("'{}' cannot be the name of a new network", file.name),
            "give --name 1 to 32 of a-z, 0-9, - and _, but not main, test, local or classroom")};
    }
    if (!wrong) return rules;
    return unexpected{
        input_error("all money together would be more than 184,467,440,737 BZT",
                    "lower the subsidy, the blocks between halvings, or what owners get")};
}

Result<Output> first_owner(std::string_view address, std::string_view amount) {
    const auto owner = owner_of_address(address, own_prefix);
    if (!owner) {
        return unexpected{input_error(fmt::format("owner {}: {}", address, owner.error().text),
                                      "write an address that begins with tbzt1")};
    }
    const auto money = amount_from_text(amount);
    if (money && *money > Amount{}) return Output{.amount = *money, .owner = *owner};
    return unexpected{input_error(
        fmt::format("owner {}: '{}' is no amount from 0.00000001 to 184,467,440,737 BZT", address,
                    amount),
        "write BZT with at most eight decimals, such as 2.5")};
}

Result<node::PeerName> peer_named(const std::string& text, std::uint64_t port) {
    for (const std::string& form : {text, fmt::format("{}:{}", text, port)})
        if (auto peer = node::PeerName::from_text(form)) return *std::move(peer);
    return unexpected{
        input_error(fmt::format("the peer '{}' is no name or address", text),
                    fmt::format("write it as ada.example, 192.0.2.1:{} or [2001:db8::1]", port))};
}

std::string date_of(std::uint64_t time) {
    return fmt::format("{:%Y-%m-%dT%H:%M:%S}Z", fmt::gmtime(static_cast<std::time_t>(time)));
}

std::string text_of(const NetworkFile& file, const Parameters& parameters) {
    std::string text = fmt::format(
        "# A network of Bezant. To join it: bezant node --network FILE\n\n"
        "# Port{} and peers may be changed. Any other change makes another network.\n"
        "name = \"{}\"\ngenesis = \"{}\"\n\n# When the schedule of its blocks begins\nstart = {}\n",
        file.currency ? "" : ", minimum fee", file.name,
        to_hex_reversed(parameters.genesis_hash.view()), date_of(file.start));
    if (parameters.is_signed()) {
        text +=
            "# Who signs the first blocks. A program that does not know this key is too old: "
            "upgrade it\nsigners = [\n";
        for (const PublicKey& key : file.signers)
            text += fmt::format("  \"{}\",\n", to_hex(key.view()));
        text += "]\n";
        if (file.has_rounds)
            text +=
                "# They take turns. A program that does not know this key is too old: upgrade "
                "it\nrounds = true\n";
        if (file.currency) {
            text += fmt::format(
                "# The club and its money. A program that does not know these keys is too old: "
                "upgrade it\ntitle = {}\nunit = {}\n",
                toml_text(file.currency->title), toml_text(file.currency->unit));
        }
    } else {
        text += fmt::format("# New money in each of the first blocks, in BZT\nsubsidy = \"{}\"\n",
                            to_text(file.subsidy));
    }
    if (!parameters.is_signed() && file.schedule != TargetSchedule::asert) {
        text += fmt::format(
            "# The difficulty rule. A program that does not know it is too old: upgrade it\n"
            "schedule = \"{}\"\n",
            file.schedule == TargetSchedule::bounded ? "bounded" : "realtime");
    }
    for (const NetworkNumber& number : network_numbers) {
        if (file.currency && number.member == &NetworkFile::least_fee_rate) continue;
        if (!parameters.is_signed() || !number.is_for_mining())
            text += fmt::format("# {}\n{} = {}\n", number.meaning, number.key, file.*number.member);
    }
    std::vector<std::string> peers;
    for (const node::PeerName& peer : file.peers) peers.push_back('"' + peer.text() + '"');
    text += fmt::format("# Nodes to connect to\npeers = [{}]\n", fmt::join(peers, ", "));
    for (const Output& output : file.owners) {
        text += fmt::format("\n[[owner]]\naddress = \"{}\"\namount = \"{}\"\n",
                            address_of(output.owner, own_prefix), to_text(output.amount));
    }
    return text;
}

Result<NetworkFile> network_file_in(std::string_view text, const std::string& source) {
    return read_toml(text, source,
                     [](const toml::table& table) { return NetworkFileReader{}.read(table); });
}

Result<NetworkFile> read_network_file(const std::string& path) {
    const auto text = read_text(system::read_named_file, path, toml_bytes_max);
    if (!text)
        return unexpected{input_error(text.error().what, "name a file of 'bezant network create'")};
    return network_file_in(*text, path);
}

}  // namespace bezant::cli
