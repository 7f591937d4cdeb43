// SPDX-License-Identifier: Apache-2.0
#include "cli/site/static_site.hpp"

#include <fmt/format.h>

#include <span>

#include "core/base/check.hpp"
#include "core/base/text_encoding.hpp"
#include "core/crypto/base64.hpp"
#include "core/version/version.hpp"
#include "system/files.hpp"
#include "system/program_path.hpp"

namespace bezant::cli {

namespace {

constexpr std::size_t site_file_bytes_max = 50'000'000;
constexpr std::string_view module_name = "bezant.wasm.gz";
constexpr std::string_view lab_folder = "lab/";
constexpr std::string_view module_link = R"("data:application/gzip;base64,)";

Result<std::string> content_of(const std::filesystem::path& path) {
    const auto bytes = system::read_file(path, site_file_bytes_max);
    if (!bytes) return unexpected(bytes.error());
    return std::string{bytes->begin(), bytes->end()};
}

/// Returns the folder of the site in which the page of the file `name` has the program's version.
/// Each page is built by itself and only on request, so one of an earlier version may be left.
Result<std::filesystem::path> folder_of_site(std::string_view name) {
    const bool is_lab = name.starts_with(lab_folder);
    const auto version_file = std::filesystem::path{name}.replace_filename("version.txt");
    const auto program = system::program_path();
    if (!program) return unexpected(program.error());
    const auto beside = program->parent_path();
    const auto installed = (beside / BEZANT_SITE_FOLDER).lexically_normal();
    for (const auto& folder : {beside / "site_files", installed}) {
        const auto version = content_of(folder / version_file);
        if (version && *version == fmt::format("bezant {}\n", program_version())) return folder;
    }
    return unexpected(environment_error(
        fmt::format("{} has no pages for {} of this version", installed.string(),
                    is_lab ? "the lab" : "browsers"),
        fmt::format("start bin/bezant of the sources, which builds them; or install again after "
                    "'cmake --build --preset release --target {}'",
                    is_lab ? "lab_site" : "site")));
}

Result<void> write_part(const std::filesystem::path& path, std::string_view content) {
    const auto done = system::write_file(path, as_bytes(content));
    if (done) return {};
    return unexpected(environment_error(done.error().what, "choose a folder that you can write"));
}

Result<void> make_folder(const std::filesystem::path& folder) {
    std::error_code error;
    if (!folder.empty()) std::filesystem::create_directories(folder, error);
    if (!error) return {};
    return unexpected(environment_error(
        fmt::format("cannot make the folder {}: {}", folder.string(), error.message()),
        "choose another folder"));
}

}  // namespace

bool is_name_of_page(const std::filesystem::path& path) {
    const std::string extension = ascii_lower_case(path.extension().string());
    return extension == ".html" || extension == ".htm";
}

Result<std::string> site_file(std::string_view name) {
    const auto folder = folder_of_site(name);
    if (!folder) return unexpected(folder.error());
    auto content = content_of(*folder / name);
    if (!content)
        return unexpected(environment_error(content.error().what, "install Bezant again"));
    return content;
}

Result<StaticSite> StaticSite::installed() { return read("", {{module_name, "application/gzip"}}); }

Result<StaticSite> StaticSite::installed_lab() {
    return read(lab_folder, {{"lab.wasm.gz", "application/gzip"},
                             {"python.wasm.gz", "application/gzip"},
                             {"python_stdlib.zip", "application/zip"}});
}

Result<StaticSite> StaticSite::read(std::string_view folder, std::vector<File> files) {
    StaticSite site;
    site.files_ = std::move(files);
    site.files_.insert(site.files_.end(), {{"worker.js", "text/javascript;charset=utf-8"},
                                           {"main.js", "text/javascript;charset=utf-8"},
                                           {"main.css", "text/css;charset=utf-8"},
                                           {"licences.txt", "text/plain;charset=utf-8"},
                                           {"index.html", "text/html"}});
    for (File& file : site.files_) {
        auto content = site_file(fmt::format("{}{}", folder, file.name));
        if (!content) return unexpected(content.error());
        file.content = *std::move(content);
    }
    return site;
}

Result<void> StaticSite::write_to_folder(const std::filesystem::path& folder) const {
    std::error_code error;
    const bool is_ours = std::filesystem::exists(folder / module_name, error);
    for (const File& file : files_) {
        if (is_ours || !std::filesystem::exists(folder / file.name, error)) continue;
        return unexpected(environment_error(
            fmt::format("{} belongs to another site", (folder / file.name).string()),
            fmt::format("choose a folder of its own, such as {}", (folder / "bezant").string())));
    }
    if (auto made = make_folder(folder); !made) return made;
    for (const File& file : files_)
        if (auto done = write_part(folder / file.name, file.content); !done) return done;
    return {};
}

Result<void> StaticSite::write_as_one_file(const std::filesystem::path& path) const {
    std::error_code error;
    if (std::filesystem::exists(path, error) &&
        !content_of(path).value_or("").contains(module_link))
        return unexpected(
            environment_error(fmt::format("{} exists, and is not a page of Bezant", path.string()),
                              "choose another name, or remove it"));
    if (auto made = make_folder(path.parent_path()); !made) return made;
    std::string page = files_.back().content;
    for (const File& file : std::span{files_}.first(files_.size() - 1)) {
        const std::size_t quote = page.find(fmt::format("\"{}\"", file.name));
        CHECK(quote != page.npos, "the page names each of its files");
        page.replace(quote + 1, file.name.size(),
                     fmt::format("data:{};base64,{}", file.type, base64(file.content)));
    }
    return write_part(path, page);
}

}  // namespace bezant::cli
