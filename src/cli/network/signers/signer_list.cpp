// SPDX-License-Identifier: Apache-2.0
#include "cli/network/signers/signer_list.hpp"

#include <fmt/format.h>

#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "core/base/hex.hpp"
#include "node/driver/signing_files.hpp"
#include "system/os/machine.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

// A public key that was copied in part must not become the name of a new file.
ValueCheck allow_signer() {
    return allow("a public key of 64 hexadecimal digits, or a file such as ada.key",
                 [](const std::string& name) {
                     return fixed_from_hex<PublicKey>(name) ||
                            name.find_first_of("./") != std::string::npos;
                 });
}

CLI::Option* add_signer_flag(CLI::App& app, std::vector<std::string>& names, const char* help) {
    return app.add_option("--signer", names, help)
        ->option_text("FILE|KEY")
        ->allow_extra_args(false)
        ->check(allow_signer());
}

Result<NamedSigners> signers_named(const std::vector<std::string>& names, MissingKey missing) {
    if (names.size() > signers_max)
        return unexpected{usage_error(fmt::format("a network has at most {} signers", signers_max),
                                      "name fewer")};
    NamedSigners signers;
    for (const std::string& name : names) {
        auto key = fixed_from_hex<PublicKey>(name);
        if (!key) {
            if (const auto forbidden = system::forbid_core_files(); !forbidden)
                return unexpected{forbidden.error()};
            const auto seed = missing == MissingKey::make ? node::load_or_make_signing_key(name)
                                                          : node::load_signing_key(name);
            if (!seed) return unexpected{seed.error()};
            key = signers.at_hand.emplace_back(SigningKey::from_seed(*seed)).public_key();
        }
        if (position_in(signers.list, *key))
            return unexpected{usage_error(fmt::format("the key of {} is named twice", name),
                                          "give each signer its own key")};
        signers.list.push_back(*key);
    }
    return signers;
}

void print_signers(const Signers& signers, Proposers proposers) {
    const std::size_t all = signers.size();
    const bool has_fixed = proposers == Proposers::first && all > 1;
    for (const PublicKey& key : signers)
        print_fact(has_fixed && key == signers.front() ? "proposer" : "signer", to_hex(key.view()));
    print_fact("quorum",
               fmt::format("{} of {}{}{}", quorum_of(all), all,
                           has_fixed ? "; payments also wait while the proposer is absent" : "",
                           proposers == Proposers::in_turn ? ", who take turns" : ""));
    print_fact("tolerates",
               fmt::format("{} absent and {} dishonest", all - quorum_of(all), dishonest_max(all)));
    if (all == 2 || all == 3) {
        print_fact("note", fmt::format("each of {} signers can stop the club. Have four, or keep "
                                       "one, and let the other nodes follow",
                                       all));
    }
}

}  // namespace bezant::cli
