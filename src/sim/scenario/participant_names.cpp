// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/participant_names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "sim/topology/foreign_text.hpp"
#include "sim/topology/labelled_graph.hpp"

namespace bezant::sim {

namespace {

/// Returns the lines without blanks around them; empty ones stay, so that errors can name lines.
std::vector<std::string> lines_of(std::string_view text) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        lines.emplace_back(trimmed(text.substr(0, end)));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return lines;
}

}  // namespace

Result<std::vector<std::string>> participant_names(const ParticipantNames& names,
                                                   const std::string& folder,
                                                   const FileReader& files) {
    std::vector<std::string> found = names.list;
    std::string where = "names";
    if (!names.file.empty()) {
        where = path_from(folder, names.file);
        const auto text = read_text(files, where, names_bytes_max);
        if (!text)
            return unexpected(file_problem(text.error(), "name a file with one name a line"));
        found = lines_of(*text);
    }
    for (std::size_t i = 0; i < found.size(); ++i) {
        if (can_be_label(found[i]) || (found[i].empty() && !names.file.empty())) continue;
        return unexpected(input_error(
            fmt::format("{}:{}: {} cannot be a name", where, i + 1, in_quotes(found[i])),
            fmt::format("use 1 to {} bytes without control characters", label_bytes_max)));
    }
    std::erase(found, "");
    std::vector<std::string> numbers;
    for (std::size_t i = 0; i < found.size(); ++i) numbers.push_back(std::to_string(i));
    return distinct_labels(found, numbers);
}

}  // namespace bezant::sim
