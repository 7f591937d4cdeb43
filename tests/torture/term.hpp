// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant::torture {

class Shopkeeper;
struct World;

/// Lets the nodes be a club that meets a few times in some weeks. Between meetings they are off or
/// asleep, and in each meeting something ordinary goes wrong. At the end all of them run.
void live_term(World& world, Shopkeeper& keeper);

/// The same for a club with signers, which has the accidents of docs/signed.md (signed_term.cpp).
void live_signed_term(World& world);

}  // namespace bezant::torture
