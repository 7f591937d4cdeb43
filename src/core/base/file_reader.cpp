// SPDX-License-Identifier: Apache-2.0
#include "core/base/file_reader.hpp"

#include <map>
#include <utility>

#include "core/base/text_encoding.hpp"

namespace bezant {

struct KeptFiles::State {
    FileReader source;  ///< empty once closed
    std::map<std::string, Result<Bytes>> results{};
};

KeptFiles::KeptFiles(FileReader source)
    : state_(std::make_shared<State>(State{.source = std::move(source)})) {}

FileReader KeptFiles::reader() const {
    return [state = state_](const std::string& path, std::size_t bytes_max) -> Result<Bytes> {
        auto kept = state->results.find(path);
        if (kept == state->results.end()) {
            if (!state->source) {
                return unexpected(Error{.what = "the page may not read the file '" + path + "'",
                                        .kind = ErrorKind::forbidden});
            }
            kept = state->results.emplace(path, state->source(path, bytes_max)).first;
        }
        if (kept->second && kept->second->size() > bytes_max)
            return unexpected(oversized_file(path, bytes_max));
        return kept->second;
    };
}

void KeptFiles::close() {
    state_->source = nullptr;
    std::erase_if(state_->results, [](const auto& kept) { return !kept.second; });
}

Result<std::string> read_text(const FileReader& files, const std::string& path,
                              std::size_t bytes_max) {
    const auto bytes = files(path, bytes_max);
    if (!bytes) return unexpected(bytes.error());
    auto text = decoded_text({reinterpret_cast<const char*>(bytes->data()), bytes->size()});
    if (text) return text;
    return unexpected(input_error(path + ":" + std::to_string(text.error().line) + ": " +
                                  text.error().what + "; " + text.error().advice));
}

namespace {

#ifdef _WIN32
constexpr std::string_view path_separators = "/\\:";
#else
constexpr std::string_view path_separators = "/";
#endif

}  // namespace

std::string folder_part(const std::string& path) {
    return path.substr(0, path.find_last_of(path_separators) + 1);
}

std::string path_from(const std::string& folder, const std::string& name) {
    const std::size_t first = name.find_first_of(path_separators);
    return first == 0 || (first == 1 && name[1] == ':') ? name : folder + name;
}

Error oversized_file(const std::string& path, std::size_t bytes_max) {
    return {.what = path + " is larger than " + std::to_string(bytes_max) + " bytes",
            .kind = ErrorKind::too_large};
}

Error file_problem(const Error& error, std::string advice) {
    if (error.kind == ErrorKind::forbidden) advice = "drop the file into the page";
    return input_error(error.what, std::move(advice));
}

}  // namespace bezant
