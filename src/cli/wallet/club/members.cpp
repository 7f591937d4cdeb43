// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "cli/wallet/club/voucher_server.hpp"
#include "core/books/order_ids.hpp"
#include "core/text/toml_reader.hpp"

namespace bezant::cli {

namespace {

struct NamedVoucher {
    std::string name;
    Address address;
    std::string prefix;
};

/// Returns the confirmed vouchers that have names, by their coins. Those that came back are left
/// out.
std::map<OutPoint, NamedVoucher> named_vouchers(const WalletStatement& statement) {
    std::set<std::string> returned;
    for (const StatementRow& row : statement)
        if (row.is_counted) returned.insert(row.coin);
    std::map<OutPoint, NamedVoucher> vouchers;
    for (const StatementRow& row : statement) {
        if (!row.is_outgoing || !row.output || row.status != PaymentStatus::confirmed ||
            !row.note.starts_with(voucher_note) ||
            returned.contains(coin_text({row.payment, *row.output})))
            continue;
        const std::string prefix{prefix_of_address(row.address)};
        const Address address = address_from_text(row.address, prefix).value_or(Address{});
        if (is_kind(address.topic, TopicKind::voucher))
            vouchers[{row.payment, *row.output}] = {row.note.substr(voucher_note.size()), address,
                                                    prefix};
    }
    return vouchers;
}

}  // namespace

bool is_name(std::string_view text) {
    constexpr std::size_t address_bytes_min = 40;
    const bool is_like_address =
        text.size() >= address_bytes_min && !text.contains(' ') && text.contains('1');
    return !is_like_address && text.find_first_of("#/") == std::string_view::npos;
}

Result<Members> Members::of(WalletBackend& wallet) {
    const auto payees = wallet.payees();
    if (!payees) return unexpected{payees.error()};
    Members members;
    for (const json::value& each : items_of(*payees))
        members.by_name_.emplace(text_in(each, "label"), Member{text_in(each, "address")});
    if (auto learned = members.learn_from_vouchers(wallet); !learned)
        return unexpected{learned.error()};
    return members;
}

Result<void> Members::learn_from_vouchers(WalletBackend& wallet) {
    const auto statement = wallet.statement();
    if (!statement) return unexpected{statement.error()};
    std::map<OutPoint, NamedVoucher> open = named_vouchers(*statement);
    std::erase_if(open, [&](const auto& each) { return by_name_.contains(each.second.name); });
    if (open.empty()) return {};
    const auto invitation = wallet.invitation();
    const auto genesis = invitation ? wallet.genesis() : unexpected{invitation.error()};
    if (!genesis) return unexpected{genesis.error()};
    const VoucherServer server{invitation->server, *genesis, wallet};
    std::vector<PublicKeyHash> owners;
    owners.reserve(open.size());
    for (const auto& [coin, voucher] : open) owners.push_back(voucher.address.owner);
    const auto payments = server.payments_of(owners);
    if (!payments) return unexpected{payments.error()};
    for (const light::ProvenPayment& payment : *payments) {
        for (const Input& input : payment.transaction.inputs) {
            const auto used = open.extract(input.previous);
            if (!used) continue;
            if (auto proved = server.check(payment); !proved) return proved;
            const auto& [name, address, prefix] = used.mapped();
            const auto member = member_at(
                bezant::address_of(payment.transaction.outputs.at(0).owner, prefix), name, wallet);
            if (!member) return unexpected{member.error()};
            by_name_.emplace(name, *member);
        }
    }
    for (const auto& [coin, voucher] : open)
        by_name_.emplace(voucher.name, Member{.obstacle = "has not used the voucher yet"});
    return {};
}

/// Stores the address that a member's voucher went to, unless that is known as another's.
Result<Members::Member> Members::member_at(const std::string& address, const std::string& name,
                                           WalletBackend& wallet) const {
    for (const auto& [other, member] : by_name_)
        if (member.address == address)
            return Member{.obstacle = "has a voucher that went to the wallet of " + other};
    if (auto named = wallet.name_payee(address, name); !named) return unexpected{named.error()};
    return Member{address};
}

Result<void> Members::check(const std::string& name) const {
    if (by_name_.count(name) == 1) return {};
    if (by_name_.contains(name))
        return unexpected{
            input_error(fmt::format("{} members are called {}", by_name_.count(name), name),
                        "give each a name of her own with 'bezant wallet name NAME ADDRESS'")};
    std::vector<std::string> names;
    for (const auto& [known, member] : by_name_) names.push_back(known);
    return unexpected{
        input_error(fmt::format("this wallet knows no member called '{}'", name),
                    suggest_key(name, names,
                                "'bezant wallet members' lists them; give a new one a voucher, or "
                                "add her with 'bezant wallet name NAME ADDRESS'"))};
}

Result<std::string> Members::address_of(const std::string& name) const {
    if (auto known = check(name); !known) return unexpected{known.error()};
    const Member& member = by_name_.find(name)->second;
    if (!member.address.empty()) return member.address;
    return unexpected{
        input_error(fmt::format("{} {}, so her address is unknown", name, member.obstacle),
                    "wait for her, or add it with 'bezant wallet name NAME ADDRESS'")};
}

}  // namespace bezant::cli
