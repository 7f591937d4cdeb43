// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/light/light_paying.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/text/shell_word.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

Result<std::unique_ptr<LightDriver>> open_to_pay(const LightFlags& flags) {
    auto driver = LightDriver::open(flags, LightDriver::Use::change);
    if (!driver) return driver;
    if (!(*driver)->has_secret()) return unexpected{watch_only_error(flags.wallet + " is")};
    if (auto done = (*driver)->refresh(); !done) return unexpected{done.error()};
    return driver;
}

FeeOrder fee_order_of(const FeeFlags& flags, const light::LightWallet& wallet) {
    const std::uint64_t advised = wallet.source().fee_rate(system::time_of_day()).value_or(0);
    return {.units_per_byte = flags.fee_rate ? *flags.fee_rate : advised,
            .fee_max = amount_from_text(flags.max_fee).value_or(keys::fee_max_default)};
}

Result<SendOrder> order_of(const PaymentFlags& flags, const Payee& payee,
                           const light::LightWallet& wallet) {
    const Parameters& rules = wallet.stored().parameters;
    if (auto fits = check_network(payee, rules.genesis_hash); !fits)
        return unexpected{fits.error()};
    const auto owner = owner_of_address(payee.address, rules.address_prefix);
    if (!owner) return unexpected{input_error(owner.error().text, "copy the whole address")};
    const auto amount = amount_from_text(payee.amount);
    const auto meaning =
        flags.fee_included ? keys::AmountMeaning::spent : keys::AmountMeaning::paid;
    return SendOrder{.outputs = {{amount.value_or(Amount{}), *owner}},
                     .fee = fee_order_of(flags.fee, wallet),
                     .meaning = amount ? meaning : keys::AmountMeaning::all,
                     .requested = payee.requested};
}

unexpected<Error> refusal_of(LightDriver& driver, SendError why, const SendOrder& order) {
    using enum SendError;
    driver.warn();
    if (why != key_of_another) {
        if (auto synced = driver.check_synced("so nothing was paid"); !synced)
            return unexpected{synced.error()};
    }
    const UserWallet wallet = driver.wallet().at(system::time_of_day());
    Error error = input_error(std::string{to_text(why)});
    if (why == change_not_held) {
        error.what =
            "the money is change of a payment that is not in a server's mempool; wait until that "
            "is confirmed, or do what 'bezant wallet balance' advises";
    }
    if (why == not_held)
        error.what = "no payment with this id waits in a server's mempool, so none can be sped up";
    if (why == scanning) error.kind = ErrorKind::environment;
    if (why == fee_too_high) {
        error.advice = fmt::format("--fee-rate is {}, and --max-fee {} BZT",
                                   order.fee.units_per_byte, to_text(order.fee.fee_max));
    }
    if (why == dust) {
        error.advice =
            fmt::format("the payee must get at least {} BZT", to_text(wallet.dust_limit()));
    }
    if (why == may_be_paid) {
        error.advice = fmt::format(
            "if you want a second one, first note what that one was for: bezant wallet comment {} "
            "TEXT --wallet {}",
            to_hex_reversed(wallet.may_have_paid(order)->id.view()), shell_word(driver.path()));
    }
    const std::array too_much{insufficient_funds, chain_too_long, change_not_held, too_many_coins};
    if (!order.outputs.empty() && std::ranges::count(too_much, why) > 0) {
        error.advice =
            fmt::format("at most {} BZT can be paid now", to_text(wallet.planner().payable(order)));
    }
    return unexpected{std::move(error)};
}

Result<void> deliver(LightDriver& driver, const TransactionId& payment,
                     const std::function<void()>& report, const std::string& key) {
    const std::string repeating =
        key.empty() ? "" : ". To repeat this command safely, add --idempotency-key " + key;
    auto done = driver.save();
    if (done) report();
    std::fflush(stdout);
    if (done) done = driver.sync();
    if (!done) {
        done.error().advice = "the payment may have been made" + repeating;
        return done;
    }
    driver.warn();
    if (driver.wallet().source().is_delivered(payment)) return {};
    const bool is_refused =
        std::ranges::count(driver.wallet().source().problems(system::time_of_day()),
                           light::ProblemKind::refuses_payment, &light::Problem::kind) > 0;
    const Error failure = environment_error(
        "no server has said that it took the payment",
        fmt::format("the wallet keeps it, and offers it again whenever it asks its servers, so do "
                    "not pay again. To give it up: bezant wallet abandon {} --wallet {}{}",
                    to_hex_reversed(payment.view()), shell_word(driver.path()), repeating));
    return unexpected{is_refused ? as_kind(ErrorKind::check, failure) : failure};
}

light::Link invitation_of(const light::LightWallet& wallet) {
    std::vector<std::string> urls = wallet.source().synced_servers(system::time_of_day());
    const std::vector<light::KnownServer>& servers = wallet.stored().servers;
    for (const light::KnownServer& server : servers) urls.push_back(server.url);
    // The link's page reads a voucher's secret, so it is one that the owner has chosen.
    std::ranges::stable_partition(urls, [&](const std::string& url) {
        return std::ranges::find(servers, url, &light::KnownServer::url)->source ==
               light::KnownServer::Source::owner;
    });
    return wallet.source().invitation(urls.empty() ? "" : urls.front());
}

}  // namespace bezant::cli
