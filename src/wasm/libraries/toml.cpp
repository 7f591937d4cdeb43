// SPDX-License-Identifier: Apache-2.0
// The part of toml++ that is a shared library in a native build. It has a file of its own, so that
// a module without scenarios links neither streams nor locales.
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
