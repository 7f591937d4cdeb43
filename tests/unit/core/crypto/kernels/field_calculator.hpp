// SPDX-License-Identifier: Apache-2.0
#pragma once

// A file that includes this has defined BEZANT_KERNEL_TARGET.

#include "core/crypto/signatures/evaluation.hpp"
#include "tests/unit/core/crypto/kernels/kernels.hpp"

namespace bezant::test {

namespace {

template <class Field, class Element = typename Field::Element>
BEZANT_KERNEL_TARGET Element applied(FieldOperation operation, const Element& a, const Element& b) {
    switch (operation) {
        case FieldOperation::sum:
            return Field::sum(a, b);
        case FieldOperation::difference:
            return Field::difference(a, b);
        case FieldOperation::product:
            return Field::product(a, b);
        case FieldOperation::square:
            return Field::square(a);
        case FieldOperation::widen:
            return Field::widen(a);
        case FieldOperation::plus:
            return Field::plus(a, b);
        case FieldOperation::minus:
            return Field::minus(a, b);
        case FieldOperation::factor:
            return Field::factor(a);
        case FieldOperation::reduce:
            return Field::reduce(a);
        case FieldOperation::canonical:
            return signatures::Curve<Field>::canonical(a);
        case FieldOperation::inverse:
            return signatures::Curve<Field>::inverse(a);
    }
    CHECK(false, "every operation has a function");
}

/// The `FieldCalculator` of a field.
template <class Field>
BEZANT_KERNEL_TARGET std::vector<signatures::Limbs> calculate_in_lanes(
    FieldOperation operation, std::span<const Operands> operands) {
    using Lanes = signatures::Evaluation<Field>;
    std::vector<signatures::Limbs> results(operands.size());
    for (std::size_t group = 0; group * Field::lanes < operands.size(); ++group) {
        const auto some = Lanes::group(operands, group);
        typename Field::Element a, b;
        for (unsigned i = 0; i < 5; ++i) {
            typename Lanes::Row of_a{}, of_b{};
            for (std::size_t lane = 0; lane < some.size(); ++lane) {
                of_a.lane[lane] = some[lane].a[i];
                of_b.lane[lane] = some[lane].b[i];
            }
            a[i] = Lanes::load(of_a);
            b[i] = Lanes::load(of_b);
        }
        const auto result = applied<Field>(operation, a, b);
        for (unsigned i = 0; i < 5; ++i) {
            for (std::size_t lane = 0; lane < some.size(); ++lane)
                results[group * Field::lanes + lane][i] = Lanes::store(result[i]).lane[lane];
        }
    }
    return results;
}

}  // namespace

}  // namespace bezant::test
