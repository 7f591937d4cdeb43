// SPDX-License-Identifier: Apache-2.0
#include "system/os/terminal.hpp"
#include <fcntl.h>
#include <algorithm>
#include <cstdio>
#include <iostream>
#include "system/os/file.hpp"
#include "system/os/windows/handle.hpp"

namespace bezant::system {

namespace {

std::optional<DWORD> console_mode(int descriptor) {
    DWORD mode = 0;
    if (GetConsoleMode(handle_of(descriptor), &mode) == FALSE) return std::nullopt;
    return mode;
}

/// The C library may pass std::cout to a console byte by byte, which garbles UTF-8 and escape
/// sequences.
class WholePieces final : public std::streambuf {
    std::streamsize xsputn(const char* text, std::streamsize size) override {
        std::fflush(stdout);
        return write_all(standard_output, as_bytes(std::string_view{text, text + size})) ? size : 0;
    }
    int overflow(int character) override {
        return character == EOF ? 0 : std::fputc(character, stdout);
    }
    int sync() override { return std::fflush(stdout); }
};

/// Git Bash may give a program a pipe in place of a console. A person sits there, who must not be
/// taken for a script, but whom we cannot ask.
bool is_typed_into_pipe() {
    alignas(FILE_NAME_INFO) std::array<wchar_t, MAX_PATH> about{};
    HANDLE input = handle_of(standard_input);
    if (GetFileType(input) != FILE_TYPE_PIPE ||
        GetFileInformationByHandleEx(input, FileNameInfo, about.data(), sizeof about) == FALSE)
        return false;
    const std::wstring_view name{about.data(), about.size()};
    return (name.contains(L"msys-") || name.contains(L"cygwin-")) && name.contains(L"-pty");
}

/// Reads one character as UTF-16, because a console gives other scripts in no other form.
bool pass_on_character(HANDLE keys, Typing typing, const std::function<bool(Byte)>& take) {
    std::array<wchar_t, 2> units{};
    const auto read = [keys](wchar_t& unit) {
        DWORD count = 0;
        return ReadConsoleW(keys, &unit, 1, &count, nullptr) != FALSE && count == 1;
    };
    if (!read(units[0]) || (IS_HIGH_SURROGATE(units[0]) && !read(units[1]))) return false;
    if (typing == Typing::shown && units[0] == L'\r') return true;
    std::array<char, 6> bytes{};
    const int count = WideCharToMultiByte(CP_UTF8, 0, units.data(), units[1] == 0 ? 1 : 2,
                                          bytes.data(), bytes.size(), nullptr, nullptr);
    return std::all_of(bytes.begin(), bytes.begin() + count,
                       [&](char byte) { return take(static_cast<Byte>(byte)); });
}

}  // namespace

void prepare_standard_streams() {
    for (const int stream : {standard_input, standard_output, standard_error}) {
        (void)_setmode(stream, _O_BINARY);
        if (const auto mode = console_mode(stream); mode && stream != standard_input) {
            SetConsoleMode(handle_of(stream),
                           *mode | ENABLE_PROCESSED_OUTPUT | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
        }
    }
    // The stream uses it until the process has ended.
    if (console_mode(standard_output)) std::cout.rdbuf(new WholePieces);
    // This is not undone, because another command may still write to the console.
    SetConsoleOutputCP(CP_UTF8);
}

// _isatty would also accept NUL.
bool is_terminal(int descriptor) {
    const auto mode = console_mode(descriptor);
    if (descriptor == standard_input) return mode || is_typed_into_pipe();
    return mode && (*mode & ENABLE_VIRTUAL_TERMINAL_PROCESSING) != 0;
}

bool is_output_file() { return GetFileType(handle_of(standard_output)) == FILE_TYPE_DISK; }

std::size_t terminal_columns() {
    CONSOLE_SCREEN_BUFFER_INFO screen{};
    if (GetConsoleScreenBufferInfo(handle_of(standard_output), &screen) == FALSE) return 0;
    const int columns = screen.srWindow.Right - screen.srWindow.Left + 1;
    return static_cast<std::size_t>(columns);
}

bool ask_at_terminal(std::string_view question, Typing typing,
                     const std::function<bool(Byte)>& take) {
    const File input{_open("CONIN$", _O_RDWR | _O_BINARY | _O_NOINHERIT)};
    const File screen{_open("CONOUT$", _O_RDWR | _O_BINARY | _O_NOINHERIT)};
    const auto before =
        input.is_open() && screen.is_open() ? console_mode(input.descriptor()) : std::nullopt;
    if (!before || is_typed_into_pipe()) return false;
    HANDLE keys = handle_of(input.descriptor());
    constexpr DWORD line = ENABLE_ECHO_INPUT | ENABLE_LINE_INPUT | ENABLE_PROCESSED_INPUT;
    if (SetConsoleMode(keys, typing == Typing::secret ? *before & ~line : *before | line) == FALSE)
        return false;
    if (typing == Typing::secret) FlushConsoleInputBuffer(keys);
    (void)write_all(screen.descriptor(), as_bytes(question));
    while (pass_on_character(keys, typing, take)) {
    }
    if (typing == Typing::secret) (void)write_all(screen.descriptor(), as_bytes("\r\n"));
    SetConsoleMode(keys, *before);
    return true;
}

}  // namespace bezant::system
