// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/multiprecision/cpp_int.hpp>
#include <optional>

#include "core/base/random.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/crypto/hash.hpp"

namespace bezant::test {

// Ed25519 by the text of RFC 8032, section 5.1, with large integers. It is slow and obvious, and
// shares no code with the project's verification.

using Number = boost::multiprecision::number<boost::multiprecision::cpp_int_backend<>,
                                             boost::multiprecision::et_off>;

inline const Number field_size = (Number{1} << 255) - 19;
inline const Number group_order =
    (Number{1} << 252) + Number{"27742317777372353535851937790883648493"};

/// Returns the number modulo p, never negative.
inline Number in_field(const Number& number) {
    const Number rest = number % field_size;
    return rest < 0 ? Number{rest + field_size} : rest;
}
inline Number inverse_in_field(const Number& number) {
    return powm(in_field(number), Number{field_size - 2}, field_size);
}
inline const Number slow_d = in_field(-121665 * inverse_in_field(121666));

inline Number number_of(ByteView little_endian) {
    Number number = 0;
    for (std::size_t i = little_endian.size(); i-- > 0;) number = number << 8 | little_endian[i];
    return number;
}
inline void write_number(Number number, std::span<Byte> little_endian) {
    for (Byte& byte : little_endian) {
        byte = static_cast<Byte>(number & 255U);
        number >>= 8;
    }
}

/// Returns the number that limbs of 51 bits stand for.
inline Number value_of(const std::array<std::uint64_t, 5>& limbs) {
    Number sum = 0;
    for (std::size_t i = limbs.size(); i-- > 0;) sum = (sum << 51) + limbs[i];
    return sum;
}
inline Number random_scalar(Random& random) {
    Number number = 0;
    for (int i = 0; i < 4; ++i) number = number << 64 | random.next();
    return number % group_order;
}

/// A point in homogeneous coordinates.
struct SlowPoint {
    Number x = 0, y = 1, z = 1;

    friend SlowPoint operator+(const SlowPoint& p, const SlowPoint& q) {
        const Number a = in_field(p.z * q.z);
        const Number b = in_field(a * a);
        const Number c = in_field(p.x * q.x);
        const Number d = in_field(p.y * q.y);
        const Number e = in_field(slow_d * c * d);
        const Number f = b - e;
        const Number g = b + e;
        return {in_field(a * f * ((p.x + p.y) * (q.x + q.y) - c - d)), in_field(a * g * (d + c)),
                in_field(f * g)};
    }
    friend SlowPoint operator*(Number factor, SlowPoint point) {
        SlowPoint product;
        for (; factor > 0; factor >>= 1) {
            if ((factor & 1U) != 0) product = product + point;
            point = point + point;
        }
        return product;
    }
    friend bool operator==(const SlowPoint& p, const SlowPoint& q) {
        return in_field(p.x * q.z - q.x * p.z) == 0 && in_field(p.y * q.z - q.y * p.z) == 0;
    }
};

inline std::array<Byte, 32> encoded(const SlowPoint& point) {
    const Number scale = inverse_in_field(point.z);
    const Number sign = in_field(point.x * scale) & 1U;
    std::array<Byte, 32> bytes{};
    write_number(in_field(point.y * scale) | sign << 255, bytes);
    return bytes;
}

/// Returns nothing for an encoding that is not canonical or stands for no point.
inline std::optional<SlowPoint> decoded(std::span<const Byte, 32> bytes) {
    Number y = number_of(bytes);
    const Number sign = y >> 255;
    y &= (Number{1} << 255) - 1;
    if (y >= field_size) return std::nullopt;
    const Number square = in_field((y * y - 1) * inverse_in_field(slow_d * y * y + 1));
    Number x = powm(square, Number{(field_size + 3) / 8}, field_size);
    if (in_field(x * x) != square)
        x = in_field(x * powm(Number{2}, Number{(field_size - 1) / 4}, field_size));
    if (in_field(x * x) != square || (x == 0 && sign == 1)) return std::nullopt;
    if ((x & 1U) != sign) x = field_size - x;
    return SlowPoint{.x = x, .y = y};
}

inline const SlowPoint slow_base = [] {
    std::array<Byte, 32> bytes{};
    write_number(in_field(4 * inverse_in_field(5)), bytes);
    return decoded(bytes).value();
}();

/// The rule that `verify` states.
inline bool slowly_verify(const PublicKey& key, ByteView message, const Signature& signature) {
    const std::span<const Byte, 64> whole{signature.bytes};
    const auto a = decoded(key.bytes);
    const auto r = decoded(whole.first<32>());
    const Number s = number_of(whole.last<32>());
    const auto is_small = [](const SlowPoint& point) { return Number{8} * point == SlowPoint{}; };
    if (!a || !r || is_small(*a) || is_small(*r) || s >= group_order) return false;
    Bytes hashed(whole.begin(), whole.begin() + 32);
    hashed.insert(hashed.end(), key.bytes.begin(), key.bytes.end());
    hashed.insert(hashed.end(), message.begin(), message.end());
    const Number k = number_of(sha512(hashed).view()) % group_order;
    return s * slow_base == *r + k * *a;
}

}  // namespace bezant::test
