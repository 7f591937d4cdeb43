// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "core/base/mixer.hpp"
#include "core/base/time.hpp"

namespace bezant::torture {

/// What runs count. Faults come first.
enum class Counted : std::uint8_t {
    stalled_cable,
    cut_link,
    partition,
    pause,
    clock_step,
    late_work,
    slow_disk,
    full_disk,
    failed_sync,
    kill,
    power_loss,
    crash_in_recovery,
    lost_store,
    lost_file,
    restart,
    secret_branch,
    released_data,
    bad_peer,
    sleep,
    absence,
    fast_miner,
    lost_first_peer,
    wrong_clock,
    chosen_times,
    shared_ban,
    full_pool,
    restored_wallet,
    old_backup,
    weeks_away,
    signer_backup,
    doubled_key,
    lost_record,
    dead_disk,
    handover,
    forced_handover,
    phone_sleep,
    phone_restart,
    phone_restore,
    lost_server,

    block,
    payment,
    invoice,
    deposit,
    deep_reorganisation,
    light_order,
    light_recount,
    recount,
};
inline constexpr std::size_t fault_kinds = static_cast<std::size_t>(Counted::block);

inline constexpr auto counted_names =
    std::to_array<std::string_view>({"stalled cables",
                                     "cut links",
                                     "partitions",
                                     "pauses",
                                     "clock steps",
                                     "times with late threads",
                                     "slow disks",
                                     "full disks",
                                     "failed syncs",
                                     "kills",
                                     "losses of power",
                                     "crashes in recovery",
                                     "lost stores",
                                     "lost files",
                                     "restarts",
                                     "secret branches",
                                     "starts on released data",
                                     "visits of a bad peer",
                                     "sleeping hosts",
                                     "times with all nodes off",
                                     "fast miners that leave",
                                     "first peers that leave",
                                     "clocks that are hours off",
                                     "members who choose their times",
                                     "bans of a shared address",
                                     "full pools",
                                     "wallets restored from words",
                                     "backups put back",
                                     "owners away for weeks",
                                     "signers put back from a backup",
                                     "keys on two machines",
                                     "keys without their record",
                                     "dead disks of signers",
                                     "handovers",
                                     "forced handovers",
                                     "light wallets that sleep",
                                     "light wallets that restart",
                                     "light wallets restored from words",
                                     "light wallets that lose servers",
                                     "blocks",
                                     "payments",
                                     "paid invoices",
                                     "deposits",
                                     "reorganisations deeper than maturity",
                                     "paid orders of light wallets",
                                     "checks of a light wallet against a recount",
                                     "checks of a node against a recount"});
static_assert(counted_names.size() == static_cast<std::size_t>(Counted::recount) + 1);

/// The result of a seed that has kept all promises.
struct Outcome {
    std::array<std::uint64_t, counted_names.size()> counts{};
    Duration simulated;
    Duration until_agreement;  ///< from the end of all faults
    std::int64_t bytes_peak = 0;
    Mix digest;
};

/// The promises of docs/safety.md.
enum class Promise : std::uint8_t {
    blame,
    loss,
    coins,
    wallet,
    poller,
    invoice,
    memory,
    running,
    agreement,
    pace,
    members,
    state
};

/// Writes a line of the run's log, after the simulated time.
void say(std::string_view who, std::string_view text);
/// Ends the real process with exit code 1.
[[noreturn]] void broken(Promise promise, std::string_view how);

}  // namespace bezant::torture
