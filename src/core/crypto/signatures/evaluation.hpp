// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <bit>
#include <span>

#include "core/crypto/signatures/curve.hpp"
#include "core/crypto/signatures/equations.hpp"
#include "core/crypto/signatures/multiples.hpp"
#include "core/crypto/signatures/sha512_lanes.hpp"

namespace bezant::signatures {

namespace {

/// Evaluates equations, one in each lane of `Field`. It calculates S B - k A and compares the
/// encoding with R, so R need not be decoded.
template <class Field>
struct Evaluation {
    using C = Curve<Field>;
    using Word = typename C::Word;
    using Element = typename C::Element;
    using Point = typename C::Point;
    using Addend = typename C::Addend;
    static constexpr unsigned lanes = Field::lanes;

    /// One 64-bit number for each lane.
    struct alignas(sizeof(Word)) Row {
        std::array<std::uint64_t, lanes> lane;
    };

    BEZANT_KERNEL_INLINE static Word load(const Row& row) {
        Word word;
        __builtin_memcpy(&word, row.lane.data(), sizeof(word));
        return word;
    }

    BEZANT_KERNEL_INLINE static Row store(const Word& word) {
        Row row;
        __builtin_memcpy(row.lane.data(), &word, sizeof(word));
        return row;
    }

    /// An encoded point, or the part of a signature that is one, in each lane.
    struct Encodings {
        std::array<Row, 5> y;
        Row sign;

        void set(unsigned lane, std::span<const Byte, 32> bytes) {
            const Words words = words_of(bytes);
            const Limbs limbs = limbs_of(words);
            for (unsigned i = 0; i < 5; ++i) y[i].lane[lane] = limbs[i];
            sign.lane[lane] = words[3] >> 63U;
        }
        BEZANT_KERNEL_INLINE Element y_words() const {
            Element words;
            for (unsigned i = 0; i < 5; ++i) words[i] = load(y[i]);
            return words;
        }
    };

    /// A digit in each lane: how often to add, and all bits set where to subtract.
    struct LaneDigits {
        std::array<std::uint32_t, lanes> size;
        Row is_negative;
    };

    /// The digits of a number in each lane, the lowest first.
    template <unsigned bits>
    struct Digits {
        std::array<LaneDigits, digit_count(bits)> positions;

        void set(unsigned lane, std::span<const Byte, 32> bytes) {
            each_digit<bits>(words_of(bytes), [&](unsigned position, int digit) {
                positions[position].size[lane] = static_cast<std::uint32_t>(std::abs(digit));
                positions[position].is_negative.lane[lane] = digit < 0 ? ~std::uint64_t{0} : 0;
            });
        }
    };

    /// A table of addends: the limbs of y + x, y - x, T and Z, and numbers that are not used.
    static constexpr std::size_t addend_size = (std::size_t{20} + lanes - 1) / lanes * lanes;
    struct alignas(sizeof(Word)) Entry {
        std::array<std::uint64_t, addend_size> numbers;
    };
    /// The points of the lanes times 0, 1, 2 and so on.
    using Multiples = std::array<std::array<Entry, lanes>, (1U << (key_digit_bits - 1)) + 1>;

    BEZANT_KERNEL_INLINE static void write(const Addend& addend, std::array<Entry, lanes>& to) {
        std::array<Word, addend_size> words{};
        for (unsigned i = 0; i < 5; ++i) {
            words[i] = addend.sum[i];
            words[5 + i] = addend.difference[i];
            words[10 + i] = addend.t[i];
            words[15 + i] = addend.z[i];
        }
        std::array<std::uint64_t*, lanes> entries;
        for (unsigned i = 0; i < lanes; ++i) entries[i] = &to[i].numbers[0];
        Field::write(words, entries);
    }
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static void set_multiples(Multiples& multiples,
                                                                     const Point& point) {
        const Element one = C::constant({1});
        write({.sum = one, .difference = one, .t = C::constant({}), .z = C::constant({2})},
              multiples[0]);
        const Addend first = C::addend_of(point);
        write(first, multiples[1]);
        Point sum = point;
        for (std::size_t i = 2; i < multiples.size(); ++i) {
            C::template add<true, true>(sum, first);
            write(C::addend_of(sum), multiples[i]);
        }
    }

    /// -(x, y) is (-x, y): y + x and y - x are swapped, and T changes its sign.
    template <std::size_t size>
    BEZANT_KERNEL_INLINE static Addend addend_in(const std::array<Word, size>& words,
                                                 const Row& is_negative) {
        const Word mask = load(is_negative);
        Element sum, difference, t, z;
        for (unsigned i = 0; i < 5; ++i) {
            sum[i] = words[i];
            difference[i] = words[5 + i];
            t[i] = words[10 + i];
            z[i] = words[size < 20 ? i : 15 + i];  // not used by points with Z = 1
        }
        return {.sum = Field::choose(mask, difference, sum),
                .difference = Field::choose(mask, sum, difference),
                .t = Field::choose(mask, Field::difference(C::constant({}), t), t),
                .z = z};
    }
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static void add_key(Point& sum,
                                                               const Multiples& multiples,
                                                               const LaneDigits& digits) {
        std::array<const std::uint64_t*, lanes> entries;
        for (unsigned i = 0; i < lanes; ++i)
            entries[i] = multiples[digits.size[i]][i].numbers.data();
        C::template add<false, true>(
            sum, addend_in(Field::template read<addend_size>(entries), digits.is_negative));
    }
    /// Adds or subtracts an entry of a table of points with Z = 1 in each lane.
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static void add_entries(
        Point& sum, const std::array<const std::uint64_t*, lanes>& entries,
        const Row& is_negative) {
        C::template add<true, false>(sum,
                                     addend_in(Field::template read<16>(entries), is_negative));
    }
    BEZANT_KERNEL_INLINE static void add_base(Point& sum, std::span<const BaseMultiple> multiples,
                                              const LaneDigits& digits) {
        std::array<const std::uint64_t*, lanes> entries;
        for (unsigned i = 0; i < lanes; ++i) entries[i] = multiples[digits.size[i]].data();
        add_entries(sum, entries, digits.is_negative);
    }
    /// Multiplies the point by 2^key_digit_bits.
    BEZANT_KERNEL_INLINE static void shift_by_digit(Point& point) {
        for (unsigned i = 1; i < key_digit_bits; ++i) C::template double_point<false>(point);
        C::template double_point<true>(point);
    }
    BEZANT_KERNEL_INLINE static Point neutral_point() {
        const Element zero = C::constant({});
        const Element one = C::constant({1});
        return {.x = zero, .y = one, .z = one, .t = zero};
    }

    /// What remains to be compared when the inverse of Z is known.
    struct Candidate {
        Element x, y, z;
        Word is_on_curve;
    };

    /// Lanes beyond the last equation repeat it.
    static const Equation& in_lane(std::span<const Equation> equations, unsigned lane) {
        return equations[std::min<std::size_t>(lane, equations.size() - 1)];
    }

    /// Calculates S B - k A by Straus' method.
    BEZANT_KERNEL_TARGET static Candidate calculate_by_doubling(
        std::span<const Equation> equations) {
        Encodings keys;
        Digits<key_digit_bits> key_digits;
        Digits<base_digit_bits> base_digits;
        for (unsigned lane = 0; lane < lanes; ++lane) {
            const Equation& equation = in_lane(equations, lane);
            keys.set(lane, equation.a.bytes);
            key_digits.set(lane, equation.k.bytes);
            base_digits.set(lane, std::span{equation.r_and_s.bytes}.template last<32>());
        }
        Point key = neutral_point();
        key.y = keys.y_words();
        // The other sign gives -A.
        const Word is_on_curve = C::complete(key, load(keys.sign) ^ 1);
        Multiples key_multiples;
        set_multiples(key_multiples, key);
        const DigitMultiples<base_digit_bits>& base = base_multiples();

        Point sum = neutral_point();
        for (unsigned position = digit_count(key_digit_bits); position-- > 0;) {
            if (position + 1 < digit_count(key_digit_bits)) shift_by_digit(sum);
            if (position % 2 == 0) add_base(sum, base, base_digits.positions[position / 2]);
            add_key(sum, key_multiples, key_digits.positions[position]);
        }
        return {.x = sum.x, .y = sum.y, .z = sum.z, .is_on_curve = is_on_curve};
    }

    /// Calculates S B - k A from the tables of the keys, which all equations must have.
    BEZANT_KERNEL_TARGET static Candidate calculate_by_tables(std::span<const Equation> equations) {
        std::array<const KeyMultiples*, lanes> keys;
        Digits<key_digit_bits> key_digits;
        Digits<position_digit_bits> base_digits;
        for (unsigned lane = 0; lane < lanes; ++lane) {
            const Equation& equation = in_lane(equations, lane);
            keys[lane] = equation.multiples;
            key_digits.set(lane, equation.k.bytes);
            base_digits.set(lane, std::span{equation.r_and_s.bytes}.template last<32>());
        }
        Point sum = neutral_point();
        for (unsigned first = digits_per_row; first-- > 0;) {
            for (unsigned position = first; position < key_digits.positions.size();
                 position += digits_per_row) {
                const LaneDigits& digits = key_digits.positions[position];
                std::array<const std::uint64_t*, lanes> entries;
                for (unsigned i = 0; i < lanes; ++i)
                    entries[i] = keys[i]->rows[position / digits_per_row][digits.size[i]].data();
                add_entries(sum, entries, digits.is_negative);
            }
            if (first > 0) shift_by_digit(sum);
        }
        const PositionMultiples& base = base_multiples_by_position();
        for (unsigned position = 0; position < base.size(); ++position)
            add_base(sum, base[position], base_digits.positions[position]);
        return {.x = sum.x, .y = sum.y, .z = sum.z, .is_on_curve = ~Word{}};
    }

    BEZANT_KERNEL_TARGET static Candidate calculate(std::span<const Equation> equations) {
        return std::ranges::all_of(equations, &Equation::has_table)
                   ? calculate_by_tables(equations)
                   : calculate_by_doubling(equations);
    }

    /// Refuses the lanes with Z = 0, and sets their Z to 1. Only a key that is not on the curve
    /// leads there, and a zero would spoil the inverses of all that share the inversion.
    BEZANT_KERNEL_TARGET static void make_invertible(Candidate& candidate) {
        const Word is_zero = C::is_zero(Field::widen(candidate.z));
        candidate.z = Field::choose(is_zero, C::constant({1}), candidate.z);
        candidate.is_on_curve &= ~is_zero;
    }

    BEZANT_KERNEL_TARGET static void compare(std::span<const Equation> equations,
                                             const Candidate& candidate, const Element& inverse,
                                             std::span<bool> verdicts) {
        const Element x = C::canonical(C::multiply(candidate.x, inverse));
        const Element y = C::canonical(C::multiply(candidate.y, inverse));
        Encodings expected{};
        for (unsigned lane = 0; lane < equations.size(); ++lane)
            expected.set(lane, std::span{equations[lane].r_and_s.bytes}.template first<32>());
        const Element expected_y = expected.y_words();
        Word differs = (x[0] & 1) ^ load(expected.sign);
        for (unsigned i = 0; i < 5; ++i) differs |= y[i] ^ expected_y[i];
        const Row holds = store(candidate.is_on_curve & Field::is_zero(differs));
        for (unsigned lane = 0; lane < equations.size(); ++lane)
            verdicts[lane] = holds.lane[lane] != 0;
    }

    /// Groups of lanes that share one inversion (Montgomery's method). Equations share nothing
    /// else, and no Z in it is 0, so each gets exactly the inverse that it would get alone.
    static constexpr std::size_t groups_max = 8;

    BEZANT_KERNEL_TARGET static void evaluate_groups(std::span<const Equation> equations,
                                                     std::span<bool> verdicts) {
        std::array<Candidate, groups_max> candidates;
        std::array<Element, groups_max> products;  // of all Z up to this one
        const std::size_t count = (equations.size() + lanes - 1) / lanes;
        for (std::size_t i = 0; i < count; ++i) {
            candidates[i] = calculate(group(equations, i));
            make_invertible(candidates[i]);
            products[i] = i == 0 ? candidates[i].z : C::multiply(products[i - 1], candidates[i].z);
        }
        Element inverse = C::inverse(products[count - 1]);
        for (std::size_t i = count; i-- > 0;) {
            compare(group(equations, i), candidates[i],
                    i == 0 ? inverse : C::multiply(inverse, products[i - 1]), group(verdicts, i));
            inverse = C::multiply(inverse, candidates[i].z);
        }
    }
    /// Returns what the lanes take at a time, or what is left.
    template <class T>
    static std::span<T> group(std::span<T> all, std::size_t i) {
        return all.subspan(i * lanes, std::min<std::size_t>(lanes, all.size() - i * lanes));
    }

    BEZANT_KERNEL_TARGET static void evaluate(std::span<const Equation> equations,
                                              std::span<bool> verdicts) {
        while (!equations.empty()) {
            const std::size_t count = std::min(groups_max * lanes, equations.size());
            evaluate_groups(equations.first(count), verdicts);
            equations = equations.subspan(count);
            verdicts = verdicts.subspan(count);
        }
    }

    /// Each lane adds the digits at some positions, and then the lanes are added.
    BEZANT_KERNEL_TARGET static Fraction multiply_base(const Scalar& number) {
        constexpr unsigned positions = digit_count(position_digit_bits);
        std::array<int, (std::size_t{positions} + lanes - 1) / lanes * lanes> digits{};
        each_digit<position_digit_bits>(words_of(number.bytes), [&](unsigned position, int digit) {
            digits[position] = digit;
        });
        Point sum = neutral_point();
        for (unsigned first = 0; first < positions; first += lanes)
            add_positions(sum, first, std::span{digits}.subspan(first).template first<lanes>());
        for (unsigned distance = lanes / 2; distance > 0; distance /= 2) {
            const Point others{rotated(sum.x, distance), rotated(sum.y, distance),
                               rotated(sum.z, distance), rotated(sum.t, distance)};
            C::template add<true, true>(sum, C::addend_of(others));
        }
        return {first_lane(sum.x), first_lane(sum.y), first_lane(sum.z)};
    }
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static void add_positions(
        Point& sum, unsigned first, std::span<const int, lanes> digits) {
        const PositionMultiples& table = base_multiples_by_position();
        std::array<const std::uint64_t*, lanes> entries;
        Row is_negative;
        for (unsigned i = 0; i < lanes; ++i) {
            const std::size_t position = std::min<std::size_t>(first + i, table.size() - 1);
            entries[i] = table[position][static_cast<unsigned>(std::abs(digits[i]))].data();
            is_negative.lane[i] = digits[i] < 0 ? ~std::uint64_t{0} : 0;
        }
        add_entries(sum, entries, is_negative);
    }
    BEZANT_KERNEL_TARGET static Element rotated(const Element& element, unsigned distance) {
        Element result;
        for (unsigned i = 0; i < 5; ++i) {
            const Row row = store(element[i]);
            Row moved;
            for (unsigned lane = 0; lane < lanes; ++lane)
                moved.lane[lane] = row.lane[(lane + distance) % lanes];
            result[i] = load(moved);
        }
        return result;
    }
    BEZANT_KERNEL_TARGET static Limbs first_lane(const Element& element) {
        Limbs limbs;
        for (unsigned i = 0; i < 5; ++i) limbs[i] = store(element[i]).lane[0];
        return limbs;
    }

    /// R, A and the message have 96 bytes, so they fit into one block with the padding.
    BEZANT_KERNEL_TARGET static void hash(std::span<const SignedHash> signatures,
                                          std::span<Hash512> hashes) {
        for (std::size_t first = 0; first < signatures.size(); first += lanes) {
            const auto some = group(signatures, first / lanes);
            std::array<Row, 12> rows{};
            for (unsigned lane = 0; lane < some.size(); ++lane) {
                set_words(rows, lane, 0,
                          std::span{some[lane].signature.bytes}.template first<32>());
                set_words(rows, lane, 4, some[lane].key.bytes);
                set_words(rows, lane, 8, some[lane].message.bytes);
            }
            Sha512Lanes<Word> hasher{};
            for (unsigned i = 0; i < 12; ++i) hasher.schedule[i] = load(rows[i]);
            hasher.schedule[12] = Field::broadcast(std::uint64_t{1} << 63U);
            hasher.schedule[15] = Field::broadcast(96 * 8);
            const std::array<Word, 8> words = hasher.hash();
            for (unsigned i = 0; i < 8; ++i) {
                const Row row = store(words[i]);
                for (unsigned lane = 0; lane < some.size(); ++lane)
                    set_bytes(hashes[first + lane], i, row.lane[lane]);
            }
        }
    }
    static void set_words(std::array<Row, 12>& rows, unsigned lane, unsigned first,
                          std::span<const Byte, 32> bytes) {
        const Words words = words_of(bytes);
        for (unsigned i = 0; i < 4; ++i) rows[first + i].lane[lane] = std::byteswap(words[i]);
    }
    static void set_bytes(Hash512& hash, unsigned word, std::uint64_t value) {
        for (unsigned i = 0; i < 8; ++i)
            hash.bytes[8 * word + i] = static_cast<Byte>(value >> (56 - 8 * i));
    }
};

template <class Field>
constexpr KernelFunctions functions_of() {
    return {.evaluate = Evaluation<Field>::evaluate,
            .hash = Evaluation<Field>::hash,
            .multiply_base = Evaluation<Field>::multiply_base};
}

}  // namespace

}  // namespace bezant::signatures
