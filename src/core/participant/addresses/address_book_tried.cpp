// SPDX-License-Identifier: Apache-2.0
// Updates an address book after dials, and manages its tried table.
#include <algorithm>

#include "core/participant/addresses/address_book.hpp"

namespace bezant {

namespace {

/// An address that has answered within this time keeps its slot; Bitcoin Core's
/// ADDRMAN_REPLACEMENT.
constexpr std::int64_t replacement = 14'400;
/// A dial that has not succeeded after this time has failed.
constexpr std::int64_t dial_takes_max = 60;
/// An address that has waited this long without a test gets the slot; Bitcoin Core's
/// ADDRMAN_TEST_WINDOW.
constexpr std::int64_t test_window = 2'400;
/// Shortest time between two updates of the time at which a connected peer was seen.
constexpr std::int64_t seen_interval = 1'200;

}  // namespace

void AddressBook::called(const NetworkAddress& address, bool counts, Time now) {
    KnownAddress* known = find_entry(address);
    if (known == nullptr) return;
    known->tried_at = seconds_of(now);
    if (!counts || known->failed_at >= last_success_) return;
    known->failed_at = seconds_of(now);
    ++known->failures;
}

void AddressBook::succeeded(const NetworkAddress& address, Time now) {
    const auto number = number_of(address);
    last_success_ = std::max(last_success_, seconds_of(now));
    if (!number) return;
    KnownAddress& known = entries_[*number];
    known.succeeded_at = seconds_of(now);
    known.tried_at = seconds_of(now);
    known.failures = 0;
    if (known.tried) return;
    if (tried_.at(buckets_.tried_slot(address)) == BucketTable::nothing) return make_tried(*number);
    wait_for_slot(address);
}

void AddressBook::seen(const NetworkAddress& address, Time now) {
    KnownAddress* known = find_entry(address);
    if (known == nullptr) return;
    if (seconds_since(known->heard_at, seconds_of(now)) > seen_interval)
        known->heard_at = seconds_of(now);
}

void AddressBook::wait_for_slot(const NetworkAddress& address) {
    const bool waits = std::ranges::find(waiting_, address) != waiting_.end();
    if (waits || waiting_.size() >= limits_.collisions_max) return;
    waiting_.push_back(address);
}

/// Moves an entry from the new to the tried table. The entry in its slot there goes back.
void AddressBook::make_tried(Number number) {
    KnownAddress& known = entries_[number];
    for (const std::uint32_t slot : known.places()) new_.clear(slot);
    known.new_place_count = 0;
    const std::uint32_t slot = buckets_.tried_slot(known.address);
    if (const Number holder = tried_.at(slot); holder != BucketTable::nothing) {
        tried_.clear(slot);
        put_back(holder);
    }
    tried_.put(slot, number);
    known.tried = true;
}

/// Moves an entry from the tried to the new table, into the bucket of its source, and replaces
/// whatever is there.
void AddressBook::put_back(Number number) {
    KnownAddress& known = entries_[number];
    known.tried = false;
    const std::uint32_t slot = buckets_.new_slot(known.address, known.source);
    clear_new(slot);
    new_.put(slot, number);
    known.add_place(slot);
}

std::optional<NetworkAddress> AddressBook::draw_contested(Random& random) const {
    if (waiting_.empty()) return std::nullopt;
    const Number holder = tried_.at(buckets_.tried_slot(random.pick(waiting_)));
    if (holder == BucketTable::nothing) return std::nullopt;
    return entries_[holder].address;
}

void AddressBook::resolve_collisions(Time now) {
    std::erase_if(waiting_, [&](const NetworkAddress& address) {
        return resolve_collision(address, seconds_of(now));
    });
}

/// Returns true if the address no longer waits: it has got the slot, or will not get it.
bool AddressBook::resolve_collision(const NetworkAddress& address, std::uint32_t now) {
    const auto number = number_of(address);
    if (!number || entries_[*number].tried) return true;
    const Number holder = tried_.at(buckets_.tried_slot(address));
    if (holder != BucketTable::nothing) {
        const KnownAddress& rival = entries_[holder];
        if (seconds_since(rival.succeeded_at, now) < replacement) return true;
        const bool dialled = seconds_since(rival.tried_at, now) < replacement;
        if (dialled && seconds_since(rival.tried_at, now) <= dial_takes_max) return false;
        if (!dialled && seconds_since(entries_[*number].succeeded_at, now) <= test_window)
            return false;
    }
    make_tried(*number);
    return true;
}

}  // namespace bezant
