// SPDX-License-Identifier: Apache-2.0
#include "cli/client/secret_input.hpp"

#include <fmt/format.h>

#include <utf8proc.h>
#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <optional>

#include "core/base/text_encoding.hpp"
#include "system/os/file.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

constexpr std::size_t secret_bytes_max = 4'096;
constexpr Byte end_of_text = 3;   ///< Ctrl-C
constexpr Byte end_of_input = 4;  ///< Ctrl-D
constexpr Byte backspace = 8;
constexpr Byte erase = 127;

std::optional<Byte> read_byte(int file) {
    Byte byte = 0;
    return system::read_some(file, {&byte, 1}) == 1U ? std::optional{byte} : std::nullopt;
}

void erase_last_character(SecretBuffer& line) {
    if (!line.empty()) line.resize(leading_characters(as_text(line), line.size() - 1).size());
}

Result<SecretBuffer> decoded_secret(const SecretBuffer& text, std::string_view source) {
    SecretBuffer decoded(3 * text.size());
    const auto written =
        decode_into({reinterpret_cast<char*>(decoded.data()), decoded.size()}, as_text(text));
    if (!written)
        return unexpected{input_error(
            fmt::format("{}:{}: {}", source, written.error().line, written.error().what),
            written.error().advice)};
    decoded.resize(written->size());
    return decoded;
}

/// Returns which of the two bytes of a unit is the low one, if releases up to 0.4.0 have taken this
/// password file for UTF-16. They did so by its byte order mark, or by a zero in its first
/// character.
std::optional<std::size_t> low_byte_of_utf16(const SecretBuffer& file) {
    if (file.size() < 2) return std::nullopt;
    if (as_text(file).starts_with("\xff\xfe") || file[1] == 0) return 0;
    if (as_text(file).starts_with("\xfe\xff") || file[0] == 0) return 1;
    return std::nullopt;
}

bool ends_first_line(const SecretBuffer& begin) {
    const auto low = low_byte_of_utf16(begin);
    if (!low) return as_text(begin).ends_with('\n');
    return begin.size() % 2 == 0 &&
           as_text(begin).ends_with(std::string_view{*low == 0 ? "\n\0" : "\0\n", 2});
}

/// Returns the password that opens a stored wallet. For a text, that is what `decoded_secret`
/// returns. Those releases also took other bytes, with U+FFFD for half a character of UTF-16.
SecretBuffer released_reading(const SecretBuffer& file) {
    const auto low = low_byte_of_utf16(file);
    std::size_t at = mark_of(as_text(file)).bytes.size();
    if (!low) return {file.begin() + static_cast<std::ptrdiff_t>(at), file.end()};
    const auto unit = [&] {
        return at + 1 < file.size() ? file[at + *low] | file[at + 1 - *low] << 8 : 0;
    };
    SecretBuffer text;
    while (at + 1 < file.size()) {
        std::int32_t code = unit();
        at += 2;
        if (code >> 10 == 0x36 && unit() >> 10 == 0x37) {
            code = 0x10000 + ((code & 0x3ff) << 10) + (unit() & 0x3ff);
            at += 2;
        }
        const auto end = std::ssize(text);
        text.resize(text.size() + 4);
        text.resize(static_cast<std::size_t>(
            end + utf8proc_encode_char(code >> 11 == 0x1b ? 0xfffd : code, text.data() + end)));
    }
    return text;
}

/// Reads the bytes of the first line of a file, with its end.
Result<SecretBuffer> read_first_line(const std::string& path) {
    const auto file = system::File::to_read(path);
    if (file.is_open()) errno = 0;
    SecretBuffer line;
    while (file.is_open() && line.size() < secret_bytes_max && !ends_first_line(line)) {
        const auto byte = read_byte(file.descriptor());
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
    SecretBuffer line;
    bool is_whole = false;
    const auto take = [&](Byte byte) {
        is_whole = byte == '\n' || byte == '\r' || line.size() == secret_bytes_max;
        if (is_whole || byte == end_of_text || byte == end_of_input) return false;
        if (byte == erase || byte == backspace) {
            erase_last_character(line);
        } else {
            line.push_back(byte);
        }
        return true;
    };
    if (!system::ask_at_terminal(question, system::Typing::secret, take)) return no_terminal();
    if (!is_whole) return unexpected{usage_error("cancelled", "nothing was changed")};
    return line;
}

Result<SecretBuffer> read_secret_file(const std::string& path) {
    const auto line = read_first_line(path);
    if (!line) return line;
    const auto decoded = decoded_secret(*line, path);
    return decoded ? without_end(*decoded) : decoded;
}

Result<SecretBuffer> read_secret_input(bool (*is_whole)(std::string_view lines)) {
    const bool is_typed = system::is_terminal(system::standard_input);
    SecretBuffer text;
    while (const auto byte = read_byte(system::standard_input)) {
        if (text.size() == secret_bytes_max) {
            return unexpected{input_error("the input is too long for a wallet's words",
                                          "enter the seed phrase of one wallet")};
        }
        text.push_back(*byte);
        if (is_typed && *byte == '\n' && is_whole(as_text(text))) break;
    }
    return decoded_secret(text, "the input");
}

Result<std::vector<SecretBuffer>> passwords_from(const std::string& file) {
    auto line = file.empty() ? ask_secretly("Password: ") : read_first_line(file);
    if (!line) return unexpected{line.error()};
    if (file.empty()) return std::vector<SecretBuffer>{*std::move(line)};
    std::vector<SecretBuffer> passwords{without_end(released_reading(*line)), without_end(*line)};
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

std::optional<std::string> ask_line(std::string_view question) {
    std::string answer;
    const auto take = [&](Byte byte) {
        if (byte != '\n') answer.push_back(static_cast<char>(byte));
        return byte != '\n' && answer.size() <= secret_bytes_max;
    };
    if (!system::ask_at_terminal(question, system::Typing::shown, take)) return std::nullopt;
    return answer;
}

bool confirm(std::string_view question) {
    const auto answer = ask_line(question);
    return answer == "y" || answer == "yes";
}

bool print_secret(ByteView text) {
#ifdef SIGPIPE  // would end the program before the caller learns of the failure
    const auto handler = std::signal(SIGPIPE, SIG_IGN);
#endif
    std::fflush(stdout);
    const bool is_written = system::write_all(system::standard_output, text);
#ifdef SIGPIPE
    (void)std::signal(SIGPIPE, handler);
#endif
    return is_written;
}

}  // namespace bezant::cli
