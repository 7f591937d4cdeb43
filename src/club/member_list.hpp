// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_books.hpp"
#include "club/member_name.hpp"
#include "club/register_keys.hpp"
#include "wallet/books/statement.hpp"
#include "wallet/books/user_wallet.hpp"

namespace bezant {

/// What only one device knows of a club's members. That is all of it in a club without a register,
/// and in a wallet that is not the treasurer's.
struct DeviceRecords {
    std::map<PublicKeyHash, AddressEntry> payees{};   ///< the names and marks of others' addresses
    std::map<OutPoint, std::string> voucher_names{};  ///< of the vouchers that it has funded
    std::vector<RequestReport> requests{};            ///< newest first
    std::string zone{};  ///< the IANA name of its time zone, if it has one
};

/// Names and marks that a device is to store, in this order. It may stop after any.
using PayeeChanges = std::vector<std::pair<PublicKeyHash, AddressEntry>>;

/// Returns the names of a statement's vouchers.
[[nodiscard]] std::map<OutPoint, std::string> voucher_names_in(const WalletStatement& statement);

/// Somebody whom a wallet knows by name.
struct KnownMember {
    std::optional<MemberId> id{};  ///< nothing if only this device knows her
    std::string name{};            ///< empty if this device cannot read it
    std::string alias{};           ///< a new name that only this device has
    std::vector<std::string> former_names{};
    std::optional<PublicKeyHash> address{};  ///< at which she is paid
    /// The register has that address. Any other is a *proposal*, from a used voucher or a label.
    bool is_confirmed = false;
    bool has_left = false;
    bool is_ambiguous = false;  ///< two addresses have her name, so neither is paid
    std::string obstacle{};     ///< why she has no address, as the rest of a sentence about her

    /// Returns her newest name or, if that is unknown, her id.
    [[nodiscard]] std::string shown() const;
};

/// The people of a wallet: the members of the register, and those of the device's labels.
///
/// The register decides. A label never brings back an address that the register has replaced, so a
/// wallet from an old backup pays no stolen phone. A label proposes an address only for a member
/// who has never had one, or whose address this device has marked as replaced. That happens when a
/// script names her without the password, and when a forced handover has undone her change.
class MemberList {
public:
    /// Only the treasurer's wallet reads the register: no entry redirects what others pay.
    MemberList(const ClubBooks& books, const RegisterKeys& keys, const DeviceRecords& device);

    [[nodiscard]] const std::vector<KnownMember>& all() const { return people_; }
    /// Returns the one person with this name or alias; null if there is none. It fails for a name
    /// that two have, and for one that a member had earlier.
    [[nodiscard]] Result<const KnownMember*> find(std::string_view name) const;
    /// Does the same, and fails for an unknown name.
    [[nodiscard]] Result<const KnownMember*> known(std::string_view name) const;
    /// Does the same, and fails unless she can be paid.
    [[nodiscard]] Result<const KnownMember*> payee(std::string_view name) const;
    /// Returns who has a name or alias, even if another address has it, too; null if nobody does.
    [[nodiscard]] const KnownMember* called(std::string_view name) const;
    /// Returns somebody whose name differs from this one, but has its `outline_of`; null if nobody
    /// does. It reads all members.
    [[nodiscard]] const KnownMember* resembling(std::string_view name) const;
    /// Returns who has a name or had it; null if nobody did.
    [[nodiscard]] const KnownMember* once_called(std::string_view name) const;
    [[nodiscard]] const KnownMember* with_id(const MemberId& id) const;
    /// Returns whose address this is, or was; null if it is nobody's.
    [[nodiscard]] const KnownMember* at(const PublicKeyHash& owner) const;
    /// Returns who is to pay a request of this device; null if it is not for dues.
    [[nodiscard]] const KnownMember* debtor_of(const RequestReport& request) const;
    /// Returns for whom a voucher is; null if that is unknown.
    [[nodiscard]] const KnownMember* holder_of(const OutPoint& voucher) const;

    /// Whether the register has names that the keys do not open.
    [[nodiscard]] bool has_unread_names() const { return has_unread_names_; }
    /// Returns what the device should store, because the books have told it.
    [[nodiscard]] const PayeeChanges& new_entries() const { return new_entries_; }

private:
    std::size_t add(KnownMember person);
    [[nodiscard]] std::optional<std::size_t> index_of(std::string_view name,
                                                      bool may_be_former) const;
    [[nodiscard]] AddressEntry entry_of(const PublicKeyHash& owner) const;
    void set_entry(const PublicKeyHash& owner, const AddressEntry& entry);
    void read_member(const MemberId& id, const Register::Member& member, const RegisterKeys& keys);
    [[nodiscard]] std::map<OutPoint, std::string> names_of_vouchers(
        const ClubBooks& books, const DeviceRecords& device) const;
    void learn_from_vouchers(const ClubBooks& books, const std::map<OutPoint, std::string>& names);
    void read_label(const PublicKeyHash& owner, const std::string& name);

    bool uses_register_ = false;
    bool has_unread_names_ = false;
    std::vector<KnownMember> people_;
    std::multimap<std::string, std::size_t> by_name_;  ///< folded, with former names and aliases
    std::map<MemberId, std::size_t> by_id_;
    std::map<PublicKeyHash, std::size_t> by_address_;
    std::map<OutPoint, std::size_t> by_voucher_;
    std::set<std::size_t> settled_;  ///< members for whom no label may propose an address
    std::map<PublicKeyHash, AddressEntry> payees_;
    PayeeChanges new_entries_;
};

}  // namespace bezant
