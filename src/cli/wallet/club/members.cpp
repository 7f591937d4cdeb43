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
    PublicKeyHash owner;
    std::string prefix;

    [[nodiscard]] std::string address() const { return address_of(owner, prefix); }
};

/// The label of a voucher's own address once its use has been looked at. No name has a '#'.
constexpr const char* used_voucher_label = "#used voucher";
/// The label of a wallet that has used the vouchers of two members.
constexpr const char* unclear_label = "#has used two vouchers";

/// Returns the confirmed vouchers that have names, by their coins. Those that came back are left
/// out.
std::map<OutPoint, NamedVoucher> named_vouchers(const WalletStatement& statement) {
    std::set<std::string> returned;
    for (const StatementRow& row : statement)
        if (row.is_counted) returned.insert(row.coin);
    std::map<OutPoint, NamedVoucher> vouchers;
    for (const StatementRow& row : statement) {
        if (!row.is_outgoing || !row.output || row.status != PaymentStatus::confirmed ||
            row.ids.empty() || !funds_voucher(row.note, row.ids.front()) ||
            returned.contains(coin_text({row.payment, *row.output})))
            continue;
        const std::string prefix{prefix_of_address(row.address)};
        vouchers[{row.payment, *row.output}] = {
            row.note.substr(voucher_note.size()),
            address_from_text(row.address, prefix).value_or(Address{}).owner, prefix};
    }
    return vouchers;
}

/// The labels of others' addresses, which it also stores in the wallet.
class Labels {
public:
    Labels(WalletBackend& wallet, const json::value& payees) : wallet_(wallet) {
        for (const json::value& each : items_of(payees))
            by_address_[text_in(each, "address")] = text_in(each, "label");
    }

    [[nodiscard]] const std::map<std::string, std::string>& all() const { return by_address_; }

    [[nodiscard]] std::string of(const std::string& address) const {
        const auto found = by_address_.find(address);
        return found == by_address_.end() ? "" : found->second;
    }

    /// Notes that a voucher has gone to a wallet. That wallet gets the voucher's name, unless the
    /// treasurer has given that name or that wallet another meaning. If it has the name of another
    /// voucher, nobody knows whose it is, and it loses that name. The voucher is marked last, so an
    /// interrupted call can be repeated. A marked voucher never gives its name again.
    [[nodiscard]] Result<void> learn(const NamedVoucher& voucher, const PublicKeyHash& user,
                                     const std::set<std::string>& names_of_vouchers) {
        const std::string address = address_of(user, voucher.prefix);
        const std::string known = of(address);
        const bool is_given = std::ranges::any_of(
            by_address_, [&](const auto& each) { return each.second == voucher.name; });
        Result<void> done;
        if (known.empty() && !is_given) done = set(address, voucher.name);
        if (known != voucher.name && names_of_vouchers.contains(known))
            done = set(address, unclear_label);
        return done ? set(voucher.address(), used_voucher_label) : done;
    }

private:
    [[nodiscard]] Result<void> set(const std::string& address, const std::string& label) {
        by_address_[address] = label;
        return wallet_.name_payee(address, label);
    }

    WalletBackend& wallet_;
    std::map<std::string, std::string> by_address_;
};

/// Asks the wallet's server who has used the vouchers that are not marked yet.
Result<void> learn_from(std::map<OutPoint, NamedVoucher> open, Labels& labels,
                        WalletBackend& wallet) {
    std::set<std::string> names;
    for (const auto& [coin, voucher] : open) names.insert(voucher.name);
    std::erase_if(open, [&](const auto& each) {
        return labels.of(each.second.address()) == used_voucher_label;
    });
    if (open.empty()) return {};
    const auto invitation = wallet.invitation();
    const auto genesis = invitation ? wallet.genesis() : unexpected{invitation.error()};
    if (!genesis) return unexpected{genesis.error()};
    const VoucherServer server{invitation->server, *genesis, wallet};
    std::vector<PublicKeyHash> owners;
    owners.reserve(open.size());
    for (const auto& [coin, voucher] : open) owners.push_back(voucher.owner);
    const auto payments = server.payments_of(owners);
    if (!payments) return unexpected{payments.error()};
    for (const light::ProvenPayment& payment : *payments) {
        for (const Input& input : payment.transaction.inputs) {
            const auto used = open.extract(input.previous);
            if (!used) continue;
            auto done = server.check(payment);
            if (done)
                done = labels.learn(used.mapped(), payment.transaction.outputs.at(0).owner, names);
            if (!done) return done;
        }
    }
    return {};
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
    const auto statement = wallet.statement();
    if (!statement) return unexpected{statement.error()};
    const std::map<OutPoint, NamedVoucher> vouchers = named_vouchers(*statement);
    Labels labels{wallet, *payees};
    if (auto learned = learn_from(vouchers, labels, wallet); !learned)
        return unexpected{learned.error()};
    Members members;
    for (const auto& [address, label] : labels.all())
        if (label != used_voucher_label && label != unclear_label)
            members.by_name_.emplace(label, Member{address});
    for (const auto& [coin, voucher] : vouchers) {
        if (members.by_name_.contains(voucher.name)) continue;
        const bool is_used = labels.of(voucher.address()) == used_voucher_label;
        members.by_name_.emplace(
            voucher.name,
            Member{.obstacle =
                       is_used
                           ? "has a voucher that went to a wallet with two vouchers or another name"
                           : "has not used the voucher yet"});
    }
    return members;
}

Result<void> Members::check(const std::string& name) const {
    if (by_name_.count(name) == 1) return {};
    if (by_name_.contains(name))
        return unexpected{
            input_error(fmt::format("{} members are called {}", by_name_.count(name), name),
                        "give each a name of her own with 'bezant wallet name NAME ADDRESS'")};
    std::vector<std::string> names;
    for (const auto& [known, member] : by_name_) names.push_back(known);
    return unexpected{input_error(
        fmt::format("this wallet knows no member called '{}'", name),
        suggest_key(
            name, names,
            "'bezant wallet members' lists them; add her with "
            "'bezant wallet name NAME ADDRESS', give a new member a voucher, or leave her out"))};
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
