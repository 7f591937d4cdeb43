// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "core/base/hex.hpp"
#include "tests/unit/core/crypto/signature_paths.hpp"
#include "tests/unit/core/crypto/slow_ed25519.hpp"

namespace bezant::test {
namespace {

struct VerificationVector {
    std::string_view message;
    std::string_view public_key;
    std::string_view signature;
    bool valid;
    const char* what;
};

// Chalkias, Garillot, Nikolaenko, "Taming the many EdDSAs" (2020), table 5, with the values of the
// authors' test set ed25519-speccheck. The expected verdicts follow from the rule that verify()
// states.
constexpr VerificationVector edge_cases[] = {
    {"8c93255d71dcab10e8f379c26200f3c7bd5f09d9bc3068d3ef4edeb4853022b6",
     "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa",
     "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a"
     "0000000000000000000000000000000000000000000000000000000000000000",
     false, "0: A and R of small order, S = 0"},
    {"9bd9f44f4dcc75bd531b56b2cd280b0bb38fc1cd6d1230e14861d861de092e79",
     "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa",
     "f7badec5b8abeaf699583992219b7b223f1df3fbbea919844e3f7c554a43dd43"
     "a5bb704786be79fc476f91d3f3f89b03984d8068dcf1bb7dfc6637b45450ac04",
     false, "1: A of small order, R of mixed order"},
    {"aebf3f2601a0c8c5d39cc7d8911642f740b78168218da8471772b35f9d35b9ab",
     "f7badec5b8abeaf699583992219b7b223f1df3fbbea919844e3f7c554a43dd43",
     "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa"
     "8c4bd45aecaca5b24fb97bc10ac27ac8751a7dfe1baff8b953ec9f5833ca260e",
     false, "2: A of mixed order, R of small order"},
    {"9bd9f44f4dcc75bd531b56b2cd280b0bb38fc1cd6d1230e14861d861de092e79",
     "cdb267ce40c5cd45306fa5d2f29731459387dbf9eb933b7bd5aed9a765b88d4d",
     "9046a64750444938de19f227bb80485e92b83fdb4b6506c160484c016cc1852f"
     "87909e14428a7a1d62e9f22f3d3ad7802db02eb2e688b6c52fcd6648a98bd009",
     true, "3: A and R of mixed order, both equations hold"},
    {"e47d62c63f830dc7a6851a0b1f33ae4bb2f507fb6cffec4011eaccd55b53f56c",
     "cdb267ce40c5cd45306fa5d2f29731459387dbf9eb933b7bd5aed9a765b88d4d",
     "160a1cb0dc9c0258cd0a7d23e94d8fa878bcb1925f2c64246b2dee1796bed512"
     "5ec6bc982a269b723e0668e540911a9a6a58921d6925e434ab10aa7940551a09",
     false, "4: only the equation with the cofactor holds"},
    {"e47d62c63f830dc7a6851a0b1f33ae4bb2f507fb6cffec4011eaccd55b53f56c",
     "cdb267ce40c5cd45306fa5d2f29731459387dbf9eb933b7bd5aed9a765b88d4d",
     "21122a84e0b5fca4052f5b1235c80a537878b38f3142356b2c2384ebad4668b7"
     "e40bc836dac0f71076f9abe3a53f9c03c1ceeeddb658d0030494ace586687405",
     false, "5: only the equation with the cofactor holds, and only if 8k is not reduced"},
    {"85e241a07d148b41e47d62c63f830dc7a6851a0b1f33ae4bb2f507fb6cffec40",
     "442aad9f089ad9e14647b1ef9099a1ff4798d78589e66f28eca69c11f582a623",
     "e96f66be976d82e60150baecff9906684aebb1ef181f67a7189ac78ea23b6c0e"
     "547f7690a0e2ddcd04d87dbc3490dc19b3b3052f7ff0538cb68afb369ba3a514",
     false, "6: S above L"},
    {"85e241a07d148b41e47d62c63f830dc7a6851a0b1f33ae4bb2f507fb6cffec40",
     "442aad9f089ad9e14647b1ef9099a1ff4798d78589e66f28eca69c11f582a623",
     "8ce5b96c8f26d0ab6c47958c9e68b937104cd36e13c33566acd2fe8d38aa1942"
     "7e71f98a473474f2f13f06f97c20d58cc3f54b8bd0d272f42b695dd7e89a8c22",
     false, "7: S far above L"},
    {"9bedc267423725d473888631ebf45988bad3db83851ee85c85e241a07d148b41",
     "f7badec5b8abeaf699583992219b7b223f1df3fbbea919844e3f7c554a43dd43",
     "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"
     "03be9678ac102edcd92b0210bb34d7428d12ffc5df5f37e359941266a4e35f0f",
     false, "8: R not canonical, reduced for the hash"},
    {"9bedc267423725d473888631ebf45988bad3db83851ee85c85e241a07d148b41",
     "f7badec5b8abeaf699583992219b7b223f1df3fbbea919844e3f7c554a43dd43",
     "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"
     "ca8c5b64cd208982aa38d4936621a4775aa233aa0505711d8fdcfdaa943d4908",
     false, "9: R not canonical, not reduced for the hash"},
    {"e96b7021eb39c1a163b6da4e3093dcd3f21387da4cc4572be588fafae23c155b",
     "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff",
     "a9d55260f765261eb9b84e106f665e00b867287a761990d7135963ee0a7d59dc"
     "a5bb704786be79fc476f91d3f3f89b03984d8068dcf1bb7dfc6637b45450ac04",
     false, "10: A not canonical, reduced for the hash"},
    {"39a591f5321bbe07fd5a23dc2f39d025d74526615746727ceefd6e82ae65c06f",
     "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff",
     "a9d55260f765261eb9b84e106f665e00b867287a761990d7135963ee0a7d59dc"
     "a5bb704786be79fc476f91d3f3f89b03984d8068dcf1bb7dfc6637b45450ac04",
     false, "11: A not canonical, not reduced for the hash"},
};

std::vector<bool> slow_verdicts(std::span<const SignedHash> signatures) {
    std::vector<bool> verdicts;
    for (const SignedHash& each : signatures)
        verdicts.push_back(slowly_verify(each.key, each.message.view(), each.signature));
    return verdicts;
}

TEST(SignatureEdgeCases, PublishedOnesAreDecidedAsTheRuleSaysOnEveryPath) {
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    for (const VerificationVector& vector : edge_cases) {
        signatures.push_back({fixed_from_hex<PublicKey>(vector.public_key).value(),
                              fixed_from_hex<Hash256>(vector.message).value(),
                              fixed_from_hex<Signature>(vector.signature).value()});
        expected.push_back(vector.valid);
    }
    EXPECT_EQ(slow_verdicts(signatures), expected);
    expect_verdicts(signatures, expected);
}

using PointBytes = std::array<Byte, 32>;

PointBytes bytes_of(const Number& number) {
    PointBytes bytes{};
    write_number(number, bytes);
    return bytes;
}

/// Returns `times` times a point of order 8.
SlowPoint small_point(unsigned times) {
    static const SlowPoint order8 =
        decoded(fixed_from_hex<PublicKey>(edge_cases[0].public_key).value().bytes).value();
    return Number{times} * order8;
}

/// The point `multiple` B + small_point(`small`), and an encoding of it.
struct KnownPoint {
    Number multiple;
    unsigned small = 0;
    PointBytes bytes = encoded(multiple * slow_base + small_point(small));
};

/// Signs a random message with the key A and the nonce R. The equation holds with the cofactor, and
/// `is_exact` says whether it is to hold without. The small parts of A and R must allow that.
SignedHash signed_with(const KnownPoint& a, const KnownPoint& r, bool is_exact, Random& random) {
    SignedHash made{.key = PublicKey{a.bytes}, .message = {}, .signature = {}};
    std::ranges::copy(r.bytes, made.signature.bytes.begin());
    signatures::Scalar k;
    do {
        made.message = random_fixed<Hash256>(random);
        k = equation_of(made).k;
    } while (((r.small + k.bytes[0] * a.small) % 8 == 0) != is_exact);
    write_number((r.multiple + number_of(k.view()) * a.multiple) % group_order,
                 std::span{made.signature.bytes}.last<32>());
    return made;
}

/// Checks that every path refuses the signatures, and accepts a valid one after each of them.
void expect_refused(std::span<const SignedHash> refused, Random& random) {
    EXPECT_EQ(slow_verdicts(refused), std::vector(refused.size(), false));
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    for (const SignedHash& each : refused) {
        signatures.insert(signatures.end(), {each, random_signature(random)});
        expected.insert(expected.end(), {false, true});
    }
    expect_verdicts(signatures, expected);
}

/// Returns whether nothing but the check of its encoding stands against the signature.
bool does_equation_hold(const SignedHash& signature) {
    return evaluated(signatures::scalar_functions, std::array{equation_of(signature)})[0];
}

TEST(SignatureEdgeCases, TwinsWithAMultipleOfLAddedToSAreRefusedOnEveryPath) {
    Random random{41};
    SignedHash twin = random_signature(random);
    const auto s = std::span{twin.signature.bytes}.last<32>();
    std::vector<SignedHash> twins;
    for (Number each = number_of(s) + group_order; each >> 256 == 0; each += group_order) {
        write_number(each, s);
        twins.push_back(twin);
    }
    ASSERT_TRUE(does_equation_hold(twins.front()));
    expect_refused(twins, random);
}

/// Returns all 14 encodings of the points of small order: the canonical ones, those with a sign
/// for x = 0, and those with y + p for y.
std::vector<KnownPoint> small_points() {
    std::vector<KnownPoint> points;
    const Number sign = Number{1} << 255;
    for (unsigned small = 0; small < 8; ++small) {
        const Number canonical = number_of(encoded(small_point(small)));
        std::vector<Number> encodings{canonical};
        if (small % 4 == 0) encodings.push_back(canonical + sign);
        for (const Number& each : encodings) {
            points.push_back({0, small, bytes_of(each)});
            if (each % sign < 19) points.push_back({0, small, bytes_of(each + field_size)});
        }
    }
    return points;
}

TEST(SignatureEdgeCases, KeysOfSmallOrderAreRefusedOnEveryPath) {
    Random random{42};
    const KnownPoint r{random_scalar(random)};
    std::vector<SignedHash> forged;
    for (const KnownPoint& a : small_points()) {
        forged.push_back(signed_with(a, r, true, random));
        ASSERT_TRUE(does_equation_hold(forged.back())) << to_hex(a.bytes);
    }
    ASSERT_EQ(forged.size(), 14U);
    expect_refused(forged, random);
}

TEST(SignatureEdgeCases, NoncesOfSmallOrderAreRefusedOnEveryPath) {
    Random random{43};
    const KnownPoint a{random_scalar(random), 1};
    std::vector<SignedHash> forged;
    for (const KnownPoint& r : small_points()) forged.push_back(signed_with(a, r, true, random));
    ASSERT_EQ(std::ranges::count_if(forged, does_equation_hold), 8) << "the canonical ones";
    expect_refused(forged, random);
}

// Nobody knows the logarithm of a point of large order with y < 19, so no equation holds here.
TEST(SignatureEdgeCases, EncodingsFromPOnAreRefusedOnEveryPath) {
    Random random{44};
    std::vector<SignedHash> signatures;
    for (unsigned y = 0; y < 19; ++y) {
        const PointBytes bytes = bytes_of(field_size + y + (Number{random.below(2)} << 255));
        signatures.push_back(random_signature(random));
        signatures.back().key.bytes = bytes;
        signatures.push_back(random_signature(random));
        std::ranges::copy(bytes, signatures.back().signature.bytes.begin());
    }
    expect_refused(signatures, random);
}

TEST(SignatureEdgeCases, PointsOfMixedOrderNeedTheEquationWithoutTheCofactorOnEveryPath) {
    Random random{45};
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    const auto add = [&](const KnownPoint& a, const KnownPoint& r, bool is_exact) {
        signatures.push_back(signed_with(a, r, is_exact, random));
        expected.push_back(is_exact);
    };
    const KnownPoint plain{random_scalar(random)};
    for (unsigned small = 1; small < 8; ++small) {
        const KnownPoint a{random_scalar(random), small};
        const KnownPoint r{random_scalar(random), small};
        for (const bool is_exact : {false, true}) add(a, small % 2 == 0 ? plain : r, is_exact);
        add(plain, r, false);
    }
    EXPECT_EQ(slow_verdicts(signatures), expected);
    expect_verdicts(signatures, expected);
}

// The sum meets the point that is added to it, its negative, or the neutral point.
TEST(SignatureEdgeCases, SmallMultiplesOfTheBasePointAreValidOnEveryPath) {
    Random random{46};
    const std::array<KnownPoint, 3> points{{{1}, {2}, {group_order - 1}}};
    std::vector<SignedHash> signatures;
    for (const KnownPoint& a : points)
        for (const KnownPoint& r : points) signatures.push_back(signed_with(a, r, true, random));
    const std::vector expected(signatures.size(), true);
    EXPECT_EQ(slow_verdicts(signatures), expected);
    expect_verdicts(signatures, expected);
}

// A hash decides k, so only equations can have extreme numbers in every position and still hold.

signatures::Equation equation_with(const SlowPoint& a, const SlowPoint& r, const Number& s,
                                   const Number& k) {
    signatures::Equation equation{.a = PublicKey{encoded(a)}, .r_and_s = {}, .k = {bytes_of(k)}};
    std::ranges::copy(encoded(r), equation.r_and_s.bytes.begin());
    write_number(s, std::span{equation.r_and_s.bytes}.last<32>());
    return equation;
}

SlowPoint operator-(const SlowPoint& p, const SlowPoint& q) {
    return p + SlowPoint{.x = in_field(-q.x), .y = q.y, .z = q.z};
}

/// Checks that the equations hold on every path, and do not with the other sign of R.
void expect_to_hold(std::span<const signatures::Equation> true_ones) {
    std::vector<signatures::Equation> plain;
    std::vector<signatures::Equation> with_tables;
    std::vector<std::unique_ptr<const KeyMultiples>> tables;
    std::vector<bool> expected;
    for (signatures::Equation each : true_ones) {
        const KeyMultiples* table = tables.emplace_back(multiples_of(each.a)).get();
        ASSERT_NE(table, nullptr);
        for (const bool holds : {true, false}) {
            plain.push_back(each);
            with_tables.emplace_back(each).multiples = table;
            expected.push_back(holds);
            each.r_and_s.bytes[31] ^= 0x80U;
        }
    }
    for (const auto& [name, kernel] : tested_kernels()) {
        EXPECT_EQ(evaluated(*kernel, plain), expected) << name;
        EXPECT_EQ(evaluated(*kernel, with_tables), expected) << name << " with tables";
    }
}

TEST(SignatureEdgeCases, EquationsHoldForPointsWithEmptyAndFullLimbs) {
    std::vector<signatures::Equation> equations;
    for (unsigned full = 0; full < 32; ++full) {
        signatures::Limbs limbs{};
        for (unsigned i = 0; i < 5; ++i) limbs[i] = (full >> i & 1U) * signatures::limb_mask;
        // The nearest point, whose y differs in the lowest bits only.
        Number y = value_of(limbs);
        std::optional<SlowPoint> point;
        while (!(point = decoded(bytes_of(y)))) y += full % 2 == 0 ? 1 : -1;
        const SlowPoint s_b = Number{full} * slow_base;
        equations.push_back(equation_with(*point, s_b - Number{48} * *point, full, 48));
        equations.push_back(equation_with(s_b - *point, *point, full, 1));
    }
    expect_to_hold(equations);
}

TEST(SignatureEdgeCases, EquationsHoldForExtremeDigits) {
    const auto in_each_position = [](unsigned digit, unsigned bits) {
        Number number = 0;
        for (unsigned position = 0; position < 250; position += bits)
            number += Number{digit} << position;
        return number;
    };
    const std::array<Number, 8> numbers{0,
                                        1,
                                        group_order - 1,
                                        (Number{1} << 252) - 1,
                                        in_each_position(15, 5),
                                        in_each_position(15, 5) + 1,  // each digit is -16
                                        in_each_position(511, 10),
                                        in_each_position(511, 10) + 1};
    // With A = B, the two products cancel where S = k.
    std::vector<SlowPoint> products;
    for (const Number& each : numbers) products.push_back(each * slow_base);
    std::vector<signatures::Equation> equations;
    for (std::size_t s = 0; s < numbers.size(); ++s) {
        for (const std::size_t k : {std::size_t{0}, s, (s + 1) % numbers.size()})
            equations.push_back(
                equation_with(slow_base, products[s] - products[k], numbers[s], numbers[k]));
    }
    expect_to_hold(equations);
}

}  // namespace
}  // namespace bezant::test
