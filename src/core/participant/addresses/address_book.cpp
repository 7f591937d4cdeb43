// SPDX-License-Identifier: Apache-2.0
// Entries of an address book, and how addresses get into it.
#include "core/participant/addresses/address_book.hpp"

#include <algorithm>

namespace bezant {

namespace {

constexpr std::int64_t minute = 60;
constexpr std::int64_t day = 1'440 * minute;

constexpr std::int64_t future_max = 10 * minute;
constexpr std::int64_t horizon = 30 * day;          // Bitcoin Core's ADDRMAN_HORIZON
constexpr std::uint32_t failures_at_first = 3;      // ADDRMAN_RETRIES
constexpr std::uint32_t failures_later = 10;        // ADDRMAN_MAX_FAILURES
constexpr std::int64_t failing_at_least = 7 * day;  // ADDRMAN_MIN_FAIL

constexpr std::int64_t just_dialled = 10 * minute;
constexpr std::uint64_t just_dialled_divisor = 100;
constexpr std::uint32_t failures_weighed_max = 8;

constexpr std::int64_t hour = 3'600;

/// The stored time of an address is updated when it is older than the news by this much, for an
/// address that was up in the last day and for any other.
constexpr std::int64_t update_interval_online = hour;
constexpr std::int64_t update_interval_offline = 24 * hour;
constexpr std::int64_t online_within = 24 * hour;

std::uint64_t hash_secret(const AddressSecret& secret) {
    std::uint64_t word = 0;
    for (std::size_t i = 0; i < sizeof(word); ++i) word = word << 8U | secret.bytes[i];
    return mix_bits(word);
}

std::uint32_t earlier(std::uint32_t moment, Duration span) {
    const std::int64_t taken = span.microseconds / seconds(1).microseconds;
    return static_cast<std::uint32_t>(std::max<std::int64_t>(0, std::int64_t{moment} - taken));
}

/// Updates the time at which the address was last up, if it is news.
void refresh(KnownAddress& known, std::uint32_t heard_at, Duration penalty, std::uint32_t now) {
    const bool online = std::int64_t{now} - std::int64_t{heard_at} < online_within;
    const std::int64_t interval = online ? update_interval_online : update_interval_offline;
    const std::uint32_t moment = earlier(heard_at, penalty);
    if (std::int64_t{known.heard_at} + interval < std::int64_t{moment}) known.heard_at = moment;
}

/// Whether the word of another source gives the address a further slot in the new table. Each one
/// is half as likely as the one before.
bool may_have_another_slot(const KnownAddress& known, std::uint32_t heard_at, Random& random) {
    if (known.tried || heard_at <= known.heard_at) return false;
    if (known.new_place_count == new_slots_max) return false;
    return random.below(std::uint64_t{1} << known.new_place_count) == 0;
}

}  // namespace

void KnownAddress::remove_place(std::uint32_t slot) {
    const auto end = new_places.begin() + new_place_count;
    const auto left = std::remove(new_places.begin(), end, slot);
    new_place_count = static_cast<std::uint8_t>(left - new_places.begin());
}

std::uint32_t seconds_of(Time moment) {
    return static_cast<std::uint32_t>(
        std::clamp<std::int64_t>(unix_seconds(moment), 0, UINT32_MAX));
}

bool is_terrible(const KnownAddress& known, std::uint32_t now) {
    if (seconds_since(known.tried_at, now) <= minute) return false;
    if (seconds_since(known.heard_at, now) < -future_max ||
        seconds_since(known.heard_at, now) > horizon)
        return true;
    if (known.succeeded_at == 0) return known.failures >= failures_at_first;
    return seconds_since(known.succeeded_at, now) > failing_at_least &&
           known.failures >= failures_later;
}

std::uint64_t chance_of(const KnownAddress& known, std::uint32_t now) {
    std::uint64_t chance = std::uint64_t{1} << chance_bits;
    if (seconds_since(known.tried_at, now) < just_dialled) chance /= just_dialled_divisor;
    for (std::uint32_t i = std::min(known.failures, failures_weighed_max); i > 0; --i)
        chance = chance * 66 / 100;
    return chance;
}

AddressBook::AddressBook(const AddressSecret& secret, const AddressBookLimits& limits,
                         AddressRealm realm)
    : secret_(secret),
      limits_(limits),
      realm_(realm),
      buckets_(secret, limits),
      new_(limits.new_buckets, limits.bucket_places),
      tried_(limits.tried_buckets, limits.bucket_places),
      numbers_(0, AddressHasher{hash_secret(secret)}) {}

bool AddressBook::add(const HeardAddress& heard, const NetworkAddress& source, Duration penalty,
                      Time now, Random& random) {
    if (!is_routable(heard.address, realm_)) return false;
    if (heard.address.host == source.host) penalty = {};
    const std::uint32_t moment = seconds_of(now);
    if (KnownAddress* known = find_entry(heard.address)) {
        refresh(*known, heard.heard_at, penalty, moment);
        if (!may_have_another_slot(*known, heard.heard_at, random)) return false;
        return take_new_slot(*number_of(heard.address), source, moment);
    }
    const Number number = make_entry(heard.address, source);
    entries_[number].heard_at = earlier(heard.heard_at, penalty);
    const bool has_slot = take_new_slot(number, source, moment);
    if (!has_slot) free_entry(number);
    return has_slot;
}

bool AddressBook::take_new_slot(Number number, const NetworkAddress& source, std::uint32_t now) {
    KnownAddress& known = entries_[number];
    const std::uint32_t slot = buckets_.new_slot(known.address, source);
    const Number holder = new_.at(slot);
    if (holder == number) return false;
    if (holder != BucketTable::nothing) {
        const bool spares = entries_[holder].new_place_count > 1 && known.new_place_count == 0;
        if (!spares && !is_terrible(entries_[holder], now)) return false;
        clear_new(slot);
    }
    new_.put(slot, number);
    known.add_place(slot);
    return true;
}

void AddressBook::clear_new(std::uint32_t slot) {
    const Number number = new_.at(slot);
    if (number == BucketTable::nothing) return;
    new_.clear(slot);
    entries_[number].remove_place(slot);
    if (!entries_[number].is_kept()) free_entry(number);
}

AddressBook::Number AddressBook::make_entry(const NetworkAddress& address,
                                            const NetworkAddress& source) {
    Number number = static_cast<Number>(entries_.size());
    if (free_.empty()) {
        entries_.emplace_back();
    } else {
        number = free_.back();
        free_.pop_back();
    }
    entries_[number] = {.address = address, .source = source};
    numbers_.emplace(address, number);
    return number;
}

void AddressBook::free_entry(Number number) {
    numbers_.erase(entries_[number].address);
    entries_[number] = {};
    free_.push_back(number);
}

std::optional<AddressBook::Number> AddressBook::number_of(const NetworkAddress& address) const {
    const auto found = numbers_.find(address);
    if (found == numbers_.end()) return std::nullopt;
    return found->second;
}

KnownAddress* AddressBook::find_entry(const NetworkAddress& address) {
    const auto number = number_of(address);
    return number ? &entries_[*number] : nullptr;
}

const KnownAddress* AddressBook::find(const NetworkAddress& address) const {
    const auto number = number_of(address);
    return number ? &entries_[*number] : nullptr;
}

std::size_t AddressBook::memory_bytes() const {
    return new_.memory_bytes() + tried_.memory_bytes() +
           entries_.capacity() * sizeof(entries_.front()) +
           free_.capacity() * sizeof(free_.front()) +
           numbers_.bucket_count() * sizeof(decltype(numbers_)::value_type) +
           waiting_.capacity() * sizeof(waiting_.front());
}

}  // namespace bezant
