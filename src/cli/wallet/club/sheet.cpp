// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/sheet.hpp"

#include <fmt/format.h>
#include <cerrno>
#include <cstring>
#include "cli/client/qr_code.hpp"
#include "cli/common/failure.hpp"
#include "cli/common/flag_values.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "study/report/document/markup.hpp"
#include "system/private_file.hpp"
#include "wallet/light/picture.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view sheet_head = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>Bezant: print and cut</title>
<style>
@page { margin: 10mm }
body { margin: 0 auto; width: 186mm; background: #fff; color: #000; font: 10pt/1.3 system-ui, sans-serif }
section { display: inline-block; box-sizing: border-box; width: 50%; min-height: 84mm; padding: 3mm; border: 1px dashed #999;
          vertical-align: top; text-align: center; overflow-wrap: anywhere; break-inside: avoid }
section:only-of-type { width: 100%; font-size: 20pt }
h1, p { margin: 0 }
h1 { font-size: 1.4em }
h1 svg { width: 1.5em; margin-right: .4em; vertical-align: middle }
.qr { display: block; width: 62%; margin: auto }
</style>
<body>)";

unexpected<Error> unwritable_sheet(const std::string& path, std::string_view why) {
    return unexpected{environment_error(fmt::format("cannot write {}: {}", path, why),
                                        "name another file with --sheet")};
}

/// Writes and removes a file beside the sheet, because only that shows what the disk allows.
Result<void> try_folder_of_sheet(const std::string& path) {
    std::filesystem::path trial = path;
    system::File file = system::File::make_unique(trial);
    if (!file.is_open()) return unwritable_sheet(path, std::strerror(errno));
    Result<void> outcome;
    if (!system::write_all(file.descriptor(), as_bytes(sheet_head)) || !file.sync())
        outcome = unwritable_sheet(path, std::strerror(errno));
    file = system::File{};
    std::error_code ignored;
    std::filesystem::remove(trial, ignored);
    return outcome;
}

/// Returns the HTML of one card: the club, the address's picture, name, amount, note and QR code.
std::string card_of(const light::Link& link, const std::optional<Currency>& currency) {
    using report::escaped;
    const std::string text = escaped(to_text(link));
    const auto code = qr_code_svg(to_text(link));
    const auto address = address_from_text(link.address, prefix_of_address(link.address));
    const std::string club =
        currency ? fmt::format("<p><bdi>{}</bdi></p>", escaped(currency->title)) : "";
    const std::string note = link.member.empty() ? link.note : link.note + ": " + link.member;
    return fmt::format(
        "<section>\n{}<h1>{}<bdi>{}</bdi></h1><p><b>{}</b> <bdi>{}</bdi></p>\n<a "
        "href=\"{}\">{}</a>\n<p>{} {}</p></section>",
        club, address ? light::picture_of(address->owner) : "", escaped(link.name),
        link.amount ? escaped(money_text(*link.amount, currency)) : "", escaped(note), text,
        code.value_or(text), code ? "Scan" : "Open",
        link.voucher
            ? "this to get the money. Like cash, it belongs to the first person who uses it."
            : "to pay");
}

}  // namespace

CLI::Option* add_sheet_flag(CLI::App& app, std::string& path) {
    return app
        .add_option("--sheet", path,
                    "Write or replace this page of QR codes, for a browser to print")
        ->option_text("FILE")
        ->check(allow("a name that ends with .html",
                      [](const std::string& name) { return name.ends_with(".html"); }));
}

Result<void> check_server_of_sheet(std::string_view server) {
    if (!server.empty()) return {};
    return unexpected{input_error("a phone cannot open a link without a server",
                                  "start the node with --index --serve-wallets")};
}

Result<void> check_sheet(const std::string& path) {
    std::error_code ignored;
    if (std::filesystem::is_directory(path, ignored))
        return unwritable_sheet(path, "it is a folder");
    if (std::filesystem::exists(path, ignored) && !system::may_write(path))
        return unwritable_sheet(path, std::strerror(errno));
    return try_folder_of_sheet(path);
}

Result<void> write_sheet(const std::string& path, std::span<const light::Link> links,
                         const std::optional<Currency>& currency) {
    std::string page{sheet_head};
    for (const light::Link& link : links) page += card_of(link, currency);
    return system::write_private_file(path, as_bytes(page));
}

}  // namespace bezant::cli
