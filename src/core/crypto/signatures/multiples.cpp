// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/signatures/multiples.hpp"

#include <memory>
#include <optional>
#include <vector>

#include "core/base/check.hpp"
#include "core/crypto/signatures/scalar_curve.hpp"

namespace bezant::signatures {

namespace {

/// The point with y = 4/5 and an even x (RFC 8032, section 5.1).
ScalarCurve::Point base_point() {
    ScalarCurve::Point point{.x = {}, .y = {}, .z = {1}, .t = {}};
    point.y = ScalarCurve::multiply({4}, ScalarCurve::inverse({5}));
    const bool is_on_curve = ScalarCurve::complete(point, 0) != 0;
    CHECK(is_on_curve, "the base point is on the curve");
    return point;
}

/// Returns -A, or nothing if the key is not a point of the curve.
std::optional<ScalarCurve::Point> negative_of(const PublicKey& key) {
    const Words words = words_of(key.bytes);
    ScalarCurve::Point point{.x = {}, .y = limbs_of(words), .z = {1}, .t = {}};
    if (ScalarCurve::complete(point, (words[3] >> 63U) ^ 1U) == 0) return std::nullopt;
    return point;
}

BaseMultiple multiple_of(const ScalarCurve::Point& point, const Limbs& inverse_of_z) {
    const Limbs x = ScalarCurve::multiply(point.x, inverse_of_z);
    const Limbs y = ScalarCurve::multiply(point.y, inverse_of_z);
    const auto addend = ScalarCurve::addend_of({x, y, {1}, ScalarCurve::multiply(x, y)});
    BaseMultiple multiple{};
    auto to = multiple.begin();
    for (const Limbs& part : {addend.sum, addend.difference, addend.t})
        to = std::ranges::copy(ScalarCurve::canonical(part), to).out;
    return multiple;
}

/// Writes the point times 0, 1, 2 and so on. One inversion serves for all (Montgomery's method).
void write_multiples(const ScalarCurve::Point& point, std::span<BaseMultiple> multiples) {
    const auto addend = ScalarCurve::addend_of(point);
    ScalarCurve::Point sum{.x = {}, .y = {1}, .z = {1}, .t = {}};
    std::vector<ScalarCurve::Point> points;
    std::vector<Limbs> products{{1}};  // of all Z before this point
    for (std::size_t i = 0; i < multiples.size(); ++i) {
        points.push_back(sum);
        products.push_back(ScalarCurve::multiply(products.back(), sum.z));
        ScalarCurve::add<true, true>(sum, addend);
    }
    Limbs inverse = ScalarCurve::inverse(products.back());
    for (std::size_t i = multiples.size(); i-- > 0;) {
        multiples[i] = multiple_of(points[i], ScalarCurve::multiply(inverse, products[i]));
        inverse = ScalarCurve::multiply(inverse, points[i].z);
    }
}

std::unique_ptr<const DigitMultiples<base_digit_bits>> calculate() {
    auto multiples = std::make_unique<DigitMultiples<base_digit_bits>>();
    write_multiples(base_point(), *multiples);
    return multiples;
}

/// Fills each row with the multiples of a point, which is doubled `bits` times from row to row.
void write_rows(ScalarCurve::Point point, unsigned bits, auto& rows) {
    for (auto& row : rows) {
        write_multiples(point, row);
        for (unsigned i = 0; i < bits; ++i) ScalarCurve::double_point<true>(point);
    }
}

std::unique_ptr<const PositionMultiples> calculate_by_position() {
    auto table = std::make_unique<PositionMultiples>();
    write_rows(base_point(), position_digit_bits, *table);
    return table;
}

}  // namespace

const DigitMultiples<base_digit_bits>& base_multiples() {
    static const auto multiples = calculate();
    return *multiples;
}

const PositionMultiples& base_multiples_by_position() {
    static const auto multiples = calculate_by_position();
    return *multiples;
}

}  // namespace bezant::signatures

namespace bezant {

std::unique_ptr<const KeyMultiples> multiples_of(const PublicKey& key) {
    const auto point = signatures::negative_of(key);
    if (!point) return nullptr;
    auto multiples = std::make_unique<KeyMultiples>();
    multiples->key = key;
    signatures::write_rows(*point, signatures::digits_per_row * signatures::key_digit_bits,
                           multiples->rows);
    return multiples;
}

}  // namespace bezant
