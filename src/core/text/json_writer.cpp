// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <array>
#include <boost/json/serializer.hpp>
#include <cmath>
#include <cstdlib>

#include "core/text/json.hpp"
#include "core/text/json_literal.hpp"

namespace bezant {

namespace {

/// Appends values to a text. Boost.JSON writes the scalars, and so does all escaping.
class JsonWriter {
public:
    JsonWriter(std::string& out, Doubles doubles, bool indents)
        : out_(out), doubles_(doubles), indents_(indents) {}

    void write(const json::value& value) {
        if (const auto* object = value.if_object()) return write_all('{', *object, '}');
        if (const auto* array = array_in(value)) return write_all('[', *array, ']');
        const double* number = value.if_double();
        if (value.is_array()) {
            out_ += json_literal::text_of(value);
        } else if (number != nullptr && !std::isfinite(*number)) {
            out_ += "null";
        } else if (number != nullptr && doubles_ == Doubles::shortest) {
            out_ += fmt::to_string(*number);
        } else {
            write_scalar(&value);
        }
    }

private:
    void write(const json::key_value_pair& member) {
        write_scalar(member.key());
        out_ += indents_ ? ": " : ":";
        write(member.value());
    }

    void write_scalar(auto scalar) {
        serializer_.reset(scalar);
        while (!serializer_.done()) out_ += serializer_.read(buffer_.data(), buffer_.size());
    }

    void write_all(char opening, const auto& items, char closing) {
        out_ += opening;
        ++depth_;
        for (const auto& item : items) {
            if (&item != items.begin()) out_ += ',';
            new_line();
            write(item);
        }
        --depth_;
        if (!items.empty()) new_line();
        out_ += closing;
    }

    void new_line() {
        if (indents_) out_.append(1, '\n').append(2 * depth_, ' ');
    }

    std::string& out_;
    Doubles doubles_;
    bool indents_;
    std::size_t depth_ = 0;
    json::serializer serializer_;
    std::array<char, 256> buffer_{};
};

json::value bezants_in_json(std::string_view sign, std::uint64_t units) {
    return json_literal::of(
        fmt::format("{}{}.{:08}", sign, units / units_per_bezant, units % units_per_bezant));
}

}  // namespace

json::value in_json(Amount amount) { return bezants_in_json("", amount.value); }

json::value difference_in_json(Amount gained, Amount spent) {
    if (gained >= spent) return bezants_in_json("", gained.value - spent.value);
    return bezants_in_json("-", spent.value - gained.value);
}

json::value seconds_in_json(Duration span) {
    constexpr std::int64_t per_second = 1'000'000;
    const std::int64_t size = std::abs(span.microseconds);
    return json_literal::of(fmt::format("{}{}.{:06}", span < Duration{} ? "-" : "",
                                        size / per_second, size % per_second));
}

std::string json_text(const json::value& value, Doubles doubles) {
    std::string text;
    JsonWriter{text, doubles, false}.write(value);
    return text;
}

std::string indented_json_text(const json::value& value) {
    std::string text;
    JsonWriter{text, Doubles::shortest, true}.write(value);
    return text;
}

void JsonList::add(const json::value& item, Doubles doubles) {
    starts_.push_back(text_.size());
    JsonWriter{text_, doubles, false}.write(item);
    text_ += ',';
}

json::value JsonList::slice(std::size_t first, std::size_t last) const {
    if (first >= last) return json::array{};
    const std::size_t end = last < size() ? starts_[last] : bytes();
    const auto items = std::string_view{text_}.substr(starts_[first], end - starts_[first] - 1);
    return json_literal::of(fmt::format("[{}]", items));
}

}  // namespace bezant
