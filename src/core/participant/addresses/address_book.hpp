// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/random.hpp"
#include "core/base/time.hpp"
#include "core/participant/addresses/address_buckets.hpp"
#include "core/participant/addresses/bucket_table.hpp"
#include "core/participant/addresses/network_address.hpp"
#include "core/participant/message.hpp"

namespace bezant {

/// How many slots one address can have in the new table; Bitcoin Core's
/// ADDRMAN_NEW_BUCKETS_PER_ADDRESS. An address that many sources send is thus up to this many times
/// as likely to be dialled.
inline constexpr std::size_t new_slots_max = 8;

/// What an address book stores about an address. Times are in whole seconds since 1970, as on the
/// wire and on disk; 0 means never.
struct KnownAddress {
    NetworkAddress address;
    NetworkAddress source;             ///< which peer sent it first
    std::uint32_t heard_at = 0;        ///< when it was last up, as far as we know
    std::uint32_t tried_at = 0;        ///< when we last dialled it
    std::uint32_t failed_at = 0;       ///< when a failure was last counted
    std::uint32_t succeeded_at = 0;    ///< when it last answered a dial
    std::uint32_t failures = 0;        ///< counted since then
    bool tried = false;                ///< whether it is in the tried table
    std::uint8_t new_place_count = 0;  ///< how many of `new_places` are in use
    std::array<std::uint32_t, new_slots_max> new_places{};  ///< its slots in the new table

    [[nodiscard]] std::span<const std::uint32_t> places() const {
        return std::span{new_places}.first(new_place_count);
    }
    [[nodiscard]] bool is_kept() const { return tried || new_place_count != 0; }
    void add_place(std::uint32_t slot) { new_places[new_place_count++] = slot; }
    void remove_place(std::uint32_t slot);
};

/// Converts a time to whole seconds, limited to what the wire can hold.
[[nodiscard]] std::uint32_t seconds_of(Time moment);

/// Negative if the moment is in the future.
[[nodiscard]] constexpr std::int64_t seconds_since(std::uint32_t moment, std::uint32_t now) {
    return std::int64_t{now} - std::int64_t{moment};
}

/// Whether an address is not worth its slot (Bitcoin Core's AddrInfo::IsTerrible): it was not up
/// for 30 days, has a time in the future, failed three times and never answered, or failed ten
/// times since it last answered more than a week ago. An address dialled in the last minute
/// is never terrible.
[[nodiscard]] bool is_terrible(const KnownAddress& known, std::uint32_t now);

/// Returns the chance that the address is dialled, relative to others, in units of 2^-30 (Bitcoin
/// Core's AddrInfo::GetChance): a hundredth if it was dialled in the last ten minutes, and two
/// thirds for each failure, up to eight.
inline constexpr unsigned chance_bits = 30;
[[nodiscard]] std::uint64_t chance_of(const KnownAddress& known, std::uint32_t now);

/// An address as stored on disk (core/participant/addresses/address_book_codec.hpp).
struct AddressRecord {
    NetworkAddress address;
    NetworkAddress source;
    std::uint32_t heard_at = 0;
    std::uint32_t succeeded_at = 0;
    std::uint32_t failures = 0;
    std::vector<std::uint32_t> new_buckets;  ///< ascending; empty if it is in the tried table

    friend bool operator==(const AddressRecord&, const AddressRecord&) = default;
};

/// The addresses that a participant knows. The new table holds addresses that others sent; the
/// tried table holds those that have answered a dial. A keyed hash chooses each address's slot in
/// them (AddressBuckets). So an attacker can neither fill the book from a few network groups, nor
/// displace a chosen entry. The design is that of Bitcoin Core's addrman, which follows Heilman et
/// al. 2015, "Eclipse attacks on Bitcoin's peer-to-peer network".
///
/// - An address that others send gets up to new_slots_max slots in the new table, each further
/// one being half as likely. It takes a free slot, or replaces an address that is terrible, or one
/// that has other slots if it has none itself.
/// - An address that answers a dial moves to the tried table. If its slot there is taken, it waits
/// until a dial to the address in that slot has failed ("test before evict"). An address that has
/// answered in the last four hours keeps its slot.
/// - An address that loses its slot in the tried table returns to the new table. One that loses
/// its last slot in the new table is forgotten.
///
/// A value type: deterministic for the same secret, calls and random numbers. An empty book uses no
/// heap memory. Nothing depends on the order of the hash table.
class AddressBook {
public:
    AddressBook(const AddressSecret& secret, const AddressBookLimits& limits, AddressRealm realm);

    /// Adds what `source` says: that this address was up at `heard.heard_at`. That time is reduced
    /// by `penalty`, unless `source` speaks of its own host. Returns whether the address got a new
    /// slot. Addresses that are not routable in this realm are ignored.
    bool add(const HeardAddress& heard, const NetworkAddress& source, Duration penalty, Time now,
             Random& random);

    // The next three functions do nothing for an unknown address.

    /// Records a dial to this address. It counts as a failure until it succeeds, unless `counts` is
    /// false. Only one failure is counted between two successes with any address, because we may be
    /// cut off ourselves.
    void called(const NetworkAddress& address, bool counts, Time now);
    /// Records that the address has answered, as a participant of our network.
    void succeeded(const NetworkAddress& address, Time now);
    /// Records that we are, or were until now, connected to the address.
    void seen(const NetworkAddress& address, Time now);

    /// Draws an address to dial. If both tables have addresses and `among` is `all`, each table is
    /// equally likely. Within a table, the probability depends on buckets and chance_of. Returns
    /// nothing if there is no address.
    enum class Among : std::uint8_t { all, only_new };
    [[nodiscard]] std::optional<NetworkAddress> draw(Among among, Time now, Random& random) const;

    /// Draws a tried address whose slot another address is waiting for. It must be dialled to find
    /// out whether it still answers.
    [[nodiscard]] std::optional<NetworkAddress> draw_contested(Random& random) const;
    /// Decides which address keeps a contested slot, after the test dial, or after 40 minutes
    /// without one.
    void resolve_collisions(Time now);

    /// Returns up to `count_max` random addresses that are not terrible, in random order.
    [[nodiscard]] std::vector<HeardAddress> sample(std::size_t count_max, Time now,
                                                   Random& random) const;

    /// Returns null if the address is unknown. Valid until the book changes.
    [[nodiscard]] const KnownAddress* find(const NetworkAddress& address) const;
    [[nodiscard]] std::size_t size() const { return numbers_.size(); }
    [[nodiscard]] std::size_t tried_count() const { return tried_.size(); }
    [[nodiscard]] std::size_t new_count() const { return size() - tried_count(); }
    [[nodiscard]] const BucketTable& new_table() const { return new_; }
    [[nodiscard]] const BucketTable& tried_table() const { return tried_; }
    [[nodiscard]] const AddressSecret& secret() const { return secret_; }
    [[nodiscard]] AddressRealm realm() const { return realm_; }
    [[nodiscard]] std::size_t memory_bytes() const;

    /// Returns all that must survive a restart, ordered by address. Dials and waiting addresses are
    /// not included: after a restart, every address may be dialled again.
    [[nodiscard]] std::vector<AddressRecord> records() const;
    /// Restores a record. Returns false, and changes nothing, if the record cannot belong to a book
    /// with this secret, these sizes and the present entries.
    [[nodiscard]] bool restore(const AddressRecord& record);

    /// Stops the program if the tables are inconsistent. Linear in their size.
    void check_invariants() const;

private:
    using Number = std::uint32_t;  ///< of an entry, valid until it is forgotten

    [[nodiscard]] std::optional<Number> number_of(const NetworkAddress& address) const;
    [[nodiscard]] KnownAddress* find_entry(const NetworkAddress& address);
    Number make_entry(const NetworkAddress& address, const NetworkAddress& source);
    void free_entry(Number number);
    bool take_new_slot(Number number, const NetworkAddress& source, std::uint32_t now);
    void clear_new(std::uint32_t slot);
    void make_tried(Number number);
    void put_back(Number number);
    void wait_for_slot(const NetworkAddress& address);
    [[nodiscard]] bool resolve_collision(const NetworkAddress& address, std::uint32_t now);

    AddressSecret secret_;
    AddressBookLimits limits_;
    AddressRealm realm_;
    AddressBuckets buckets_;
    BucketTable new_;
    BucketTable tried_;
    std::vector<KnownAddress> entries_;  ///< by number
    std::vector<Number> free_;           ///< numbers of forgotten entries
    boost::unordered_flat_map<NetworkAddress, Number, AddressHasher> numbers_;
    std::vector<NetworkAddress> waiting_;  ///< for a slot in the tried table
    std::uint32_t last_success_ = 1;       ///< with any address
};

}  // namespace bezant
