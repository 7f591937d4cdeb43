// SPDX-License-Identifier: Apache-2.0
// `bezant wallet submit` and `abandon`, which start and stop the offering of a signed payment.
#include <fmt/format.h>

#include <memory>

#include "cli/wallet/light/light_paying.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

struct DeliveryFlags {
    WalletLocation location;
    std::string subject;  ///< the file to submit, or the id to abandon
};

Result<Transaction> read_signed_payment(const std::string& path) {
    const char* const advice = "name the file that 'bezant wallet sign' wrote";
    const auto bytes = read_small_file(path, advice);
    if (!bytes) return unexpected{bytes.error()};
    std::string digits{bytes->begin(), bytes->end()};
    digits.erase(digits.find_last_not_of(" \r\n") + 1);
    auto payment = transaction_from_bytes(from_hex(digits).value_or(Bytes{}));
    if (payment) return *std::move(payment);
    return unexpected{input_error(path + " is not a whole signed transaction", advice)};
}

Result<void> call_node(const NodeLocation& location, std::string_view method,
                       const std::string& digits) {
    auto node = connect_to_node(location);
    if (!node) return unexpected{node.error()};
    const auto answer = call(*node, method, std::array{digits});
    if (!answer) return unexpected{answer.error()};
    return {};
}

Result<void> submit_signed(const DeliveryFlags& flags) {
    const auto payment = read_signed_payment(flags.subject);
    if (!payment) return unexpected{payment.error()};
    const TransactionId id = transaction_id(*payment);
    const auto report = [&] { fmt::print("payment {}\n", to_hex_reversed(id.view())); };
    if (!flags.location.is_light()) {
        auto sent = call_node(flags.location.node, "sendrawtransaction", to_hex(encoded(*payment)));
        if (sent) report();
        return sent;
    }
    const auto driver = LightDriver::open_fresh(flags.location.light(), LightDriver::Use::pay);
    if (!driver) return unexpected{driver.error()};
    if (auto kept = (*driver)->wallet().submit(*payment, system::time_of_day()); !kept) {
        (*driver)->warn();
        const auto level = (*driver)->check_level("and does not know the coins of this payment");
        return level ? kept : level;
    }
    return deliver(**driver, id, report);
}

// The servers are asked whether they have the payment, but are not offered it once more. If one
// says that it has, the others are offered it, because that server may only pretend.
Result<void> abandon_light(const DeliveryFlags& flags) {
    const auto opened = LightDriver::open_fresh(flags.location.light(), LightDriver::Use::pay,
                                                LightDriver::Offers::withhold);
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    const auto id = fixed_from_hex_reversed<TransactionId>(flags.subject).value();
    if (driver.wallet().is_delivered(id)) {
        driver.wallet().wake();
        if (auto synced = driver.sync(); !synced) return synced;
    }
    driver.warn();
    if (auto level = driver.check_level("so the payment is kept"); !level) return level;
    if (auto given_up = driver.wallet().give_up(id, system::time_of_day()); !given_up)
        return given_up;
    return driver.save();
}

Result<void> abandon_payment(const DeliveryFlags& flags) {
    auto done = flags.location.is_light()
                    ? abandon_light(flags)
                    : call_node(flags.location.node, "abandontransaction", flags.subject);
    if (!done) return done;
    fmt::print(
        "the payment is given up. Anyone who has it can still have it confirmed, so pay again only "
        "with the same idempotency key; or the same amount to the same address, while the history "
        "shows it as given up\n");
    return {};
}

}  // namespace

Command add_wallet_submit(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("submit", "Send a payment that was signed elsewhere");
    const auto flags = std::make_shared<DeliveryFlags>();
    app->add_option("signed", flags->subject, "File that 'bezant wallet sign' wrote")->required();
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet submit signed.hex --wallet watch-only.bzw");
    return {app, [flags] { return exit_code_of(submit_signed(*flags)); }};
}

Command add_wallet_abandon(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("abandon", "Give up a payment that is stuck, and free its coins");
    const auto flags = std::make_shared<DeliveryFlags>();
    app->add_option("payment", flags->subject, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet abandon 65a6…13a4 --wallet mia.bzw");
    return {app, [flags] { return exit_code_of(abandon_payment(*flags)); }};
}

}  // namespace bezant::cli
