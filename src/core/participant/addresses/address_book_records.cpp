// SPDX-License-Identifier: Apache-2.0
// Saves and restores an address book, and checks its consistency.
#include <algorithm>
#include <functional>

#include "core/base/check.hpp"
#include "core/participant/addresses/address_book.hpp"

namespace bezant {

namespace {

AddressRecord record_of(const KnownAddress& known, const BucketTable& table) {
    AddressRecord record{.address = known.address,
                         .source = known.source,
                         .heard_at = known.heard_at,
                         .succeeded_at = known.succeeded_at,
                         .failures = known.failures,
                         .new_buckets = {}};
    for (const std::uint32_t slot : known.places())
        record.new_buckets.push_back(table.bucket_of(slot));
    std::ranges::sort(record.new_buckets);
    return record;
}

/// Whether the buckets are in ascending order, exist, and are not too many.
bool are_possible(const std::vector<std::uint32_t>& buckets, const BucketTable& table) {
    return buckets.size() <= new_slots_max &&
           std::ranges::adjacent_find(buckets, std::greater_equal{}) == buckets.end() &&
           (buckets.empty() || buckets.back() < table.buckets());
}

}  // namespace

std::vector<AddressRecord> AddressBook::records() const {
    std::vector<AddressRecord> records;
    records.reserve(size());
    for (const KnownAddress& known : entries_) {
        if (known.is_kept()) records.push_back(record_of(known, new_));
    }
    std::ranges::sort(records, {}, &AddressRecord::address);
    return records;
}

bool AddressBook::restore(const AddressRecord& record) {
    if (!is_routable(record.address, realm_) || number_of(record.address) ||
        !are_possible(record.new_buckets, new_))
        return false;
    const bool tried = record.new_buckets.empty();
    const std::uint32_t tried_slot = buckets_.tried_slot(record.address);
    if (tried && tried_.at(tried_slot) != BucketTable::nothing) return false;
    std::vector<std::uint32_t> slots;
    for (const std::uint32_t bucket : record.new_buckets)
        slots.push_back(buckets_.slot_in_new(bucket, record.address));
    if (std::ranges::any_of(
            slots, [&](std::uint32_t slot) { return new_.at(slot) != BucketTable::nothing; }))
        return false;
    const Number number = make_entry(record.address, record.source);
    KnownAddress& known = entries_[number];
    known.heard_at = record.heard_at;
    known.succeeded_at = record.succeeded_at;
    known.failures = record.failures;
    known.tried = tried;
    if (tried) tried_.put(tried_slot, number);
    for (const std::uint32_t slot : slots) {
        new_.put(slot, number);
        known.add_place(slot);
    }
    return true;
}

void AddressBook::check_invariants() const {
    std::size_t kept = 0;
    std::size_t tried = 0;
    std::size_t new_slots = 0;
    for (Number number = 0; number < entries_.size(); ++number) {
        const KnownAddress& known = entries_[number];
        if (!known.is_kept()) continue;
        ++kept;
        CHECK(number_of(known.address) == number, "an entry is found by its address");
        CHECK(is_routable(known.address, realm_), "the book contains only routable addresses");
        CHECK(known.tried == (known.new_place_count == 0),
              "an entry is in exactly one of the tables");
        if (known.tried) {
            ++tried;
            CHECK(tried_.at(buckets_.tried_slot(known.address)) == number,
                  "a tried entry is in its slot");
        }
        for (const std::uint32_t slot : known.places()) {
            ++new_slots;
            CHECK(new_.at(slot) == number, "a new entry is in its slots");
            CHECK(buckets_.slot_in_new(new_.bucket_of(slot), known.address) == slot,
                  "an entry has one position in a bucket");
        }
    }
    CHECK(kept == numbers_.size() && kept + free_.size() == entries_.size(),
          "every entry is kept or free");
    CHECK(tried == tried_.size() && new_slots == new_.size(), "the tables contain only entries");
    CHECK(waiting_.size() <= limits_.collisions_max,
          "at most collisions_max addresses wait for a slot");
}

}  // namespace bezant
