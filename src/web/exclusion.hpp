// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

namespace bezant::web {

/// Does a piece of work while no other work is done through the same object. A program provides
/// this if one of its threads reads a recording while another writes it.
using Exclusion = std::function<void(const std::function<void()>& work)>;

/// The exclusion of a program that has one thread.
inline void at_once(const std::function<void()>& work) { work(); }

}  // namespace bezant::web
