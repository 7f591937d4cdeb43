// SPDX-License-Identifier: Apache-2.0
#include "cli/club/caddy_site.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/client/node_answer.hpp"
#include "cli/club/system_tool.hpp"
#include "cli/common/fitted_text.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

constexpr const char* caddyfile = "/etc/caddy/Caddyfile";

/// The node closes an idle connection after 30 s, so Caddy must do that sooner.
std::string site_for(const std::string& name, std::uint16_t port) {
    return fmt::format(
        "\n# Added by 'bezant club --public'.\n"
        "{} {{\n\treverse_proxy 127.0.0.1:{} {{\n\t\ttransport http {{\n\t\t\tkeepalive "
        "20s\n\t\t}}\n\t}}\n}}\n",
        name, port);
}

/// Returns Caddy's own form of a configuration.
Result<json::value> adapted(const std::string& path) {
    const auto text = run_tool({"caddy", "adapt", "--adapter", "caddyfile", "--config", path});
    if (!text) return unexpected{text.error()};
    return json_or_null(*text);
}

/// Whether a member with this key has this text or lists it, at any depth.
bool mentions(const json::value& config, std::string_view key, const std::string& text) {
    const auto is_text = [&](const json::value& each) {
        return each.is_string() && each.get_string() == text;
    };
    const auto has_it = [&](const json::value& each) { return mentions(each, key, text); };
    if (config.is_array()) return std::ranges::any_of(config.get_array(), has_it);
    return config.is_object() && std::ranges::any_of(config.get_object(), [&](const auto& member) {
               const json::value& value = member.value();
               return has_it(value) ||
                      (member.key() == key &&
                       (is_text(value) || std::ranges::any_of(items_of(value), is_text)));
           });
}

/// Returns the routes that are for a host name.
json::array routes_for(const json::value& config, const std::string& name) {
    json::array routes;
    const json::value& servers = member_of(member_of(member_of(config, "apps"), "http"), "servers");
    if (!servers.is_object()) return routes;
    for (const auto& server : servers.get_object()) {
        for (const json::value& route : items_of(member_of(server.value(), "routes")))
            if (mentions(member_of(route, "match"), "host", name)) routes.push_back(route);
    }
    return routes;
}

// Caddy reads the file and the site together first, so that no mistake reaches the file.
Result<void> append_site(const std::string& site, const std::filesystem::path& draft) {
    const std::string by_hand =
        fmt::format("add these lines to {} yourself, and repeat the command:\n{}", caddyfile, site);
    auto written =
        system::write_file(draft, as_bytes(fmt::format("import {}\n{}", caddyfile, site)));
    if (!written) return written;
    if (const auto both = adapted(draft.string()); !both)
        return unexpected{environment_error(both.error().what, by_hand)};
    written = system::write_file(draft, as_bytes(site));
    if (!written) return written;
    const std::vector<std::string> append{
        "dd",           "if=" + draft.string(), fmt::format("of={}", caddyfile),
        "oflag=append", "conv=notrunc,fsync",   "status=none"};
    if (system::may_write(caddyfile) ? run_tool(append).has_value() : run_with_sudo(append))
        return {};
    return unexpected{environment_error(fmt::format("cannot write {}", caddyfile), by_hand)};
}

}  // namespace

Result<void> check_caddy() {
    if (system::is_taken(caddyfile) && run_tool({"caddy", "version"})) return {};
    return unexpected{environment_error(
        fmt::format("--public needs Caddy, with its file {}", caddyfile),
        "run 'sudo apt install caddy'; for another proxy, use --set wallets-url=URL instead")};
}

Result<void> add_caddy_site(const std::string& name, std::uint16_t port,
                            const std::filesystem::path& scratch) {
    const auto config = adapted(caddyfile);
    if (!config)
        return unexpected{
            environment_error(config.error().what, fmt::format("correct {}", caddyfile))};
    const json::value routes = routes_for(*config, name);
    if (routes.get_array().empty()) {
        const std::filesystem::path draft = scratch / "Caddyfile.draft";
        auto appended = append_site(site_for(name, port), draft);
        std::error_code ignored;
        std::filesystem::remove(draft, ignored);
        if (!appended) return appended;
        say_aside(
            fmt::format("{} now has the site {}. Caddy gets its certificate once that name leads "
                        "to this machine's ports 80 and 443.\n",
                        caddyfile, name));
    } else if (!mentions(routes, "dial", fmt::format("127.0.0.1:{}", port)) &&
               !mentions(routes, "dial", fmt::format("localhost:{}", port))) {
        return unexpected{environment_error(
            fmt::format("{} has the site {} already, and that does not lead to port {}", caddyfile,
                        name, port),
            "choose another name, or remove that site")};
    }
    // The service has the variables that other sites may use. Either way Caddy loads an unchanged
    // file, too, and so tries again for a certificate.
    if (run_tool({"systemctl", "is-active", "caddy"})) {
        if (run_tool({"systemctl", "--no-ask-password", "reload", "caddy"}) ||
            run_with_sudo({"systemctl", "reload", "caddy"}))
            return {};
        return unexpected{
            environment_error("Caddy has not loaded its file",
                              "run 'sudo systemctl reload caddy', and repeat the command")};
    }
    const auto reloaded =
        run_tool({"caddy", "reload", "--force", "--adapter", "caddyfile", "--config", caddyfile});
    if (reloaded) return {};
    return unexpected{environment_error(
        reloaded.error().what, "run 'sudo systemctl enable --now caddy', and repeat the command")};
}

}  // namespace bezant::cli
