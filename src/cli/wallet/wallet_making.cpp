// SPDX-License-Identifier: Apache-2.0
// `bezant wallet create` and `restore`. Both write a new wallet file, from a fresh seed phrase or
// from the user's. With --server, they also make it a light wallet of that server's network.
#include <fmt/format.h>

#include <cstdio>
#include <memory>
#include <optional>

#include "cli/client/secret_input.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/wallet/light/joining.hpp"
#include "cli/wallet/light/light_driver.hpp"
#include "cli/wallet/new_wallet.hpp"
#include "cli/wallet/seed_phrase.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/base/check.hpp"
#include "core/crypto/key_derivation.hpp"
#include "core/crypto/mnemonic.hpp"
#include "core/text/shell_word.hpp"
#include "node/wallet/light_store.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

struct MakingFlags {
    std::string path;
    NetworkFlags network;
    std::vector<std::string> servers;
    std::uint32_t account = 0;
    std::size_t words = 12;
    std::optional<std::uint32_t> gap_limit;
    std::string password_file;
    std::string passphrase_file;
    bool is_json = false;
    const CLI::App* app = nullptr;  ///< tells which flags the user has given
};

constexpr std::size_t few_words = 12;
constexpr std::size_t many_words = 24;

Result<SecretBuffer> passphrase_from(const std::string& file) {
    if (file.empty()) return SecretBuffer{};
    auto passphrase = read_secret_file(file);
    if (!passphrase) return passphrase;
    if (!is_mnemonic_passphrase(as_text(*passphrase)) ||
        passphrase->size() > keys::passphrase_bytes_max) {
        return unexpected{
            input_error("the passphrase is longer than 128 characters, or has others "
                        "than printable ASCII",
                        "choose another one")};
    }
    return passphrase;
}

NewWallet wallet_for(const MakingFlags& flags, keys::WalletSecret secret,
                     const WalletNetwork& network) {
    return {std::move(secret), network.address_prefix, flags.account,
            flags.gap_limit.value_or(keys::gap_limit_default)};
}

/// The network of a new wallet and, for a light one, what its servers have told.
struct Home {
    WalletNetwork network;
    std::optional<light::Network> served{};
    std::vector<light::Link> links{};
};

Result<Home> home_of(const MakingFlags& flags) {
    if (flags.servers.empty()) {
        // The default must stay `main`, so this only warns: existing scripts rely on it, and a seed
        // phrase has other keys on another network.
        if (flags.app->count("--network") + flags.app->count("--genesis") == 0)
            print_warning(
                "no network is named, so this wallet is for main. To try Bezant, add "
                "--network local; for a club, add --server 'INVITATION'");
        const auto network = network_of(flags.network);
        if (!network) return unexpected{network.error()};
        return Home{*network};
    }
    auto links = links_of(flags.servers);
    if (!links) return unexpected{links.error()};
    const auto served = network_of_servers(*links, std::nullopt, 0);
    if (!served) return unexpected{served.error()};
    add_stand_in(*links, *served);
    return Home{network_of(served->parameters), *served, *links};
}

/// Creates the wallet's light file, unless one is left from the same seed phrase, and reads the
/// chain. `age` is `used` for a restored wallet, which must search the whole chain, and skips
/// addresses that it may have handed out before (`changes_of_restoring`).
Result<void> join_servers(const MakingFlags& flags, const Home& home, const NewWallet& made,
                          light::KeyAge age) {
    LightFlags light_flags{.wallet = flags.path};
    for (const light::Link& link : home.links) light_flags.servers.push_back(to_text(link));
    const auto driver =
        LightDriver::open(light_flags, LightDriver::Use::look,
                          first_state(*home.served, home.links, made.keyring(), age));
    if (!driver) return unexpected{driver.error()};
    CHECK((*driver)->wallet().unlock(made.seed()), "the keys are those of this seed");
    if (age == light::KeyAge::used) (*driver)->wallet().apply(changes_of_restoring());
    if (auto synced = (*driver)->sync(); !synced) return synced;
    (*driver)->warn();
    if (age == light::KeyAge::fresh) return {};
    return (*driver)->check_synced(fmt::format(
        "so run 'bezant wallet balance --wallet {}' to read the rest", shell_word(flags.path)));
}

Result<void> create(const MakingFlags& flags) {
    if (node::has_light_file(flags.path) && !system::is_taken(flags.path)) {
        return unexpected{
            input_error(node::light_file_of(flags.path).string() + " is left from another wallet",
                        "move it away, or choose another name")};
    }
    const auto home = home_of(flags);
    if (!home) return unexpected{home.error()};
    auto passphrase = passphrase_from(flags.passphrase_file);
    if (!passphrase) return unexpected{passphrase.error()};
    const NewWallet wallet =
        wallet_for(flags, {fresh_entropy(flags.words), std::move(*passphrase)}, home->network);
    std::string remark;
    // The default gap limit searches 400 receiving keys ahead, but only 20 change keys. Any other
    // limit applies to both, so above 20 a restore with the default could miss coins.
    if (flags.gap_limit > keys::gap_limit_of_bip44 && flags.gap_limit != keys::gap_limit_default)
        remark =
            fmt::format("Write down the gap limit, {}, with the seed phrase: restoring needs it.",
                        *flags.gap_limit);
    auto made = flags.is_json ? wallet.write(flags.path, home->network, flags.password_file)
                              : wallet.write_and_show_seed_phrase(flags.path, home->network,
                                                                  flags.password_file, remark);
    if (made && flags.is_json)
        made = print_or_remove(
            as_bytes(json_text(wallet.with_seed_phrase(flags.path, home->network)) + '\n'),
            {&flags.path, 1});
    if (!made) return made;
    if (!home->served) return {};
    return join_servers(flags, *home, wallet, light::KeyAge::fresh);
}

/// Names the wrong word only if it was typed: words from a file must not end up in error logs.
Error bad_words(const MnemonicError& error, bool typed) {
    if (typed || error.reason != MnemonicReason::unknown_word)
        return input_error(error.text, "compare the words with your notes");
    return input_error(fmt::format("word {} is not in the word list of BIP 39", error.word_number),
                       "type the words on a terminal to see the nearest word of the list");
}

Result<void> restore(const MakingFlags& flags) {
    const auto home = home_of(flags);
    if (!home) return unexpected{home.error()};
    const bool typed = system::is_terminal(system::standard_input);
    const auto words = read_seed_phrase();
    if (!words) return unexpected{words.error()};
    auto entropy = mnemonic_entropy(as_text(*words));
    if (!entropy) return unexpected{bad_words(entropy.error(), typed)};
    if (typed) {
        fmt::print(stderr, "That is {} words. If you have more, they restore another wallet.\n",
                   entropy->size() * 3 / 4);
    }
    auto passphrase = passphrase_from(flags.passphrase_file);
    if (!passphrase) return unexpected{passphrase.error()};
    const NewWallet wallet =
        wallet_for(flags, {std::move(*entropy), std::move(*passphrase)}, home->network);
    if (auto made = wallet.write(flags.path, home->network, flags.password_file); !made)
        return made;
    print_result(flags.is_json, wallet.in_json(flags.path, home->network),
                 wallet.summary(flags.path, home->network) + '\n');
    if (home->served) return join_servers(flags, *home, wallet, light::KeyAge::used);
    say("start a node with this wallet before you take an address, or old ones repeat\n");
    return {};
}

void add_making_flags(CLI::App& app, MakingFlags& flags) {
    add_wallet_file(app, flags.path, "Wallet file to write (.bzw); must not exist")->required();
    add_network_flags(app, flags.network);
    add_server_flag(
        app, flags.servers,
        "Make it a light wallet of this server, on the server's network; may be repeated")
        ->excludes("--network", "--genesis");
    app.add_option(
           "--account", flags.account,
           "Number of the account: each has its own keys from the same seed phrase (default: 0)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, child_index_end - 1));
    app.add_option("--gap-limit", flags.gap_limit,
                   "Number of addresses in a row that may stay unpaid; only a large shop needs "
                   "more (default: 400)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(1, keys::gap_limit_max));
    flags.app = &app;
    add_json_flag(app, flags.is_json);
    add_password_file(app, flags.password_file);
    app.add_option("--passphrase-file", flags.passphrase_file,
                   "Read a passphrase from the first line of this file. The seed phrase restores "
                   "the wallet "
                   "only together with it (default: none)")
        ->option_text("FILE");
}

}  // namespace

Command add_wallet_create(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "create", "Create a wallet and print its seed phrase (BIP 39 mnemonic)");
    const auto flags = std::make_shared<MakingFlags>();
    add_making_flags(*app, *flags);
    app->add_option("--words", flags->words,
                    "Number of words in the seed phrase: 12 or 24 (default: 12)")
        ->option_text("NUMBER")
        ->check(allow_one_of({std::to_string(few_words), std::to_string(many_words)}));
    app->footer(
        "Example: bezant wallet create my.bzw --network local\n"
        "Example: bezant wallet create mia.bzw --server http://ada:7434");
    return {app, [flags] { return exit_code_of(create(*flags)); }};
}

Command add_wallet_restore(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("restore", "Restore a wallet from its seed phrase");
    const auto flags = std::make_shared<MakingFlags>();
    add_making_flags(*app, *flags);
    app->footer(
        "Use the same network, account, passphrase and gap limit as when the wallet was created. "
        "For a backup file, use 'bezant wallet recover'.\n"
        "Example: bezant wallet restore my.bzw --network local");
    return {app, [flags] { return exit_code_of(restore(*flags)); }};
}

}  // namespace bezant::cli
