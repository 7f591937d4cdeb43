// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>
#include <algorithm>
#include <fstream>
#include "core/crypto/mining_kernel.hpp"
#include "core/crypto/signature_batch.hpp"

namespace bezant {
namespace {

/// What Linux says of the first processor.
class AvailableKernels : public testing::Test {
protected:
    void SetUp() override {
        std::ifstream file{"/proc/cpuinfo"};
        while (std::getline(file, flags_) && !flags_.starts_with("flags")) {
        }
        if (!flags_.starts_with("flags")) GTEST_SKIP() << "this is no x86 under Linux";
    }
    [[nodiscard]] bool has(const std::string& flag) const {
        return (flags_ + " ").contains(" " + flag + " ");
    }

private:
    std::string flags_;
};

TEST_F(AvailableKernels, OfMiningAreAllThatTheProcessorCanRun) {
    const auto is_used = [](Kernel kernel) {
        return std::ranges::count(available_kernels(), kernel) == 1;
    };
    EXPECT_EQ(is_used(Kernel::avx2), has("avx2"));
    EXPECT_EQ(is_used(Kernel::sha_ni), has("sha_ni"));
    EXPECT_EQ(is_used(Kernel::avx512), has("avx512f"));
}

TEST_F(AvailableKernels, OfSignaturesAreAllThatTheProcessorCanRun) {
    const auto is_used = [](SignatureKernel kernel) {
        return std::ranges::count(available_signature_kernels(), kernel) == 1;
    };
    EXPECT_EQ(is_used(SignatureKernel::avx2), has("avx2") && has("fma"));
    EXPECT_EQ(is_used(SignatureKernel::avx512), has("avx512dq") && has("avx512ifma"));
}

}  // namespace
}  // namespace bezant
