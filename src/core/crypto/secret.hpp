// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"

namespace bezant {

/// Overwrites the bytes with zeros. The compiler cannot remove this, even if it can prove that they
/// are never read again.
void wipe(std::span<Byte> secret);

/// N secret bytes, wiped when they go out of scope. Each copy is wiped at its own end. There is no
/// comparison and no conversion to text, so that neither happens by accident.
template <std::size_t N>
class SecretBytes {
public:
    SecretBytes() = default;
    explicit SecretBytes(std::span<const Byte, N> source) {
        std::ranges::copy(source, bytes_.begin());
    }
    SecretBytes(const SecretBytes&) = default;
    SecretBytes& operator=(const SecretBytes&) = default;
    ~SecretBytes() { wipe(bytes_); }

    [[nodiscard]] std::span<const Byte, N> view() const { return bytes_; }
    [[nodiscard]] std::span<Byte, N> writable() { return bytes_; }

private:
    std::array<Byte, N> bytes_{};
};

/// An allocator that wipes memory before it frees it, so that a vector that grows leaves no copy
/// behind. `Source` provides the memory.
template <class T, class Source = std::allocator<T>>
class WipingAllocator {
public:
    using value_type = T;

    [[nodiscard]] T* allocate(std::size_t count) { return source_.allocate(count); }
    void deallocate(T* memory, std::size_t count) {
        wipe({reinterpret_cast<Byte*>(memory), count * sizeof(T)});
        source_.deallocate(memory, count);
    }

    friend bool operator==(const WipingAllocator&, const WipingAllocator&) = default;

private:
    Source source_;
};

/// A secret of any length. Its memory is wiped when it goes out of scope and when it is
/// reallocated.
using SecretBuffer = std::vector<Byte, WipingAllocator<Byte>>;

inline SecretBuffer secret_copy(ByteView source) { return {source.begin(), source.end()}; }

/// Returns a view of a secret text. The buffer must outlive the view.
inline std::string_view as_text(const SecretBuffer& text) {
    return {reinterpret_cast<const char*>(text.data()), text.size()};
}

}  // namespace bezant
