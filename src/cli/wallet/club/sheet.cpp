// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/sheet.hpp"

#include <fmt/format.h>
#include "cli/client/qr_code.hpp"
#include "cli/common/flag_values.hpp"
#include "core/ledger/address.hpp"
#include "core/light/picture.hpp"
#include "study/report/document/markup.hpp"
#include "system/private_file.hpp"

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

}  // namespace

CLI::Option* add_sheet_flag(CLI::App& app, std::string& path) {
    return app
        .add_option("--sheet", path, "Write the QR codes to this page, for a browser to print")
        ->option_text("FILE")
        ->check(allow("a name that ends with .html",
                      [](const std::string& name) { return name.ends_with(".html"); }));
}

Result<void> write_sheet(const std::string& path, std::span<const light::Link> links) {
    using report::escaped;
    std::string page{sheet_head};
    for (const light::Link& link : links) {
        if (link.server.empty())
            return unexpected{input_error("a phone cannot open a link without a server",
                                          "start the node with --index --serve-wallets")};
        const auto code = qr_code_svg(to_text(link));
        if (!code) return unexpected{code.error()};
        const auto owner =
            owner_of_address(link.address, link.address.substr(0, link.address.rfind('1')));
        page += fmt::format(
            "<section>\n<h1>{}<bdi>{}</bdi></h1><p><b>{}</b> <bdi>{}</bdi></p>\n<a "
            "href=\"{}\">{}</a>\n<p>{}</p></section>",
            owner ? light::picture_of(*owner) : "", escaped(link.name),
            link.amount ? to_text(*link.amount) + " BZT" : "", escaped(link.note),
            escaped(to_text(link)), *code,
            link.voucher ? "Scan this to get the money. Like cash, it belongs to the first person "
                           "who uses it."
                         : "Scan to pay");
    }
    return system::write_private_file(path, as_bytes(page));
}

}  // namespace bezant::cli
