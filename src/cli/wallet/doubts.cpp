// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/doubts.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "cli/client/secret_input.hpp"
#include "cli/common/flag_values.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

constexpr auto doubt_names = std::to_array<std::string_view>(
    {"repeat", "old-run", "sum-row", "unconfirmed", "left", "lost-wallet", "similar-name",
     "paid-dues", "paid-ahead", "cash-box", "other-signers", "unread-books"});
static_assert(doubt_names.size() == std::to_underlying(Doubt::unread_books) + 1);

std::string_view name_of(Doubt kind) { return doubt_names.at(std::to_underlying(kind)); }

}  // namespace

void Doubts::add_flag(CLI::App& app, const std::vector<Doubt>& kinds) {
    std::vector<std::string_view> names(kinds.size());
    std::ranges::transform(kinds, names.begin(), name_of);
    const std::string list = fmt::format("{}", fmt::join(names, ", "));
    app.add_option("--despite", accepted_,
                   "Go on without asking despite a warning of this kind; may be repeated: " + list)
        ->option_text("KIND")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->check(allow("one of " + list, [names](const std::string& name) {
            return std::ranges::count(names, name) > 0;
        }));
}

void Doubts::accept_all() {
    accepted_ = std::vector<std::string>(doubt_names.begin(), doubt_names.end());
}

bool Doubts::accepts(Doubt kind) const { return std::ranges::count(accepted_, name_of(kind)) > 0; }

Result<void> Doubts::settle(Doubt kind, const std::string& what, std::string_view question) const {
    if (!accepts(kind) && !system::is_terminal(system::standard_input))
        return unexpected{usage_error(
            what,
            fmt::format("nothing was done; to go on anyway, add --despite {}", name_of(kind)))};
    print_warning(what);
    return accepts(kind) ? Result<void>{} : ask_to_go_on(question);
}

Result<void> Doubts::settle(const std::vector<Warning>& warnings) const {
    for (const auto& [text, doubt] : warnings) {
        std::string what = to_text(text);
        if (what.ends_with('.')) what.pop_back();
        if (!doubt) print_warning(what);
        if (auto meant = doubt ? settle(*doubt, what, "Go on?") : Result<void>{}; !meant)
            return meant;
    }
    return {};
}

Result<void> ask_to_go_on(std::string_view question) {
    if (!system::is_terminal(system::standard_input) || confirm(fmt::format("{} [y/N] ", question)))
        return {};
    return unexpected{usage_error("nothing was done", "answer y to go on")};
}

}  // namespace bezant::cli
