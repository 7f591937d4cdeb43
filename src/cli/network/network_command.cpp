// SPDX-License-Identifier: Apache-2.0
// `bezant network`: writes and explains the file of a network.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <memory>

#include <cctype>
#include <map>
#include "cli/common/command.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/network/chosen_network.hpp"
#include "cli/network/club_folder.hpp"
#include "cli/network/network_command.hpp"
#include "cli/network/network_facts.hpp"
#include "cli/network/signers/signer_list.hpp"
#include "cli/wallet/new_wallet.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "core/ledger/mining_work.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/target.hpp"
#include "core/rules/bounded.hpp"
#include "core/text/shell_word.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/files.hpp"
#include "system/os/machine.hpp"
#include "system/private_file.hpp"
#include "system/wall_clock.hpp"
#include "wallet/keys/coin_choice.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view privacy_of_members =
    "Tell the members: each member has one permanent address, so a payee can see a payer's balance "
    "and all her purchases.\n";

struct FoundingFlags {
    std::string path;
    NetworkFile file;
    double hash_rate = 10'000'000;
    std::string schedule = "bounded";
    std::string subsidy = "10";
    std::vector<std::string> owners;
    std::vector<std::string> signers;
    std::vector<std::string> peers;
    std::string password_file;
    std::optional<std::string> unit;
    bool is_json = false;
};

/// The wallets of first owners, by the names of their files.
using NewWallets = std::map<std::string, NewWallet>;

/// Returns the address that --owner names: itself, or the first of a new wallet.
Result<std::string> address_of_owner(const std::string& name, NewWallets& wallets) {
    if (!name.ends_with(".bzw")) return name;
    if (system::is_taken(name) || wallets.contains(name))
        return unexpected{input_error("the wallet " + name + " exists, or is named twice",
                                      "name a new file: a wallet is for one network")};
    if (const auto forbidden = system::forbid_core_files(); !forbidden)
        return unexpected{forbidden.error()};
    const std::string prefix = built_in_parameters("test").value().address_prefix;
    NewWallet& wallet =
        wallets.try_emplace(name, keys::WalletSecret{fresh_entropy(), {}}, prefix).first->second;
    return address_of(wallet.issue(), prefix);
}

/// Writes all files or none, so that no network has money without a wallet. Prints the seed
/// phrases, with --json as a part of the command's result.
Result<void> write_wallets(const FoundingFlags& flags, const NewWallets& wallets,
                           const NetworkFile& file, const Parameters& rules,
                           const std::string& draft) {
    std::vector written{draft};
    json::array described;
    for (const auto& [path, wallet] : wallets) {
        if (flags.password_file.empty()) fmt::print(stderr, "For the wallet {}:\n", path);
        auto done = flags.is_json ? wallet.write(path, network_of(rules), flags.password_file)
                                  : wallet.write_and_show_seed_phrase(path, network_of(rules),
                                                                      flags.password_file);
        if (!done) {
            std::error_code ignored;
            for (const std::string& each : written) std::filesystem::remove(each, ignored);
            done.error().what += ", so no network and no wallet was created";
            return done;
        }
        written.push_back(path);
        if (flags.is_json) described.push_back(wallet.with_seed_phrase(path, network_of(rules)));
    }
    if (!flags.is_json) return {};
    json::object result = network_in_json({.parameters = rules, .file = file});
    result["wallets"] = std::move(described);
    return print_or_remove(as_bytes(json_text(result) + '\n'), written);
}

/// Returns a name for folders that resembles a title, such as chess-club; it may be empty.
std::string slug_of(std::string_view title) {
    std::string slug;
    for (const char letter : title) {
        const auto code = static_cast<unsigned char>(letter);
        if (code < 128 && std::isalnum(code) != 0) {
            slug += static_cast<char>(std::tolower(code));
        } else if (code < 128 && !slug.empty() && slug.back() != '-') {
            slug += '-';
        }
    }
    slug.resize(std::min(slug.size(), network_name_bytes_max));
    if (slug.ends_with('-')) slug.pop_back();
    return slug;
}

/// With a unit, --name is the club's title, which people read, and may be any text.
void set_currency(NetworkFile& file, const std::string& unit) {
    file.currency = {file.name, unit};
    file.name = slug_of(file.name);
    if (file.name.empty() || built_in_parameters(file.name)) file.name = "club";
}

Result<NetworkFile> file_from(const FoundingFlags& flags, NewWallets& wallets) {
    constexpr double hashes_max = 9e18;
    NetworkFile file = flags.file;
    if (file.name.empty()) file.name = std::filesystem::path{flags.path}.stem().string();
    if (flags.unit) set_currency(file, *flags.unit);
    file.start = static_cast<std::uint64_t>(unix_seconds(system::time_of_day()));
    const double hashes = std::round(flags.hash_rate * static_cast<double>(file.block_seconds));
    if (hashes > hashes_max)
        return unexpected{usage_error("a block would take too many hashes", "lower --hash-rate")};
    file.hashes_per_block = static_cast<std::uint64_t>(std::max(hashes, 1.0));
    file.schedule = schedule_named(flags.schedule).value();
    file.subsidy = amount_from_text(flags.subsidy).value();
    for (const std::string& text : flags.owners) {
        const std::size_t sign = text.rfind('=');
        if (sign == text.npos)
            return unexpected{
                usage_error("--owner " + text + " has no amount", "write ADDRESS=AMOUNT")};
        const auto address = address_of_owner(text.substr(0, sign), wallets);
        if (!address) return unexpected{address.error()};
        const auto money =
            file.currency ? typed_amount(text.substr(sign + 1), file.currency) : Amount{};
        if (!money) return unexpected{money.error()};
        const auto owner =
            first_owner(*address, file.currency ? to_text(*money) : text.substr(sign + 1));
        if (!owner) return unexpected{as_kind(ErrorKind::usage, owner.error())};
        file.owners.push_back(*owner);
    }
    for (const std::string& text : flags.peers) {
        const auto peer = peer_named(text, file.port);
        if (!peer) return unexpected{as_kind(ErrorKind::usage, peer.error())};
        file.peers.push_back(*peer);
    }
    const auto signers = signers_named(flags.signers, MissingKey::make);
    if (!signers) return unexpected{signers.error()};
    file.signers = signers->list;
    file.has_rounds = file.signers.size() > 1;
    return file;
}

/// Measures one processor for a few milliseconds. It takes the best try, as the machine may be
/// busy.
double hash_rate_of_processor() {
    constexpr std::uint64_t hashes = 8'192;
    BlockHeader header;
    header.target = compact_from_target(Uint256{1});
    const MiningWork work = mining_work_of(header);
    double best = 0;
    for (int tries = 0; tries < 8; ++tries) {
        const auto began = std::chrono::steady_clock::now();
        (void)search_nonces(work, 0, hashes);
        const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
        best = std::max(best, hashes / std::max(took.count(), 1e-9));
    }
    return best;
}

void warn_of_high_floor(double hash_rate) {
    const double own = hash_rate_of_processor();
    const double processors = std::ceil(hash_rate / own);
    if (2 * processors <= bounded_easing_max) return;
    print_warning(
        fmt::format("this hash rate needs {:.0f} processors like this one. With far fewer, "
                    "blocks are slow or count as cheap: then delete the new files, and create "
                    "the network again with --hash-rate {:.0f} or less",
                    processors, own));
}

/// Writes the network's file and the wallets of its owners, and returns its rules.
Result<Parameters> write_network(const FoundingFlags& flags) {
    if (system::is_taken(flags.path) || built_in_parameters(flags.path) ||
        flags.path.ends_with(".bzt")) {
        return unexpected{
            input_error(flags.path + " exists, or names a built-in network or a ledger",
                        "choose a new name, such as club.toml")};
    }
    NewWallets wallets;
    const auto file = file_from(flags, wallets);
    if (!file) return unexpected{file.error()};
    const auto rules = parameters_of(*file);
    if (!rules) return unexpected{as_kind(ErrorKind::usage, rules.error())};
    // The file gets its name last. A founding that is killed at the prompt for a password must not
    // leave a network whose money nobody has.
    const std::string draft = flags.path + ".part";
    if (auto written = system::write_file(draft, as_bytes(text_of(*file, *rules))); !written)
        return unexpected{written.error()};
    if (auto written = write_wallets(flags, wallets, *file, *rules, draft); !written)
        return unexpected{written.error()};
    std::error_code failure;
    std::filesystem::rename(draft, flags.path, failure);
    if (failure)
        return unexpected{
            environment_error(fmt::format("cannot write {}: {}", flags.path, failure.message()),
                              "give that name to " + draft)};
    return rules;
}

Result<void> show_network(const FoundingFlags& flags) {
    const auto network = network_named(flags.path);
    if (!network) return unexpected{network.error()};
    if (flags.is_json) {
        print_result(true, network_in_json(*network), {});
    } else {
        explain_network(*network);
    }
    return {};
}

Result<void> found_network(const FoundingFlags& flags) {
    const auto rules = write_network(flags);
    if (!rules) return unexpected{rules.error()};
    if (!flags.is_json) {
        if (auto explained = show_network(flags); !explained) return explained;
        say(fmt::format("\nAnybody who has {} can join:\n  bezant node --network {}{}\n",
                        flags.path, shell_word(flags.path),
                        flags.peers.empty() ? " --connect HOST" : ""));
        if (rules->is_signed())
            say("Each signer runs such a node, with --sign and its key file.\n");
    }
    if (rules->currency) say(privacy_of_members);
    if (rules->schedule == TargetSchedule::bounded) warn_of_high_floor(flags.hash_rate);
    return {};
}

void add_founding_flags(CLI::App& app, FoundingFlags& flags) {
    app.add_option("FILE", flags.path, "File to write, such as club.toml")
        ->required()
        ->check(allow_name_of("file"));
    app.add_option("--name", flags.file.name,
                   "Name of the network; with --unit, any text, such as \"Chess Club\" (default: "
                   "that of the file)")
        ->option_text("NAME");
    app.add_option("--unit", flags.unit,
                   "Give a club its own money, with this name, two decimals and no fees. The first "
                   "--owner is its reserve")
        ->option_text("TEXT");
    app.add_option(
           "--hash-rate", flags.hash_rate,
           "Hashes per second that you expect of all miners together; it sets the first "
           "difficulty, its floor and each miner's limit (default: 10000000, about one processor)")
        ->option_text("NUMBER")
        ->check(allow_number(0.001, 1e18));
    app.add_option("--schedule", flags.schedule,
                   "Difficulty adjustment: bounded, or the weaker realtime and asert, which older "
                   "releases support (default: bounded)")
        ->option_text("RULE")
        ->check(allow_one_of({"bounded", "realtime", "asert"}));
    app.add_option("--subsidy", flags.subsidy,
                   "New money in each of the first blocks, in BZT (default: 10)")
        ->option_text("AMOUNT")
        ->check(allow("an amount such as 2.5",
                      [](const std::string& text) { return amount_from_text(text).has_value(); }));
    for (const NetworkNumber& number : network_numbers) {
        if (number.member == &NetworkFile::hashes_per_block) continue;
        std::string flag = fmt::format("--{}", number.key);
        std::ranges::replace(flag, '_', '-');
        std::uint64_t& value = flags.file.*number.member;
        app.add_option(flag, value, fmt::format("{} (default: {})", number.meaning, value))
            ->option_text("NUMBER")
            ->check(allow_whole_number(number.low, number.high));
    }
    app.add_option("--owner", flags.owners,
                   "Give an address money in the genesis block, or create a wallet with it, as in "
                   "ada.bzw=100; may be repeated")
        ->option_text("ADDRESS=AMOUNT")
        ->allow_extra_args(false);
    add_password_file(app, flags.password_file);
    app.add_option("--peer", flags.peers,
                   "Name or address of a seed node, to which all nodes connect; may be repeated")
        ->option_text("HOST")
        ->allow_extra_args(false);
}

}  // namespace

Result<void> found_club(const std::filesystem::path& folder, const Currency& currency,
                        const std::string& money, const std::string& password_file) {
    FoundingFlags flags;
    flags.path = (folder / club_network_name).string();
    flags.file.name = currency.title;
    flags.unit = currency.unit;
    flags.owners = {(folder / club_wallet_name).string() + '=' + money};
    flags.signers = {(folder / club_key_name).string()};
    flags.password_file = password_file;
    if (const auto rules = write_network(flags); !rules) return unexpected{rules.error()};
    say(privacy_of_members);
    return {};
}

Command add_network(CLI::App& program) {
    CLI::App* app =
        program.add_subcommand("network", "Create a network of your own, or explain one");
    app->require_subcommand(1);
    app->footer("Example: bezant network create club.toml --block-seconds 30 --peer ada.example");
    const auto flags = std::make_shared<FoundingFlags>();
    CLI::App* create =
        app->add_subcommand("create", "Write the file of a new network, whose clock starts now");
    add_founding_flags(*create, *flags);
    CLI::Option* const signer =
        add_signer_flag(*create, flags->signers,
                        "Sign blocks instead of mining them. Names a signer (validator) by its key "
                        "file, which is created if missing, or by its public key; may be repeated");
    create->get_option("--unit")->needs(signer)->excludes("--least-fee-rate");
    for (std::string key : keys_for_mining()) {
        std::ranges::replace(key, '_', '-');
        signer->excludes(key == "hashes-per-block" ? "--hash-rate" : "--" + key);
    }
    create->footer(
        "Example: bezant network create club.toml --block-seconds 30 --peer ada.example");
    CLI::App* show = app->add_subcommand("show", "Explain the rules of a network");
    show->add_option("NETWORK", flags->path,
                     "A network file, a ledger file, or main, test, local or classroom")
        ->required()
        ->check(no_such_network);
    for (CLI::App* each : {create, show}) add_json_flag(*each, flags->is_json);
    show->footer("Example: bezant network show test");
    return {
        app, [flags, create] {
            return exit_code_of(create->parsed() ? found_network(*flags) : show_network(*flags));
        }};
}

}  // namespace bezant::cli
