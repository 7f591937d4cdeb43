// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/preparation.hpp"

#include "core/base/check.hpp"
#include "core/ledger/ledger_file.hpp"
#include "node/driver/signing_files.hpp"
#include "node/key_file.hpp"
#include "sim/links/network_parameters.hpp"
#include "system/entropy.hpp"
#include "system/private_file.hpp"
#include "wallet/keys/wallet_file.hpp"

namespace bezant::fleet {

namespace {

constexpr std::size_t entropy_bytes = 16;

/// The password is public, so the file need not resist guessing.
SealLock quick_lock() {
    return {.cost = seal_cost_min,
            .salt = system::random_bytes<SealSalt>(),
            .nonce = system::random_bytes<SealNonce>()};
}

struct NewWallet {
    keys::WalletSecret secret;
    keys::Keyring keyring;
};

NewWallet new_wallet(std::string_view address_prefix) {
    SecretBuffer entropy(entropy_bytes);
    system::fill_with_entropy(entropy);
    keys::WalletSecret secret{std::move(entropy), {}};
    keys::Keyring keyring{{.coin_type = keys::coin_type_of(address_prefix), .account = 0}};
    CHECK(keyring.unlock(secret.seed()), "a keyring without keys takes any seed");
    return {std::move(secret), std::move(keyring)};
}

PublicKeyHash first_owner(const keys::Keyring& keyring) {
    return public_key_hash(keyring.public_key({.branch = keys::KeyBranch::receiving, .index = 0}));
}

Result<Member> make_member(const std::filesystem::path& folder, const keys::Keyring& keyring,
                           bool is_signer) {
    if (auto made = system::make_private_folder(folder); !made) return unexpected{made.error()};
    const std::filesystem::path key = folder / (is_signer ? "signer.key" : "miner.key");
    const auto miner =
        is_signer ? node::load_or_make_signing_key(key) : node::load_or_make_key(key);
    if (!miner) return unexpected{miner.error()};
    return Member{.folder = folder,
                  .wallet = folder / "wallet.bzw",
                  .miner = SigningKey::from_seed(*miner).public_key(),
                  .owner = first_owner(keyring),
                  .signing_key = is_signer ? key : std::filesystem::path{}};
}

Result<void> write(const std::filesystem::path& path, const Bytes& bytes) {
    if (auto written = system::write_private_file(path, bytes, system::Existing::keep); !written)
        return unexpected{written.error()};
    return {};
}

Result<void> write_wallet(const std::filesystem::path& path, const NewWallet& wallet,
                          const BlockHash& genesis) {
    const auto file = keys::make_wallet_file(genesis, wallet.keyring, wallet.secret,
                                             wallet_password, quick_lock());
    if (!file) return unexpected{environment_error(std::string{keys::to_text(file.error())})};
    return write(path, encoded(*file));
}

/// Writes a ledger file with only the genesis block.
Result<void> write_network(const std::filesystem::path& path, const Parameters& parameters) {
    Bytes bytes;
    LedgerWriter writer{
        parameters, 0, [&](ByteView part) { bytes.insert(bytes.end(), part.begin(), part.end()); }};
    writer.finish();
    return write(path, bytes);
}

}  // namespace

Result<Preparation> prepare(const sim::Scenario& scenario, std::span<const std::string> names,
                            const std::filesystem::path& folder, std::span<const Output> others) {
    const std::string prefix = built_in_parameters(scenario.network.rules)->address_prefix;
    Preparation preparation;
    std::vector<NewWallet> wallets;
    std::vector<PublicKeyHash> owners;
    Signers signers;
    for (const std::string& name : names) {
        wallets.push_back(new_wallet(prefix));
        const bool is_signer = signers.size() < scenario.network.signers;
        auto member = make_member(folder / name, wallets.back().keyring, is_signer);
        if (!member) return unexpected{member.error()};
        if (is_signer) signers.push_back(member->miner);
        owners.push_back(member->owner);
        preparation.members.push_back(*std::move(member));
    }
    preparation.parameters =
        signers.empty() ? sim::parameters_of(scenario, owners, others)
                        : sim::signed_parameters(scenario.network, signers, owners, others);
    preparation.network = folder / "network.bzt";
    if (auto written = write_network(preparation.network, preparation.parameters); !written)
        return unexpected{written.error()};
    for (std::size_t i = 0; i < wallets.size(); ++i) {
        if (auto written = write_wallet(preparation.members[i].wallet, wallets[i],
                                        preparation.parameters.genesis_hash);
            !written)
            return unexpected{written.error()};
    }
    return preparation;
}

}  // namespace bezant::fleet
