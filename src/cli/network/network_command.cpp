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
#include "cli/network/signers/signer_list.hpp"
#include "cli/wallet/new_wallet.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "core/base/hex.hpp"
#include "core/keys/coin_choice.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "core/ledger/mining_work.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/target.hpp"
#include "core/rules/bounded.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/files.hpp"
#include "system/os/machine.hpp"
#include "system/private_file.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view privacy_of_members =
    "Tell the members: each has one lasting address, so a payee can see a payer's\n"
    "balance and all her purchases.\n";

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
};

/// The wallets of first owners, by the names of their files.
using NewWallets = std::map<std::string, NewWallet>;

void explain_blocks(const Parameters& rules) {
    if (rules.is_signed()) {
        print_fact("blocks", "one whenever payments wait; final once it is signed");
        return print_signers(rules.signers, proposers_of(rules.begins_with_rounds()));
    }
    const double hashes =
        work_of_target(target_from_compact(rules.first_target()).value()).to_double();
    const std::uint32_t interval = rules.block_interval_seconds;
    const std::uint32_t half_life = rules.half_life_seconds / interval;
    print_fact("blocks",
               fmt::format("one in {} s; the first takes {:.0f} hashes, which is {:.10g} a second",
                           interval, hashes, std::round(hashes) / interval));
    print_fact("clocks", fmt::format("may differ by {} s", rules.future_seconds_max));
    if (rules.schedule == TargetSchedule::fixed) return print_fact("difficulty", "never changes");
    if (rules.schedule == TargetSchedule::retarget)
        return print_fact("difficulty", fmt::format("changes every {} blocks", half_life));
    print_fact("difficulty", fmt::format("doubles when the chain is {} blocks ahead of its "
                                         "schedule, and halves when it is behind",
                                         half_life));
    if (rules.schedule == TargetSchedule::bounded) {
        print_fact("floor", fmt::format("no block takes less than 1/{} of the first one's work",
                                        bounded_easing_max));
        print_fact("pauses", fmt::format("count as {} s at most", counted_gap_max(rules)));
        return print_fact("schedule", "bounded, from " + date_of(rules.genesis.header.time));
    }
    if (rules.schedule == TargetSchedule::realtime) {
        print_fact("pauses", fmt::format("are forgotten; after {} s without a block, the next one "
                                         "gets twice as easy every {} s",
                                         overdue_gap(rules), interval));
        return print_fact("schedule", "realtime, from " + date_of(rules.genesis.header.time));
    }
    const std::int64_t age = unix_seconds(system::time_of_day()) - rules.genesis.header.time;
    print_fact("schedule",
               fmt::format("from {}; by now it has {} blocks", date_of(rules.genesis.header.time),
                           std::max<std::int64_t>(age, 0) / interval));
}

void explain_money(const Parameters& rules) {
    constexpr std::size_t shown_max = 20;
    if (!rules.currency) {
        print_fact("subsidy",
                   rules.is_signed()
                       ? "none; the signer who proposes a block gets its fees"
                       : fmt::format(
                             "{} BZT a block, halved every {} blocks; can be spent after {} blocks",
                             to_text(rules.initial_subsidy), rules.halving_interval,
                             rules.coinbase_maturity));
    }
    print_fact("all money", money_text(maximum_supply(rules), rules.currency));
    const std::vector<Output>& owners = rules.genesis.transactions.front().outputs;
    for (std::size_t i = 0; i < std::min(owners.size(), shown_max); ++i) {
        print_fact(rules.currency && i == 0 ? "reserve" : "first owner",
                   fmt::format("{} has {}", address_of(owners[i].owner, rules.address_prefix),
                               money_text(owners[i].amount, rules.currency)));
    }
    if (owners.size() > shown_max)
        print_fact("", fmt::format("and {} more", owners.size() - shown_max));
}

Result<void> explain_network(const std::string& name) {
    const auto network = network_named(name);
    if (!network) return unexpected{network.error()};
    const std::optional<Currency>& currency = network->parameters.currency;
    print_fact("network", network->parameters.name);
    if (currency) print_fact("club", currency->title);
    if (currency) print_fact("unit", currency->unit + ", with two decimals and no fees");
    print_fact("genesis", to_hex_reversed(network->parameters.genesis_hash.view()));
    explain_blocks(network->parameters);
    if (network->file && !weakness_of(*network->file).empty())
        fmt::print("{}", report::wrapped({}, "  weakness      ", weakness_of(*network->file)));
    explain_money(network->parameters);
    const std::uint64_t rate = network->file ? network->file->least_fee_rate : 0;
    if (!currency) {
        print_fact("minimum fee",
                   rate == 0 ? "none"
                             : fmt::format("{} BZT a byte; no output below {} BZT",
                                           to_text(Amount{rate}), to_text(keys::dust_limit(rate))));
    }
    print_fact(
        "ports",
        fmt::format("{} for peers, {} for calls{}", network->peer_port(), network->call_port(),
                    network->parameters.is_signed()
                        ? ""
                        : fmt::format(", {} for mining programs", network->mining_port())));
    print_fact("folder", "~/.bezant/" + network->data_folder().filename().string());
    if (!network->file || network->file->peers.empty())
        print_fact("first peer", "none; a node names one with --connect");
    for (std::size_t i = 0; network->file && i < network->file->peers.size(); ++i)
        print_fact("first peer", network->file->peers[i].text());
    return {};
}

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

/// Writes all files or none, so that no network has money without a wallet.
Result<void> write_wallets(const FoundingFlags& flags, const NewWallets& wallets,
                           const Parameters& rules, const std::string& draft) {
    std::vector written{draft};
    for (const auto& [path, wallet] : wallets) {
        if (flags.password_file.empty()) fmt::print(stderr, "For the wallet {}:\n", path);
        if (auto done = wallet.write_and_show_words(path, network_of(rules), flags.password_file);
            !done) {
            std::error_code ignored;
            for (const std::string& each : written) std::filesystem::remove(each, ignored);
            done.error().what += ", so no network and no wallet was created";
            return done;
        }
        written.push_back(path);
    }
    return {};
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
        const auto owner = first_owner(*address, text.substr(sign + 1));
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
    (void)std::fflush(stdout);
    fmt::print(
        stderr, "{}",
        report::wrapped(
            {}, "bezant: warning: ",
            fmt::format("this hash rate needs {:.0f} processors like this one. With far fewer, "
                        "blocks are slow or count as cheap: then delete the new files, and create "
                        "the network again with --hash-rate {:.0f} or less",
                        processors, own)));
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
    if (auto written = write_wallets(flags, wallets, *rules, draft); !written)
        return unexpected{written.error()};
    std::error_code failure;
    std::filesystem::rename(draft, flags.path, failure);
    if (failure)
        return unexpected{
            environment_error(fmt::format("cannot write {}: {}", flags.path, failure.message()),
                              "give that name to " + draft)};
    return rules;
}

Result<void> found_network(const FoundingFlags& flags) {
    const auto rules = write_network(flags);
    if (!rules) return unexpected{rules.error()};
    if (auto explained = explain_network(flags.path); !explained) return explained;
    fmt::print("\nWhoever has {0} can join: bezant node --network {0}{1}\n", flags.path,
               flags.peers.empty() ? " --connect HOST" : "");
    if (rules->is_signed())
        fmt::print("Each signer runs such a node, with --sign and the file of her key.\n");
    if (rules->currency) fmt::print("{}", privacy_of_members);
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
                   "Difficulty rule: bounded, or the weaker realtime and asert, which older "
                   "programs know (default: bounded)")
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
                   "Name or address of a node to which all connect; may be repeated")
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
    fmt::print("{}", privacy_of_members);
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
    CLI::Option* const signer = add_signer_flag(
        *create, flags->signers,
        "Blocks are signed, and not mined: by the key in this file, which is made if it is "
        "missing, or by this public key; may be repeated");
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
    show->footer("Example: bezant network show test");
    return {app, [flags, create] {
                return exit_code_of(create->parsed() ? found_network(*flags)
                                                     : explain_network(flags->path));
            }};
}

}  // namespace bezant::cli
