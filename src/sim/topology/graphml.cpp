// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/graphml.hpp"

#include <expat.h>
#include <fmt/format.h>
#include <iconv.h>

#include <array>
#include <bit>
#include <cstdint>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

#include "core/base/text_encoding.hpp"
#include "sim/topology/text/graphml_reader.hpp"

namespace bezant::sim {

namespace {

constexpr char namespace_separator = '|';

using Parser = std::unique_ptr<std::remove_pointer_t<XML_Parser>, decltype(&XML_ParserFree)>;

/// The state that Expat's handlers share. The first error stops the parser.
struct Reading {
    XML_Parser parser = nullptr;
    GraphmlReader reader;
    std::optional<TopologyError> error;

    [[nodiscard]] std::size_t line() const {
#if XML_MAJOR_VERSION * 100 + XML_MINOR_VERSION >= 209
        return static_cast<std::size_t>(XML_GetCurrentLineNumber64(parser));
#else
        return XML_GetCurrentLineNumber(parser);
#endif
    }

    void stop(TopologyError why) {
        error = std::move(why);
        XML_StopParser(parser, XML_FALSE);
    }
};

std::string_view local_name(std::string_view name) {
    return name.substr(name.rfind(namespace_separator) + 1);  // npos + 1 is 0
}

void on_element(void* user, const XML_Char* name, const XML_Char** attributes) {
    auto& reading = *static_cast<Reading*>(user);
    auto opened = reading.reader.open(local_name(name), XmlAttributes{attributes}, reading.line());
    if (!opened) reading.stop(std::move(opened.error()));
}

void on_element_end(void* user, const XML_Char* /*name*/) {
    auto& reading = *static_cast<Reading*>(user);
    // Expat reports the end of an empty element even if its start was refused.
    if (reading.error) return;
    auto closed = reading.reader.close();
    if (!closed) reading.stop(std::move(closed.error()));
}

void on_text(void* user, const XML_Char* text, int length) {
    static_cast<Reading*>(user)->reader.text({text, static_cast<std::size_t>(length)});
}

/// Entities can only be declared in a document type. Without one, no entity can expand.
void on_document_type(void* user, const XML_Char* /*name*/, const XML_Char* /*system*/,
                      const XML_Char* /*public_id*/, int /*has_internal_subset*/) {
    auto& reading = *static_cast<Reading*>(user);
    reading.stop({TopologyErrorKind::unsupported, reading.line(),
                  "a document type declaration (DOCTYPE) is not accepted; remove it"});
}

/// Gives Expat the characters of an encoding that has one byte for each, such as windows-1252.
int on_encoding(void* /*user*/, const XML_Char* name, XML_Encoding* encoding) {
    auto* const converter = iconv_open("UCS-4LE", name);
    if (std::bit_cast<std::intptr_t>(converter) == -1) return XML_STATUS_ERROR;
    for (unsigned byte = 0; byte < 256; ++byte) {
        char source = static_cast<char>(byte);
        std::array<unsigned char, 4> code{};
        char* from = &source;
        char* to = reinterpret_cast<char*>(code.data());
        std::size_t from_left = 1;
        std::size_t to_left = code.size();
        const bool is_known = iconv(converter, &from, &from_left, &to, &to_left) == 0;
        encoding->map[byte] =
            is_known && to_left == 0 ? code[0] | code[1] << 8 | code[2] << 16 : -1;
        iconv(converter, nullptr, nullptr, nullptr, nullptr);
    }
    iconv_close(converter);
    encoding->convert = nullptr;
    encoding->release = nullptr;
    return XML_STATUS_OK;
}

Parser make_parser(Reading& reading, const char* encoding) {
    Parser parser{XML_ParserCreateNS(encoding, namespace_separator), &XML_ParserFree};
    reading.parser = parser.get();
    XML_SetUserData(parser.get(), &reading);
    XML_SetElementHandler(parser.get(), on_element, on_element_end);
    XML_SetCharacterDataHandler(parser.get(), on_text);
    XML_SetUnknownEncodingHandler(parser.get(), on_encoding, nullptr);
    XML_SetStartDoctypeDeclHandler(parser.get(), on_document_type);
    return parser;
}

}  // namespace

Result<Topology, TopologyError> topology_from_graphml(std::string_view text,
                                                      const ReadingOptions& options,
                                                      const char* encoding) {
    if (text.size() > graphml_bytes_max) {
        return unexpected(TopologyError{
            TopologyErrorKind::too_large, 0,
            fmt::format("more than {} bytes; use a smaller network", graphml_bytes_max)});
    }
    Reading reading{.reader = GraphmlReader{options}, .error = {}};
    const Parser parser = make_parser(reading, encoding);
    const auto status =
        XML_Parse(parser.get(), text.data(), static_cast<int>(text.size()), XML_TRUE);
    if (reading.error) return unexpected(*reading.error);
    if (status != XML_STATUS_OK && first_line_not_in_utf8(text) == reading.line()) {
        return unexpected(
            TopologyError{TopologyErrorKind::malformed, reading.line(),
                          "this text is not in the encoding that it declares; save it as UTF-8"});
    }
    if (status != XML_STATUS_OK) {
        return unexpected(
            TopologyError{TopologyErrorKind::malformed, reading.line(),
                          fmt::format("not well-formed XML: {}; give a GraphML file",
                                      XML_ErrorString(XML_GetErrorCode(parser.get())))});
    }
    return reading.reader.finish();
}

}  // namespace bezant::sim
