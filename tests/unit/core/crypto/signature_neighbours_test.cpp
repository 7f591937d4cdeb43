// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "core/base/hex.hpp"
#include "core/crypto/ed25519_encoding.hpp"
#include "core/crypto/signatures/scalar_curve.hpp"
// It defines BEZANT_KERNEL_TARGET, so it comes first.
#include "core/crypto/signatures/evaluation.hpp"
#include "tests/unit/core/crypto/signature_paths.hpp"
#include "tests/unit/core/crypto/slow_ed25519.hpp"

namespace bezant::test {
namespace {

using signatures::Equation;
using signatures::ScalarCurve;

/// A y for which the curve has no x, and whose multiple has Z = 0 when it is calculated so.
struct ZeroKey {
    std::string_view y;
    Byte additions;  ///< of the point to itself: they make the entries of its table
    unsigned doublings;
};

// For such a y, `complete` returns an x with x^2 = +-sqrt(-1) (y^2 - 1) / (d y^2 + 1). With that,
// the Z of each multiple is a polynomial in y, and these are roots. So is -y, with either sign.
constexpr auto zero_keys = std::to_array<ZeroKey>({
    {"78797ebd777691deaf33a223aa526076bf1311ae6f15f9b485d464dc4af9c425", 3, 0},
    {"f57835397e43044d79411f5b9aeb2323fef0cb3a5e85b8728c3aa765e1904b2b", 4, 0},
    {"ef2945cc5383c154c6af5956a5d72edc9afe26305e08b955b5aef94077b8e608", 0, 2},
    {"ba25f64ba65cce75ef88ed2e496a8fb939c06ca9ab0b4f7c3e27ad474793fe09", 0, 4},
    {"a01f48cfeb797c2755eef9b3497bae1e095f6ded5b79b04f2e813220f34dfe0d", 0, 4},
});

std::vector<PublicKey> encodings_of(const ZeroKey& key) {
    const Number y = number_of(from_hex(key.y).value());
    const Number sign = Number{1} << 255;
    std::vector<PublicKey> keys;
    for (const Number& each : {y, y + sign, field_size - y, field_size - y + sign})
        write_number(each, keys.emplace_back().bytes);
    return keys;
}

/// Returns a signature with S = 0 whose k begins with the digit that selects the key's multiple. An
/// entry of the table with Z = 0, added to the neutral point, leaves Z = 0 to the end.
SignedHash signature_reaching_zero(const PublicKey& key, const ZeroKey& how, Random& random) {
    SignedHash made = random_signature(random);
    made.key = key;
    std::ranges::fill(std::span{made.signature.bytes}.last<32>(), 0);
    for (;;) {
        const signatures::Scalar k = equation_of(made).k;
        if (k.bytes[31] == 0 && k.bytes[30] >> 3U == 4 * (how.additions + 1)) return made;
        made.message = random_fixed<Hash256>(random);
    }
}

TEST(SignatureNeighbours, TheConstructedKeysGiveZeroAndGetNoTable) {
    Random random{51};
    for (const ZeroKey& how : zero_keys) {
        for (const PublicKey& key : encodings_of(how)) {
            SCOPED_TRACE(to_hex(key.view()));
            const signatures::Words words = signatures::words_of(key.bytes);
            ScalarCurve::Point point{.x = {}, .y = signatures::limbs_of(words), .z = {1}, .t = {}};
            EXPECT_EQ(ScalarCurve::complete(point, words[3] >> 63U), 0U);
            const auto addend = ScalarCurve::addend_of(point);
            for (unsigned i = 0; i < how.additions; ++i)
                ScalarCurve::add<true, true>(point, addend);
            for (unsigned i = 0; i < how.doublings; ++i) ScalarCurve::double_point<true>(point);
            EXPECT_EQ(in_field(value_of(point.z)), 0);
            EXPECT_EQ(multiples_of(key), nullptr);

            const SignedHash made = signature_reaching_zero(key, how, random);
            EXPECT_TRUE(has_valid_encoding(made.key, made.signature));
            const auto result = signatures::Evaluation<signatures::ScalarField>::calculate(
                std::array{equation_of(made)});
            EXPECT_EQ(in_field(value_of(result.z)) == 0, how.additions > 0);
        }
    }
}

/// As many valid signatures as the widest kernel inverts at once, and tables of their keys.
class ValidNeighbours : public testing::Test {
protected:
    ValidNeighbours() {
        for (int i = 0; i < 64; ++i) {
            plain.push_back(random_signature(random));
            with_tables.push_back(plain.back());
            with_tables.back().multiples =
                tables.emplace_back(multiples_of(plain.back().key)).get();
        }
    }

    /// Puts the false equations into every position, one in nine at a time, so that no two of them
    /// share a lane of a vector. Checks that the valid ones around them hold.
    static void expect_no_harm(std::span<const SignedHash> valid, std::span<const Equation> bad) {
        std::size_t next = 0;
        for (std::size_t first = 0; first < 9; ++first) {
            std::vector<Equation> equations;
            std::vector<bool> expected;
            for (std::size_t i = 0; i < valid.size(); ++i) {
                expected.push_back(i % 9 != first);
                equations.push_back(expected[i] ? equation_of(valid[i]) : bad[next++ % bad.size()]);
            }
            for (const auto& [name, kernel] : tested_kernels())
                EXPECT_EQ(evaluated(*kernel, equations), expected) << name << " from " << first;
        }
    }

    /// Returns signatures with all constructed keys, or only those that end with Z = 0.
    std::vector<SignedHash> with_zero_keys(bool only_to_the_end) {
        std::vector<SignedHash> signatures;
        for (const ZeroKey& how : zero_keys) {
            if (only_to_the_end && how.additions == 0) continue;
            for (const PublicKey& key : encodings_of(how))
                signatures.push_back(signature_reaching_zero(key, how, random));
        }
        return signatures;
    }

    Random random{52};
    std::vector<SignedHash> plain;
    std::vector<SignedHash> with_tables;
    std::vector<std::unique_ptr<const KeyMultiples>> tables;
};

TEST_F(ValidNeighbours, AreAcceptedBesideKeysThatGiveZeroOnEveryPath) {
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    for (const SignedHash& each : with_zero_keys(false)) {
        signatures.insert(signatures.end(), {each, random.pick(plain), random.pick(plain)});
        expected.insert(expected.end(), {false, true, true});
    }
    expect_verdicts(signatures, expected);
}

TEST_F(ValidNeighbours, HoldWhereverAKeyGivesZero) {
    std::vector<Equation> bad;
    for (const SignedHash& each : with_zero_keys(true)) bad.push_back(equation_of(each));
    expect_no_harm(plain, bad);
    expect_no_harm(with_tables, bad);
}

// No key has this table. X, Y and Z are 0 with it, which is not the point with y = 0 either.
TEST_F(ValidNeighbours, HoldWhereverATableGivesZero) {
    const auto zeros = std::make_unique<KeyMultiples>();
    expect_no_harm(with_tables, std::array{Equation{{}, {}, {}, zeros.get()}});
}

// Among these are y = 0, limbs with all bits set, y above p, and the largest S.
TEST_F(ValidNeighbours, HoldBesideEmptyAndFullBytes) {
    std::vector<Equation> bad;
    for (unsigned bits = 0; bits < 8; ++bits) {
        const auto fill = [&](std::span<Byte> part, unsigned bit) {
            std::ranges::fill(part, (bits >> bit & 1U) != 0 ? Byte{0xff} : Byte{0});
        };
        Equation& equation = bad.emplace_back();
        fill(equation.a.bytes, 0);
        fill(std::span{equation.r_and_s.bytes}.first<32>(), 1);
        fill(std::span{equation.r_and_s.bytes}.last<32>(), 2);
        write_number(group_order - 1, equation.k.bytes);
    }
    expect_no_harm(plain, bad);
}

}  // namespace
}  // namespace bezant::test
