// SPDX-License-Identifier: Apache-2.0
// The parts of Boost.JSON and toml++ that are shared libraries in a native build.
#include <boost/json/src.hpp>
#include <cstdlib>
#include <fstream>
#include <sstream>

// libc++ for WebAssembly declares file streams and does not define them. toml++ names one, in a
// function that the module does not call.
template <>
class std::basic_ifstream<char> : public std::istringstream {
public:
    basic_ifstream() = default;
    void open(const std::string& /*path*/, openmode /*mode*/) {}
    [[nodiscard]] bool is_open() const { return false; }
};

#define TOML_IMPLEMENTATION
#include <toml++/toml.h>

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
