// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "cli/site/static_site.hpp"
#include "core/base/result.hpp"
#include "system/http/http_service.hpp"
#include "web/run_reply.hpp"

namespace bezant::cli {

/// The files of the pages of a class: "phone", "wall", and "rooms", which is the first page of a
/// server of many classes. Such a server also has the site with the lessons.
class ClassPages {
public:
    /// Reads them from the site's folder.
    [[nodiscard]] static Result<ClassPages> read();

    /// Returns the file of this page that has this path, such as "/" or "/wall.js".
    [[nodiscard]] std::optional<system::HttpResponse> file(std::string_view page,
                                                           std::string_view path) const;
    /// Returns the file of the lessons that has this path. Other sites may show them in a frame.
    [[nodiscard]] std::optional<system::HttpResponse> lessons_file(std::string_view path) const;

private:
    StaticSite lessons_;
    std::map<std::string, std::string, std::less<>> files_;  ///< compressed, by name
};

[[nodiscard]] system::HttpResponse class_response(web::Reply reply);

}  // namespace bezant::cli
