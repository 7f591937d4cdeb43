// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <vector>

#include "cli/bench/bench_commands.hpp"
#include "cli/bench/processor_rate.hpp"
#include "core/base/check.hpp"
#include "core/crypto/frequent_keys.hpp"
#include "core/crypto/reference_verification.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

namespace {

/// Returns good signatures, all by different keys.
std::vector<SignedHash> some_signatures() {
    std::vector<SignedHash> signatures;
    for (Byte i = 0; i < 64; ++i) {
        SecretSeed seed;
        seed.writable().front() = i;
        const SigningKey key = SigningKey::from_seed(seed);
        const Hash256 message{{i}};
        signatures.push_back({key.public_key(), message, key.sign(message.view())});
    }
    return signatures;
}

/// Returns the same signatures, each with the table of its key.
std::vector<SignedHash> with_tables(std::vector<SignedHash> signatures, FrequentKeys& keys) {
    for (SignedHash& each : signatures)
        while (each.multiples == nullptr) each.multiples = keys.count_use(each.key);
    return signatures;
}

/// Returns how many times libsodium's rate a kernel must reach at least, if it has such a target.
std::optional<double> target_of(SignatureKernel kernel) {
    if (kernel == SignatureKernel::scalar) return std::nullopt;
    return kernel == SignatureKernel::avx512 ? 6 : 2;
}

/// Signatures per second of processor time.
struct SignatureRate {
    std::string_view name;
    double per_second = 0;
    std::optional<double> target;
    std::optional<double> with_tables;
};

/// Measures libsodium first, and then each kernel that this processor can run.
std::vector<SignatureRate> measured_signature_rates(double seconds) {
    const std::vector<SignedHash> signatures = some_signatures();
    FrequentKeys keys;
    const std::vector<SignedHash> frequent = with_tables(signatures, keys);
    const auto rate = [&](auto are_good) {
        return rate_of(seconds, static_cast<double>(signatures.size()),
                       [&] { CHECK(are_good(), "these signatures are good"); });
    };
    const auto rate_with = [&](SignatureKernel kernel, const std::vector<SignedHash>& some) {
        return rate(
            [&] { return std::ranges::all_of(verify_each(some, kernel), std::identity{}); });
    };
    std::vector<SignatureRate> rates{
        {"libsodium", rate([&] { return std::ranges::all_of(signatures, does_libsodium_accept); }),
         std::nullopt, std::nullopt}};
    for (const SignatureKernel kernel : available_signature_kernels()) {
        rates.push_back({to_text(kernel), rate_with(kernel, signatures), target_of(kernel),
                         rate_with(kernel, frequent)});
    }
    return rates;
}

void print_rates(std::span<const SignatureRate> rates) {
    fmt::print("{:<10}{:>15}{:>18}{:>8}{:>22}\n", "", "signatures/s", "times libsodium", "target",
               "of frequent keys, /s");
    for (const SignatureRate& each : rates) {
        fmt::print("{:<10}{:>15.0f}{:>18.2f}", each.name, each.per_second,
                   each.per_second / rates.front().per_second);
        if (each.with_tables) {
            fmt::print("{:>8}{:>22.0f}", each.target ? fmt::to_string(*each.target) : "",
                       *each.with_tables);
        }
        fmt::print("\n");
    }
}

Figures bench_signatures(double seconds, bool prints_table) {
    const std::vector<SignatureRate> rates = measured_signature_rates(seconds);
    if (prints_table) print_rates(rates);
    json::array list;
    for (const SignatureRate& each : rates) {
        list.push_back({{"verifier", each.name},
                        {"signatures_per_second", each.per_second},
                        {"times_libsodium", each.per_second / rates.front().per_second},
                        {"limit", value_or_null(each.target)},
                        {"frequent_key_signatures_per_second", value_or_null(each.with_tables)}});
    }
    return list;
}

}  // namespace

SpeedBench add_bench_signatures(CLI::App& bench) {
    CLI::App* app = bench.add_subcommand(
        "signatures", "Measure how many signatures one core verifies, next to libsodium");
    const auto seconds = add_seconds_flag(*app);
    app->footer(
        "Each row after the first is an implementation that this processor can run; nodes and "
        "simulations use the last.\n"
        "Example: bezant bench signatures");
    return {app, [seconds](bool prints_table) { return bench_signatures(*seconds, prints_table); },
            "signatures/s      verified per second of processor time, on one core\n"
            "target            times libsodium should be at least this\n"
            "of frequent keys  the rate for keys that sign often in a simulation\n"};
}

}  // namespace bezant::cli
