// SPDX-License-Identifier: Apache-2.0
#include "node/peers/ban_list.hpp"

#include <algorithm>

#include "core/ledger/codec.hpp"

namespace bezant::node {

using store::Database;
using store::Family;

namespace {

std::uint64_t whole_seconds(Time moment) {
    return static_cast<std::uint64_t>(std::max<std::int64_t>(unix_seconds(moment), 0));
}

Time moment(std::uint64_t seconds) { return from_unix_seconds(static_cast<std::int64_t>(seconds)); }

/// The latest end of a ban: the end of the year 9999.
constexpr std::int64_t seconds_max = 253'402'300'799;

/// Returns whether no honest peer does this by mistake, with any version and on any network.
bool is_on_purpose(Misconduct why) {
    switch (why) {
        case Misconduct::malformed_message:
        case Misconduct::too_large_message:
        case Misconduct::invalid_header:
        case Misconduct::invalid_block:
        case Misconduct::invalid_payment:
        case Misconduct::flooding:
        case Misconduct::unrequested_data:
            return true;
        case Misconduct::unexpected_message:
        case Misconduct::unconnected_headers:
        case Misconduct::withheld_data:
        case Misconduct::silent:
        case Misconduct::wrong_network:
        case Misconduct::self:
        case Misconduct::no_longer_needed:
        case Misconduct::no_room:
        case Misconduct::old_protocol:
            return false;
    }
    return false;
}

}  // namespace

bool deserves_ban(const Host& host, Misconduct why) {
    return is_on_purpose(why) && reach_of(host) == Reach::everybody;
}

BanList::BanList(Database& database) : database_(database) {
    database_.scan(Family::bans, [this](ByteView key, ByteView value) {
        Decoder key_in{key};
        Decoder in{value};
        const auto host = key_in.fixed<Host>("host");
        const Span span{.since = in.u64("since"), .until = in.u64("until")};
        if (!key_in.finish() || !in.finish()) database_.fail("a record of a ban is damaged");
        bans_[host] = span;
        return true;
    });
}

void BanList::ban(const Host& host, Time now, Duration length) {
    remove_expired(now);
    const Time end = from_unix_seconds(
        std::min(seconds_max, unix_seconds(now) + unix_seconds(Time{length.microseconds})));
    const Span span{.since = whole_seconds(now), .until = whole_seconds(end)};
    bans_[host] = span;
    Bytes value;
    Encoder out{value};
    out.u64(span.since);
    out.u64(span.until);
    Database::Batch batch{database_};
    batch.put(Family::bans, host.view(), value);
    if (!database_.write(std::move(batch))) database_.exit_after_failed_write();
}

bool BanList::lift(const Host& host) {
    if (bans_.erase(host) == 0) return false;
    Database::Batch batch{database_};
    batch.remove(Family::bans, host.view());
    if (!database_.write(std::move(batch))) database_.exit_after_failed_write();
    return true;
}

bool BanList::contains(const Host& host, Time now) const {
    const auto found = bans_.find(host);
    return found != bans_.end() && whole_seconds(now) < found->second.until;
}

std::vector<BanReport> BanList::all(Time now) const {
    std::vector<BanReport> reports;
    for (const auto& [host, span] : bans_) {
        if (whole_seconds(now) < span.until)
            reports.push_back(
                {.host = host, .since = moment(span.since), .until = moment(span.until)});
    }
    return reports;
}

void BanList::remove_expired(Time now) {
    Database::Batch batch{database_};
    const bool any = std::erase_if(bans_, [&](const auto& entry) {
                         const bool past = entry.second.until <= whole_seconds(now);
                         if (past) batch.remove(Family::bans, entry.first.view());
                         return past;
                     }) != 0;
    if (any && !database_.write(std::move(batch))) database_.exit_after_failed_write();
}

}  // namespace bezant::node
