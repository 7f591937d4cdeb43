# SPDX-License-Identifier: Apache-2.0
"""The starter's ed25519.py on libsodium, for tests that run hundreds of wrong nodes."""
from ctypes import CDLL, c_ulonglong, create_string_buffer

SODIUM = CDLL("libsodium.so")


def key_pair(private_key):
    public, secret = create_string_buffer(32), create_string_buffer(64)
    SODIUM.crypto_sign_seed_keypair(public, secret, private_key)
    return public.raw, secret.raw


def public_key(private_key):
    return key_pair(private_key)[0]


def sign(private_key, message):
    signature = create_string_buffer(64)
    SODIUM.crypto_sign_detached(signature, None, message, c_ulonglong(len(message)), key_pair(private_key)[1])
    return signature.raw


def verify(key, message, signature):
    return SODIUM.crypto_sign_verify_detached(signature, message, c_ulonglong(len(message)), key) == 0
