// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/torture/phone.hpp"

namespace bezant::torture {

/// Compares all that light wallets ever call confirmed with a recount of the chain that they
/// follow.
class PhoneAudit {
public:
    explicit PhoneAudit(World& world);

    /// Notes what a wallet says now. If that is new, it is compared as soon as a node gives the
    /// blocks.
    void note(Phone& phone);
    [[nodiscard]] bool is_idle() const { return open_.empty(); }
    /// Compares a wallet that must be complete with the chain on which all agree.
    void check(Phone& phone, const Recount& recount);

private:
    /// What is confirmed for the owner of some keys, in lines of text.
    struct Statement {
        std::set<std::string> places;  ///< each payment with its block
        /// Coins, and the amounts of the history. Only a complete wallet knows them.
        std::optional<std::set<std::string>> money;

        friend bool operator==(const Statement&, const Statement&) = default;
    };
    struct Claim {
        const Phone* phone;
        std::string tip;
        Statement statement;
    };

    [[nodiscard]] static Statement said_by(light::LightWallet& wallet, bool is_complete);
    [[nodiscard]] static Statement counted_for(const Phone& phone, const Chain& chain);
    void compare(const Phone& phone, const Statement& said, const Chain& chain);
    [[noreturn]] void keep_comparing();

    World& world_;
    std::map<std::string, Statement> last_;       ///< by the phone's name
    std::map<std::string, Statement> last_full_;  ///< the same, of complete wallets
    std::deque<Claim> open_;
};

}  // namespace bezant::torture
