# SPDX-License-Identifier: Apache-2.0
"""Ed25519 signatures (RFC 8032, section 5.1), so that the lab needs no package. You need public_key, sign and verify.

Use this file only for the lab. It is not constant-time: the time that it takes reveals the private key.
"""
from __future__ import annotations

from functools import lru_cache
from hashlib import sha512

P = 2**255 - 19  # the curve is -x^2 + y^2 = 1 + D x^2 y^2, modulo this prime
D = -121665 * pow(121666, -1, P) % P
ORDER = 2**252 + 27742317777372353535851937790883648493  # of the base point
BASE = (4 * pow(5, -1, P) % P).to_bytes(32, "little")  # the encoded base point: y is 4/5, and x is even

Point = tuple[int, int, int, int]  # (X, Y, Z, T) stands for x = X/Z and y = Y/Z; T is XY/Z
NEUTRAL = (0, 1, 1, 0)


@lru_cache(maxsize=256)
def public_key(private_key: bytes) -> bytes:
    """Returns the 32 bytes of the public key that belongs to a private key of 32 bytes."""
    return _encode(_combine((_secret(private_key), _powers(BASE))))


def sign(private_key: bytes, message: bytes) -> bytes:
    """Returns the signature of the message: 64 bytes."""
    nonce = _hash(sha512(private_key).digest()[32:] + message)
    commitment = _encode(_combine((nonce, _powers(BASE))))
    response = nonce + _hash(commitment + public_key(private_key) + message) * _secret(private_key)
    return commitment + (response % ORDER).to_bytes(32, "little")


@lru_cache(maxsize=65536)
def verify(key: bytes, message: bytes, signature: bytes) -> bool:
    """Returns whether the holder of this public key has signed the message. All arguments may be any bytes."""
    commitment, response = signature[:32], int.from_bytes(signature[32:], "little")
    if len(key) != 32 or len(signature) != 64 or response >= ORDER or not _powers(key):
        return False
    negated_key = [(-x, y, z, -t) for x, y, z, t in _powers(key)]
    expected = _combine((response, _powers(BASE)), (_hash(commitment + key + message), negated_key))
    return _encode(expected) == commitment and not _has_small_order(expected)


def _hash(data: bytes) -> int:
    return int.from_bytes(sha512(data).digest(), "little") % ORDER


def _secret(private_key: bytes) -> int:
    return int.from_bytes(sha512(private_key).digest()[:32], "little") & (2**254 - 8) | 2**254


def _add(first: Point, second: Point) -> Point:
    (x1, y1, z1, t1), (x2, y2, z2, t2) = first, second
    x_above, y_above = (x1 * y2 + y1 * x2) % P, (y1 * y2 + x1 * x2) % P
    zz, dtt = z1 * z2 % P, t1 * t2 % P * D % P
    x_below, y_below = zz + dtt, zz - dtt
    return x_above * y_below % P, y_above * x_below % P, x_below * y_below % P, x_above * y_above % P


def _doubled(point: Point, times: int) -> Point:
    for _ in range(times):
        point = _add(point, point)
    return point


def _has_small_order(point: Point) -> bool:
    return _doubled(point, 3)[0] == 0


def _encode(point: Point) -> bytes:
    inverse = pow(point[2], -1, P)
    x, y = point[0] * inverse % P, point[1] * inverse % P
    return (y + (x % 2 << 255)).to_bytes(32, "little")


@lru_cache(maxsize=256)
def _powers(encoded: bytes) -> list[Point]:
    """Returns the point times 1, 16, 16^2 ... 16^63. The list is empty if the bytes are no point, or one of small order."""
    is_odd, y = divmod(int.from_bytes(encoded, "little"), 2**255)
    square = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    x = pow(square, (P + 3) // 8, P)
    if x * x % P != square:
        x = x * pow(2, (P - 1) // 4, P) % P  # the factor is a square root of -1
    if x % 2 != is_odd:
        x = P - x
    powers = [(x, y, 1, x * y % P)]
    if y >= P or x * x % P != square or _has_small_order(powers[0]):
        return []
    while len(powers) < 64:
        powers.append(_doubled(powers[-1], 4))
    return powers


def _combine(*terms: tuple[int, list[Point]]) -> Point:
    """Returns the sum of factor times point over all terms, each a factor below 2^256 and the powers of a point."""
    by_digit = [NEUTRAL] * 16  # the sum of the powers at which a factor has this hexadecimal digit
    for factor, powers in terms:
        for power in powers:
            factor, digit = divmod(factor, 16)
            by_digit[digit] = _add(by_digit[digit], power)
    total = running = NEUTRAL
    for digit in range(15, 0, -1):  # adds by_digit[digit] to the total `digit` times
        running = _add(running, by_digit[digit])
        total = _add(total, running)
    return total
