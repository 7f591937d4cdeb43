// SPDX-License-Identifier: Apache-2.0
#include "club/member_list.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "club/dues.hpp"
#include "core/base/hex.hpp"
#include "core/text/toml_reader.hpp"

namespace bezant {

namespace {

/// So many vouchers of 0.3.0 are looked for under each name.
constexpr std::uint32_t released_vouchers_max = 8;

}  // namespace

std::map<OutPoint, std::string> voucher_names_in(const WalletStatement& statement) {
    std::map<OutPoint, std::string> names;
    for (const StatementRow& row : statement)
        if (row.output && !row.voucher_name.empty())
            names[{row.payment, *row.output}] = row.voucher_name;
    return names;
}

std::string KnownMember::shown() const {
    if (!alias.empty()) return alias;
    return name.empty() ? "member " + to_hex(id.value_or(MemberId{}).view()) : name;
}

MemberList::MemberList(const ClubBooks& books, const RegisterKeys& keys,
                       const DeviceRecords& device)
    : uses_register_(books.book.treasurer() == books.club.own), payees_(device.payees) {
    const Register& book = books.book;
    if (uses_register_)
        for (const auto& [id, member] : book.members) read_member(id, member, keys);
    const std::map<OutPoint, std::string> vouchers = names_of_vouchers(books, device);
    learn_from_vouchers(books, vouchers);
    for (const auto& [owner, entry] : payees_)
        if (!entry.name.empty() && (!uses_register_ || book.is_free(owner)))
            read_label(owner, entry.name);
    for (const ClubBooks::Funding& voucher : books.vouchers) {
        const auto name = vouchers.find(voucher.coin);
        if (name == vouchers.end()) continue;
        const auto of_id = by_id_.find(member_in(voucher.id).value_or(MemberId{}));
        const auto known = of_id != by_id_.end() ? of_id->second : index_of(name->second, true);
        const std::size_t at = by_voucher_[voucher.coin] =
            known ? *known : add({.name = name->second});
        if (people_[at].obstacle.empty()) {
            people_[at].obstacle =
                voucher.user
                    ? "has a voucher that went to a wallet with two vouchers or another name"
                    : "has not used the voucher yet";
        }
    }
    for (const RequestReport& request : device.requests) {
        if (!request.member.empty() && request.state != RequestState::withdrawn &&
            request.received < request.request.amount &&
            !(uses_register_ && book.charges.contains(request.topic)) &&
            debtor_of(request) == nullptr)
            add({.name = request.member});
    }
    for (KnownMember& person : people_)
        if (person.address || person.obstacle.empty())
            person.obstacle = person.address ? "" : "has no known address";
}

std::size_t MemberList::add(KnownMember person) {
    std::set<std::string> keys{folded(person.name), folded(person.alias)};
    for (const std::string& name : person.former_names) keys.insert(folded(name));
    for (const std::string& key : keys)
        if (!key.empty()) by_name_.emplace(key, people_.size());
    people_.push_back(std::move(person));
    return people_.size() - 1;
}

// Released wallets may have "mia" beside "Mia", so the exact text comes first.
std::optional<std::size_t> MemberList::index_of(std::string_view name, bool may_be_former) const {
    const std::string key = folded(name);
    std::optional<std::size_t> best;
    int best_rank = may_be_former ? 0 : 1;
    for (auto [each, end] = by_name_.equal_range(key); each != end; ++each) {
        const KnownMember& person = people_[each->second];
        int rank = folded(person.alias) == key ? 2 : 1;
        if (folded(person.name) == key) rank = person.name == name ? 4 : 3;
        if (std::exchange(best_rank, std::max(best_rank, rank)) < rank) best = each->second;
    }
    return best;
}

AddressEntry MemberList::entry_of(const PublicKeyHash& owner) const {
    const auto found = payees_.find(owner);
    return found == payees_.end() ? AddressEntry{} : found->second;
}

void MemberList::set_entry(const PublicKeyHash& owner, const AddressEntry& entry) {
    if (std::exchange(payees_[owner], entry) != entry) new_entries_.emplace_back(owner, entry);
}

/// The labels repeat the register, so that histories and statements show names. A name on a former
/// address means that the register has changed since this device last looked.
void MemberList::read_member(const MemberId& id, const Register::Member& member,
                             const RegisterKeys& keys) {
    KnownMember person{.id = id, .has_left = member.has_left};
    for (const Bytes& sealed : member.sealed_names) {
        if (!person.name.empty()) person.former_names.push_back(person.name);
        person.name = keys.open(id, sealed).value_or("");
    }
    has_unread_names_ = has_unread_names_ || person.name.empty();
    bool has_changed = false;
    for (const PublicKeyHash& owner : member.addresses) {
        by_address_[owner] = people_.size();
        const std::string label = entry_of(owner).name;
        if (person.name.empty()) person.name = label;
        has_changed = has_changed || (!label.empty() && owner != member.address);
    }
    const AddressEntry present = member.address ? entry_of(*member.address) : AddressEntry{};
    if (present.mark == AddressMark::replaced && !has_changed) {
        person.obstacle = "has an address that this device knows as replaced";
    } else if (!member.addresses.empty()) {
        settled_.insert(people_.size());
        person.address = member.address;
        person.is_confirmed = member.address.has_value();
        person.obstacle = "has lost her wallet";
    }
    if (person.address && present.name != person.name &&
        std::ranges::count(person.former_names, present.name) == 0)
        person.alias = present.name;
    if (person.address && person.alias.empty() && !person.name.empty())
        set_entry(*person.address, {person.name});
    for (const PublicKeyHash& owner : member.addresses)
        if (owner != member.address) set_entry(owner, {.mark = AddressMark::replaced});
    by_id_[id] = add(std::move(person));
}

/// Vouchers that came back are left out.
std::map<OutPoint, std::string> MemberList::names_of_vouchers(const ClubBooks& books,
                                                              const DeviceRecords& device) const {
    std::map<OrderId, std::size_t> released;
    if (std::ranges::any_of(books.vouchers, [](const auto& each) { return !member_in(each.id); })) {
        for (std::size_t at = 0; at < people_.size(); ++at) {
            std::vector<std::string> names = people_[at].former_names;
            names.push_back(people_[at].name);
            for (const std::string& name : names)
                for (const std::string& spelling : {name, decomposed(name)})
                    for (std::uint32_t number = 0; number < released_vouchers_max; ++number)
                        released.emplace(released_id_of_voucher(spelling, number), at);
        }
    }
    std::map<OutPoint, std::string> names;
    for (const ClubBooks::Funding& voucher : books.vouchers) {
        if (voucher.is_back || (voucher.issuer != books.club.own && !uses_register_)) continue;
        if (const KnownMember* const member = with_id(member_in(voucher.id).value_or(MemberId{}))) {
            names[voucher.coin] = member->name;
        } else if (const auto old = released.find(voucher.id); old != released.end()) {
            names[voucher.coin] = people_[old->second].name;
        } else if (const auto noted = device.voucher_names.find(voucher.coin);
                   noted != device.voucher_names.end()) {
            names[voucher.coin] = noted->second;
        }
    }
    return names;
}

/// A wallet that has used a voucher gets its name, unless the treasurer has given that name or that
/// wallet another meaning. If it has the name of another voucher, nobody knows whose it is, and it
/// loses that name. The voucher is marked last, and never gives its name again. It gives none to a
/// member who has had a confirmed address.
void MemberList::learn_from_vouchers(const ClubBooks& books,
                                     const std::map<OutPoint, std::string>& names) {
    std::set<std::string> of_vouchers;
    for (const auto& [coin, name] : names) of_vouchers.insert(folded(name));
    std::set<std::string> given;
    for (const auto& [owner, entry] : payees_) given.insert(folded(entry.name));
    for (const ClubBooks::Funding& voucher : books.vouchers) {
        const auto name = names.find(voucher.coin);
        if (!voucher.user || name == names.end() || name->second.empty()) continue;
        const std::string key = folded(name->second);
        const AddressEntry user = entry_of(*voucher.user);
        const std::string known = folded(user.name);
        const bool is_free = !uses_register_ || books.book.is_free(*voucher.user);
        const auto member = index_of(name->second, true);
        if (member && people_[*member].id &&
            !books.book.members.at(*people_[*member].id).addresses.empty()) {
            // A backup may have the name there that the voucher proposed before she got her
            // address.
            if (is_free && index_of(known, true) == member) set_entry(*voucher.user, {});
            continue;
        }
        if (entry_of(voucher.output.owner).mark == AddressMark::used_voucher) continue;
        if (is_free && known.empty() && user.mark == AddressMark::none && given.insert(key).second)
            set_entry(*voucher.user, {name->second});
        if (is_free && user.mark == AddressMark::none && known != key &&
            of_vouchers.contains(known))
            set_entry(*voucher.user, {.mark = AddressMark::two_vouchers});
        set_entry(voucher.output.owner, {.mark = AddressMark::used_voucher});
    }
}

/// Reads the label of an address that the register does not know.
void MemberList::read_label(const PublicKeyHash& owner, const std::string& name) {
    auto at = index_of(name, true);
    if (at && !people_[*at].id && people_[*at].name != name) at.reset();
    if (at && settled_.contains(*at) && at != index_of(name, false)) at.reset();
    if (!at) at = add({.name = name});
    KnownMember& person = people_[*at];
    person.is_ambiguous = person.address || settled_.contains(*at);
    if (person.is_ambiguous) return;
    person.address = owner;
    by_address_[owner] = *at;
}

Result<const KnownMember*> MemberList::find(std::string_view name) const {
    const auto at = index_of(name, false);
    if (const KnownMember* const renamed = at ? nullptr : once_called(name))
        return unexpected{
            input_error(fmt::format("{} is now called {}", quoted_name(name), renamed->name),
                        "write the new name")};
    if (!at) return nullptr;
    const KnownMember& person = people_[*at];
    std::size_t count = person.is_ambiguous ? 1 : 0;
    for (auto [each, end] = by_name_.equal_range(folded(name)); each != end; ++each) {
        const std::string& other = people_[each->second].name;
        if (each->second == *at ||
            (person.name == name ? other == name : folded(other) == folded(name)))
            ++count;
    }
    if (count == 1) return &person;
    return unexpected{
        input_error(fmt::format("{} members are called {}", count, person.name),
                    "give each a name of her own with 'bezant wallet name NAME ADDRESS'")};
}

Result<const KnownMember*> MemberList::known(std::string_view name) const {
    auto found = find(name);
    // Without the names, a label may be a stale one of any member.
    if (has_unread_names_ && found && (*found == nullptr || !(*found)->id))
        return unexpected{usage_error("this device cannot read the register's names yet",
                                      "run 'bezant wallet members' once with the password")};
    if (!found || *found != nullptr) return found;
    if (const KnownMember* const other = resembling(name))
        return unexpected{input_error("this wallet knows no member called " + quoted_name(name),
                                      fmt::format("did you mean {}?", quoted_name(other->name)))};
    std::vector<std::string> names;
    names.reserve(people_.size());
    for (const KnownMember& person : people_) names.push_back(person.shown());
    return unexpected{input_error(
        "this wallet knows no member called " + quoted_name(name),
        suggest_key(name, names,
                    "'bezant wallet members' lists them; add her with 'bezant wallet name NAME "
                    "ADDRESS', give a new member a voucher, or leave her out"))};
}

Result<const KnownMember*> MemberList::payee(std::string_view name) const {
    auto found = known(name);
    if (!found || (*found)->address) return found;
    return unexpected{input_error(
        fmt::format("{} {}, so her address is unknown", (*found)->shown(), (*found)->obstacle),
        "wait for her, or add it with 'bezant wallet name NAME ADDRESS'")};
}

const KnownMember* MemberList::called(std::string_view name) const {
    const auto found = index_of(name, false);
    return found ? &people_[*found] : nullptr;
}

const KnownMember* MemberList::resembling(std::string_view name) const {
    const std::string outline = outline_of(name);
    const KnownMember* const same = called(name);
    const auto found = std::ranges::find_if(people_, [&](const KnownMember& each) {
        return &each != same && outline_of(each.name) == outline;
    });
    return found == people_.end() ? nullptr : &*found;
}

const KnownMember* MemberList::once_called(std::string_view name) const {
    const auto found = index_of(name, true);
    return found ? &people_[*found] : nullptr;
}

const KnownMember* MemberList::with_id(const MemberId& id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? nullptr : &people_[found->second];
}

const KnownMember* MemberList::at(const PublicKeyHash& owner) const {
    const auto found = by_address_.find(owner);
    return found == by_address_.end() ? nullptr : &people_[found->second];
}

// A forced handover may have undone the name under which she was asked.
const KnownMember* MemberList::debtor_of(const RequestReport& request) const {
    if (request.member.empty()) return nullptr;
    const KnownMember* const named = once_called(request.member);
    if (named != nullptr && named->id) return named;
    for (const auto& [id, at] : by_id_)
        if (request.topic ==
            topic_of(TopicKind::request, key_of_dues(id, title_of_dues(request), request.run)))
            return &people_[at];
    return named;
}

const KnownMember* MemberList::holder_of(const OutPoint& voucher) const {
    const auto found = by_voucher_.find(voucher);
    return found == by_voucher_.end() ? nullptr : &people_[found->second];
}

}  // namespace bezant
