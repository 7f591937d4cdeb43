// SPDX-License-Identifier: Apache-2.0
// The part of Boost.JSON that is a shared library in a native build, and what the toolchain lacks.
#include <boost/json/src.hpp>
#include <cstdlib>

// Without exceptions, Boost leaves it to the program what a failure does.
void boost::throw_exception(const std::exception& /*error*/) { std::abort(); }
void boost::throw_exception(const std::exception& /*error*/, const source_location& /*where*/) {
    std::abort();
}

// Debian's remainder of 128 bits guards its stack, and its wasi-libc lacks what that needs.
// Optimised code may do without that function.
extern "C" {
[[gnu::weak]] unsigned long stack_guard asm("__stack_chk_guard") = 0xff0a0000;
[[gnu::weak]] void on_smashed_stack() asm("__stack_chk_fail");
void on_smashed_stack() { std::abort(); }
}
