// SPDX-License-Identifier: Apache-2.0
#include "cli/client/secret_input.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <termios.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <optional>

#include "cli/client/descriptor.hpp"
#include "cli/client/saved_text.hpp"

namespace bezant::cli {

namespace {

constexpr std::size_t secret_bytes_max = 4'096;
constexpr Byte end_of_text = 3;   ///< Ctrl-C
constexpr Byte end_of_input = 4;  ///< Ctrl-D
constexpr Byte backspace = 8;
constexpr Byte erase = 127;

/// Puts the terminal into the mode for typing a secret: no echo, no line buffer, and Ctrl-C as a
/// character instead of a signal, so that the destructor always restores the old mode.
class QuietTerminal {
public:
    explicit QuietTerminal(int file) : file_(file) {
        is_quiet_ = ::tcgetattr(file_, &before_) == 0;
        if (!is_quiet_) return;
        termios quiet = before_;
        quiet.c_lflag &= ~static_cast<tcflag_t>(ECHO | ICANON | ISIG);
        quiet.c_cc[VMIN] = 1;
        quiet.c_cc[VTIME] = 0;
        is_quiet_ = ::tcsetattr(file_, TCSAFLUSH, &quiet) == 0;
    }
    QuietTerminal(const QuietTerminal&) = delete;
    QuietTerminal& operator=(const QuietTerminal&) = delete;
    ~QuietTerminal() {
        if (is_quiet_) (void)::tcsetattr(file_, TCSAFLUSH, &before_);
    }

    [[nodiscard]] bool is_quiet() const { return is_quiet_; }

private:
    int file_;
    bool is_quiet_ = false;
    termios before_{};
};

void write_text(int file, std::string_view text) { (void)!::write(file, text.data(), text.size()); }

std::optional<Byte> read_byte(int file) {
    Byte byte = 0;
    for (;;) {
        const auto count = ::read(file, &byte, 1);
        if (count == 1) return byte;
        if (count < 0 && errno == EINTR) continue;
        return std::nullopt;
    }
}

/// Whether this is a byte after the first of a character in UTF-8.
bool is_continuation(Byte byte) { return (byte & 0xc0U) == 0x80U; }

void erase_last_character(SecretBuffer& line) {
    while (!line.empty() && is_continuation(line.back())) line.pop_back();
    if (!line.empty()) line.pop_back();
}

/// Reads a line that is typed. Nothing after Ctrl-C or Ctrl-D.
std::optional<SecretBuffer> read_typed_line(int terminal) {
    SecretBuffer line;
    while (line.size() < secret_bytes_max) {
        const auto byte = read_byte(terminal);
        if (!byte || *byte == end_of_text || *byte == end_of_input) return std::nullopt;
        if (*byte == '\n' || *byte == '\r') break;
        if (*byte == erase || *byte == backspace) {
            erase_last_character(line);
        } else {
            line.push_back(*byte);
        }
    }
    return line;
}

Descriptor open_terminal() { return Descriptor{::open("/dev/tty", O_RDWR | O_CLOEXEC)}; }

/// Reads the bytes of the first line of a file, with its end.
Result<SecretBuffer> read_first_line(const std::string& path) {
    errno = 0;
    const Descriptor file{::open(path.c_str(), O_RDONLY | O_CLOEXEC)};
    SecretBuffer line;
    while (file.is_open() && line.size() < secret_bytes_max && !ends_first_line(line)) {
        const auto byte = read_byte(file.number());
        if (!byte) break;
        line.push_back(*byte);
    }
    if (file.is_open() && errno == 0) return line;
    return unexpected{
        environment_error(fmt::format("cannot read {}: {}", path, std::strerror(errno)),
                          "name a file whose first line is the secret")};
}

/// Removes the end of the first line and everything after it.
SecretBuffer without_end(SecretBuffer line) {
    line.erase(std::ranges::find(line, Byte{'\n'}), line.end());
    if (!line.empty() && line.back() == '\r') line.pop_back();
    return line;
}

unexpected<Error> no_terminal() {
    return unexpected{usage_error("there is no terminal to ask for the password",
                                  "name a file that holds it with --password-file")};
}

}  // namespace

Result<SecretBuffer> ask_secretly(std::string_view question) {
    const Descriptor terminal = open_terminal();
    if (!terminal.is_open()) return no_terminal();
    const QuietTerminal quiet{terminal.number()};
    if (!quiet.is_quiet()) return no_terminal();
    write_text(terminal.number(), question);
    auto line = read_typed_line(terminal.number());
    write_text(terminal.number(), "\n");
    if (!line) return unexpected{usage_error("cancelled", "nothing was changed")};
    return std::move(*line);
}

Result<SecretBuffer> read_secret_file(const std::string& path) {
    const auto line = read_first_line(path);
    if (!line) return line;
    return without_end(in_utf8(*line));
}

Result<SecretBuffer> read_secret_input() {
    const bool is_typed = ::isatty(STDIN_FILENO) == 1;
    SecretBuffer text;
    while (const auto byte = read_byte(STDIN_FILENO)) {
        if (is_typed && *byte == '\n') break;
        if (text.size() == secret_bytes_max) {
            return unexpected{input_error("the input is too long for a wallet's words",
                                          "enter the words of one wallet")};
        }
        text.push_back(*byte);
    }
    return in_utf8(text);
}

Result<std::vector<SecretBuffer>> passwords_from(const std::string& file) {
    auto line = file.empty() ? ask_secretly("Password: ") : read_first_line(file);
    if (!line) return unexpected{line.error()};
    if (file.empty()) return std::vector<SecretBuffer>{*std::move(line)};
    std::vector<SecretBuffer> passwords{without_end(in_utf8(*line)), without_end(*line)};
    if (passwords.front() == passwords.back()) passwords.pop_back();
    return passwords;
}

Result<SecretBuffer> new_password_from(const std::string& file) {
    auto password = file.empty() ? ask_secretly("New password: ") : read_secret_file(file);
    if (!password) return password;
    if (password->empty()) {
        return unexpected{input_error("the password is empty",
                                      "choose a strong one: it protects the money if the file is "
                                      "stolen")};
    }
    if (!file.empty()) return password;
    const auto again = ask_secretly("Repeat the new password: ");
    if (!again) return again;
    if (*again != *password) {
        return unexpected{input_error("the two passwords differ", "try again")};
    }
    return password;
}

bool confirm(std::string_view question) {
    const Descriptor terminal = open_terminal();
    if (!terminal.is_open()) return false;
    write_text(terminal.number(), question);
    std::string answer;
    while (const auto byte = read_byte(terminal.number())) {
        if (*byte == '\n' || answer.size() > secret_bytes_max) break;
        answer.push_back(static_cast<char>(*byte));
    }
    return answer == "y" || answer == "yes";
}

void print_secret(ByteView text) {
    std::fflush(stdout);
    while (!text.empty()) {
        const auto count = ::write(STDOUT_FILENO, text.data(), text.size());
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return;
        text = text.subspan(static_cast<std::size_t>(count));
    }
}

}  // namespace bezant::cli
