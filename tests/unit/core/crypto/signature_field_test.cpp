// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <cfenv>
#include <functional>

#include "core/crypto/signatures/scalar_curve.hpp"
// It defines BEZANT_KERNEL_TARGET, so it comes first.
#include "core/crypto/signatures/evaluation.hpp"
#include "tests/unit/core/crypto/signature_paths.hpp"
#include "tests/unit/core/crypto/slow_ed25519.hpp"

namespace bezant::test {
namespace {

using signatures::limb_mask;
using signatures::LimbBounds;
using signatures::Limbs;
using signatures::reduced_max;

struct TestedField {
    std::string_view name;
    FieldCalculator* calculate;
    LimbBounds bounds;
};

std::vector<TestedField> tested_fields() {
    std::vector<TestedField> fields{
        {"scalar", calculate_with_scalar_field, signatures::scalar_bounds},
        {"emulated avx512", calculate_with_emulated_avx512_field, signatures::vector_bounds}};
#if defined(__x86_64__)
    if (has_avx2_kernel())
        fields.push_back({"avx2", calculate_with_avx2_field, signatures::vector_bounds});
#endif
    return fields;
}

/// The largest limbs that an operation takes and returns, and what it calculates. `b_max` is 0 if
/// it has one operand.
struct Contract {
    FieldOperation operation;
    std::uint64_t a_max, b_max, result_max;
    std::function<Number(const Number&, const Number&)> exact;
};

std::vector<Contract> contracts_of(const LimbBounds& bounds) {
    const auto [factor_max, product_max, wide_max] = bounds;
    const auto same = [](const Number& a, const Number&) { return a; };
    const auto squared = [](const Number& a, const Number&) { return a * a; };
    using enum FieldOperation;
    return {{sum, reduced_max, reduced_max, factor_max, std::plus{}},
            {difference, reduced_max, reduced_max, factor_max, std::minus{}},
            {product, factor_max, factor_max, product_max, std::multiplies{}},
            {square, factor_max, 0, product_max, squared},
            {widen, reduced_max, 0, product_max, same},
            {plus, 2 * product_max, product_max, 3 * product_max, std::plus{}},
            {minus, 3 * product_max, 2 * product_max, wide_max, std::minus{}},
            {factor, product_max, 0, reduced_max, same},
            {factor, wide_max, 0, factor_max, same},
            {reduce, ~std::uint64_t{0}, 0, reduced_max, same},
            {canonical, reduced_max, 0, limb_mask, same}};
}

Limbs all_limbs(std::uint64_t limb) { return {limb, limb, limb, limb, limb}; }

/// Returns limbs at the bound and at the carry. The products of some are just above a multiple of
/// 2^51, just below, or halfway, so that rounding moves them farthest.
std::vector<std::uint64_t> extreme_limbs(std::uint64_t max) {
    if (max == 0) return {0};
    constexpr std::uint64_t carry = limb_mask + 1;
    return {0, 1, carry / 2, carry / 2 + 1, limb_mask, carry, carry + 1, max - 1, max};
}

std::vector<Operands> extreme_operands(const Contract& contract, Random& random) {
    std::vector<Operands> operands;
    const auto of_a = extreme_limbs(contract.a_max);
    const auto of_b = extreme_limbs(contract.b_max);
    for (const std::uint64_t a : of_a)
        for (const std::uint64_t b : of_b) operands.push_back({all_limbs(a), all_limbs(b)});
    // The numbers from p - 1 to 2^255 + 20, and the same with a carry out of the highest limb.
    for (std::uint64_t low = limb_mask - 19; low <= limb_mask + 21; ++low) {
        operands.push_back({{low, limb_mask, limb_mask, limb_mask, limb_mask}, {}});
        operands.push_back({{low, limb_mask, limb_mask, limb_mask, limb_mask + 1}, {}});
    }
    for (std::size_t turn = 0; turn < seeds_to_try(1'000); ++turn) {
        const auto limb = [&](const std::vector<std::uint64_t>& extreme) {
            const std::uint64_t max = extreme.back();
            if (turn % 3 == 0 || max == 0) return random.below(2) * max;
            return turn % 3 == 1 ? random.pick(extreme) : random.below(max);
        };
        Operands& each = operands.emplace_back();
        for (unsigned i = 0; i < 5; ++i) each.a[i] = limb(of_a);
        for (unsigned i = 0; i < 5; ++i) each.b[i] = limb(of_b);
    }
    return operands;
}

void expect_contract(const TestedField& field, const Contract& contract, int rounding) {
    Random random{71};
    const std::vector<Operands> operands = extreme_operands(contract, random);
    ASSERT_EQ(std::fesetround(rounding), 0);
    const std::vector<Limbs> results = field.calculate(contract.operation, operands);
    std::fesetround(FE_TONEAREST);
    for (std::size_t i = 0; i < operands.size(); ++i) {
        const auto& [a, b] = operands[i];
        const Number found = value_of(results[i]);
        const bool is_canonical = contract.operation == FieldOperation::canonical;
        ASSERT_TRUE(std::ranges::max(results[i]) <= contract.result_max &&
                    (is_canonical ? found : in_field(found)) ==
                        in_field(contract.exact(value_of(a), value_of(b))))
            << field.name << ", operation " << std::to_underlying(contract.operation)
            << ", rounding " << rounding << ": "
            << testing::PrintToString(std::array{a, b, results[i]});
    }
}

TEST(SignatureField, OperationsAgreeWithLargeIntegersAtTheirBounds) {
    for (const TestedField& field : tested_fields())
        for (const Contract& each : contracts_of(field.bounds))
            expect_contract(field, each, FE_TONEAREST);
}

TEST(SignatureField, ProductsAreExactAndWithinTheirBoundsInEveryRoundingMode) {
    for (const TestedField& field : tested_fields()) {
        for (const Contract& each : contracts_of(field.bounds)) {
            if (each.operation != FieldOperation::product &&
                each.operation != FieldOperation::square)
                continue;
            for (const int rounding : {FE_UPWARD, FE_DOWNWARD, FE_TOWARDZERO})
                expect_contract(field, each, rounding);
        }
    }
}

TEST(SignatureField, AZeroSpoilsNoInverseInAnotherLane) {
    const Limbs p{limb_mask - 18, limb_mask, limb_mask, limb_mask, limb_mask};
    std::vector<Operands> operands{{p, {}}};
    for (const std::uint64_t limb : extreme_limbs(reduced_max))
        operands.push_back({all_limbs(limb), {}});
    for (const TestedField& field : tested_fields()) {
        const std::vector<Limbs> inverses = field.calculate(FieldOperation::inverse, operands);
        for (std::size_t i = 0; i < operands.size(); ++i) {
            EXPECT_EQ(in_field(value_of(inverses[i])), inverse_in_field(value_of(operands[i].a)))
                << field.name << " " << i;
        }
    }
}

/// Calculates with bounds in place of numbers: each operation checks its operands by its contract,
/// and returns the largest limbs that the contract allows.
template <LimbBounds of_field>
struct WorstCaseField : signatures::ScalarField {
    static Limbs worst(FieldOperation operation, const Limbs& a, const Limbs& b = {}) {
        static const std::vector<Contract> contracts = contracts_of(of_field);
        const auto found = std::ranges::find_if(contracts, [&](const Contract& each) {
            return each.operation == operation && std::ranges::max(a) <= each.a_max &&
                   std::ranges::max(b) <= each.b_max;
        });
        if (found != contracts.end()) return all_limbs(found->result_max);
        ADD_FAILURE() << "too large for operation " << std::to_underlying(operation);
        return {};
    }
    using Operation = FieldOperation;
    static Limbs sum(const Limbs& a, const Limbs& b) { return worst(Operation::sum, a, b); }
    static Limbs difference(const Limbs& a, const Limbs& b) {
        return worst(Operation::difference, a, b);
    }
    static Limbs product(const Limbs& a, const Limbs& b) { return worst(Operation::product, a, b); }
    static Limbs square(const Limbs& a) { return worst(Operation::square, a); }
    static Limbs widen(const Limbs& a) { return worst(Operation::widen, a); }
    static Limbs plus(const Limbs& a, const Limbs& b) {
        worst(Operation::plus, a, b);
        return all_limbs(std::ranges::max(a) + std::ranges::max(b));
    }
    static Limbs minus(const Limbs& a, const Limbs& b) { return worst(Operation::minus, a, b); }
    static Limbs factor(const Limbs& a) { return worst(Operation::factor, a); }
    static Limbs reduce(const Limbs& a) { return worst(Operation::reduce, a); }
    static Limbs choose(Word, const Limbs& a, const Limbs& b) {
        return all_limbs(std::max(std::ranges::max(a), std::ranges::max(b)));
    }
};

// Which operations follow each other does not depend on the numbers. So this holds for all inputs.
TEST(SignatureField, FormulasStayWithinTheBoundsInTheWorstCase) {
    Random random{72};
    std::array<signatures::Equation, 2> equations;
    equations.fill(equation_of(random_signature(random)));
    const auto table = multiples_of(equations[1].a);
    equations[1].multiples = table.get();
    for (const signatures::KernelFunctions& kernel :
         {signatures::functions_of<WorstCaseField<signatures::scalar_bounds>>(),
          signatures::functions_of<WorstCaseField<signatures::vector_bounds>>()}) {
        (void)evaluated(kernel, equations);
        const auto [x, y, z] = kernel.multiply_base(equations[0].k);
        for (const Limbs& each : {x, y, z}) EXPECT_LE(std::ranges::max(each), reduced_max);
    }
}

#if defined(_GLIBCXX_ASSERTIONS)
TEST(SignatureFieldDeathTest, ALimbAboveItsBoundStopsABuildForDebugging) {
    Random random{73};
    for (const TestedField& field : tested_fields()) {
        const auto expect_death = [&](FieldOperation operation, Limbs Operands::* operand,
                                      std::uint64_t max) {
            std::array<Operands, 8> operands{};
            random.pick(random.pick(operands).*operand) = max + 1;
            EXPECT_DEATH(field.calculate(operation, operands), "limbs are within their bounds")
                << field.name << ", operation " << std::to_underlying(operation);
        };
        for (const Contract& each : contracts_of(field.bounds)) {
            const bool takes_more =
                each.operation == FieldOperation::reduce ||
                (each.operation == FieldOperation::factor && each.a_max < field.bounds.wide_max);
            if (!takes_more) expect_death(each.operation, &Operands::a, each.a_max);
            if (each.b_max > 0) expect_death(each.operation, &Operands::b, each.b_max);
        }
    }
}
#endif

}  // namespace
}  // namespace bezant::test
