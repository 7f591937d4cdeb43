// SPDX-License-Identifier: Apache-2.0
#include "cli/club/club_service.hpp"

#include <fmt/format.h>

#include <cctype>
#include <cstdlib>
#include <tuple>

#include "cli/club/system_tool.hpp"
#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "system/files.hpp"
#include "system/os/machine.hpp"
#include "system/private_file.hpp"
#include "system/program_path.hpp"

namespace bezant::cli {

namespace {

constexpr const char* club_unit =
    R"(# Written by 'bezant club --service'. The settings are in the club's folder.
[Unit]
Description=Bezant club
X-Folder={}
StartLimitIntervalSec=0

[Service]
Type=notify
ExecStart={} club {} --foreground
UMask=0077
# A restart does not help against wrong settings and damaged files (exit codes 2 and 3).
Restart=on-failure
RestartSec=10
RestartPreventExitStatus=2 3
# A large store may take long to open after a power cut, and to close.
TimeoutStartSec=10min
TimeoutStopSec=2min
LimitCORE=0
NoNewPrivileges=yes

[Install]
WantedBy=default.target
)";

std::filesystem::path units_folder() {
    const char* const named = std::getenv("XDG_CONFIG_HOME");
    return (named != nullptr && *named == '/' ? named : system::home_folder() / ".config") /
           "systemd" / "user";
}

/// Quotes a word of a command line as systemd.service(5) says. Each character of `doubled` would
/// begin a specifier or a variable.
std::string unit_word(const std::string& word, std::string_view doubled) {
    std::string text = "\"";
    for (const char each : word) {
        if (each == '"' || each == '\\' || std::iscntrl(static_cast<unsigned char>(each)) != 0)
            text += fmt::format("\\x{:02x}", each);
        else
            text.append(doubled.contains(each) ? 2 : 1, each);
    }
    return text + '"';
}

/// Returns the folder that a unit runs, which it has in hexadecimal. That is empty for a unit of
/// somebody else's making, and nothing if there is no such unit.
std::optional<std::filesystem::path> folder_of_unit(const std::string& name) {
    constexpr std::string_view key = "\nX-Folder=";
    const auto unit = system::read_file(units_folder() / (name + ".service"), 100'000);
    if (!unit) return std::nullopt;
    const std::string text{unit->begin(), unit->end()};
    if (!text.contains(key)) return std::filesystem::path{};
    const std::size_t first = text.find(key) + key.size();
    const Bytes path =
        from_hex(text.substr(first, text.find('\n', first) - first)).value_or(Bytes{});
    return std::string{path.begin(), path.end()};
}

Result<void> systemctl(std::vector<std::string> words, std::string advice) {
    words.insert(words.begin(), {"systemctl", "--user"});
    const auto done = run_tool(words);
    if (done) return {};
    return unexpected{environment_error(done.error().what, std::move(advice))};
}

}  // namespace

// Two folders may have the same last name, and a unit of another folder must stay as it is.
ClubService::ClubService(const std::filesystem::path& folder) {
    std::error_code ignored;
    folder_ = std::filesystem::canonical(folder, ignored);
    std::string plain = "bezant-";
    for (const char each : folder_.filename().string().substr(0, 40))
        plain += std::isalnum(static_cast<unsigned char>(each)) != 0 ? each : '-';
    const std::string unique =
        plain + '-' + to_hex(sha256(as_bytes(folder_.string())).view().first(4));
    const auto other = folder_of_unit(plain).value_or(folder_);
    const bool is_gone = other != folder_ && !other.empty() && !system::is_taken(other);
    name_ = folder_of_unit(unique) || (other != folder_ && !is_gone) ? unique : plain;
    is_stale_ = is_gone && name_ == plain;
}

bool ClubService::is_enabled() const {
    return !is_stale_ &&
           system::is_taken(units_folder() / "default.target.wants" / (name_ + ".service"));
}

bool ClubService::is_running() const { return is_enabled() && systemctl({"is-active", name_}, {}); }

bool ClubService::names_other_program() const {
    const auto program = system::program_path();
    const auto unit = system::read_file(units_folder() / (name_ + ".service"), 100'000);
    return program && unit && folder_of_unit(name_) == folder_ &&
           !std::string{unit->begin(), unit->end()}.contains(
               "\nExecStart=" + unit_word(program->string(), "%") + ' ');
}

void ClubService::disable() const { std::ignore = systemctl({"disable", "--now", name_}, {}); }

Result<void> ClubService::install() const {
    const std::string advice =
        "--service needs systemd. Log in as this user by ssh or at the machine, and not through su "
        "or sudo";
    const auto program = system::program_path();
    if (!program) return unexpected{program.error()};
    auto done = systemctl({"show-environment"}, advice);
    if (done) done = system::make_private_folder(units_folder());
    if (done) {
        done = system::write_private_file(
            units_folder() / (name_ + ".service"),
            as_bytes(fmt::format(club_unit, to_hex(as_bytes(folder_.string())),
                                 unit_word(program->string(), "%"),
                                 unit_word(folder_.string(), "%$"))));
    }
    return done ? systemctl({"enable", name_}, advice) : done;
}

Result<void> ClubService::start(bool anew) const {
    auto started = systemctl(
        {anew ? "restart" : "start", name_},
        fmt::format(
            "'journalctl --user -u {}' says more, and --foreground runs the node in this terminal",
            name_));
    if (started) return {};
    const std::string id =
        run_tool({"systemctl", "--user", "show", "--value", "--property=InvocationID", name_})
            .value_or("");
    const std::string said =
        run_tool({"journalctl", "--user", "--quiet", "--output=cat", "--lines=2",
                  "_SYSTEMD_INVOCATION_ID=" + id.substr(0, id.find('\n'))})
            .value_or("");
    if (!said.empty())
        started.error().what = "the service has failed:\n" + said.substr(0, said.size() - 1);
    return started;
}

Result<void> start_services_at_boot() {
    const std::string name = system::user_name();
    if (system::is_taken("/var/lib/systemd/linger/" + name) ||
        run_tool({"loginctl", "--no-ask-password", "enable-linger", name}) ||
        (name != "root" && run_with_sudo({"loginctl", "enable-linger", name})))
        return {};
    return unexpected{environment_error(
        "the service runs, but it stops when you log out, and does not start at boot",
        "let an administrator run: loginctl enable-linger " + name)};
}

}  // namespace bezant::cli
