// SPDX-License-Identifier: Apache-2.0
// Checks that a class goes on whatever reaches its room or a phone. The first letter of each line
// says what the rest is: `s` a frame from a seated phone, `n` one from a new connection, `p` one to
// a phone, `t` a command of the teacher, `w` a request of the wall.
#include <deque>

#include "class/class_host.hpp"
#include "fuzz/text_input.hpp"

namespace {

using namespace bezant;
using namespace bezant::web;

/// Two students, after the teacher has started.
class Lesson {
public:
    Lesson() {
        for (const char* name : {"Ada", "Ben"}) {
            phones_.emplace_back(SecretSeed{sha256(as_bytes(name)).bytes}, Random{1}, KeptClass{});
            phones_.back().introduce(room().state().code, name, true);
            connections_.push_back(room().open());
        }
        step();
        step();
        take(R"(t{"kind": "start"})");
        take(R"(t{"kind": "task", "task": 6})");
        CHECK(room().state().has_started(), "two students are enough");
    }

    void take(std::string_view line) {
        const std::string_view text = line.substr(line.empty() ? 0 : 1);
        if (line.starts_with('s')) room().receive(connections_.front(), text);
        if (line.starts_with('n')) room().receive(room().open(), text);
        if (line.starts_with('p')) phones_.back().receive(text);
        if (line.starts_with('t'))
            (void)room().command(json_or_null(text), from_unix_seconds(1'800'000'000));
        if (line.starts_with('w')) (void)host_.answer(text);
        step();
    }

    void check_views() {
        for (Phone& phone : phones_)
            CHECK(page_json(phone.view()).is_object(), "a phone shows something");
    }

private:
    Room& room() { return host_.room(); }

    void step() {
        for (std::size_t i = 0; i < phones_.size(); ++i) {
            phones_[i].advance(milliseconds(50));
            for (const std::string& frame : phones_[i].take_frames())
                room().receive(connections_[i], frame);
        }
        const RoomOutput output = host_.advance(milliseconds(50));
        CHECK(!output.state_file || state_from_file(*output.state_file),
              "the class can be resumed");
        for (const auto& [connection, frame] : output.frames) {
            CHECK(!items_of(json_or_null(frame)).empty(), "a frame is a list of items");
            for (std::size_t i = 0; i < phones_.size(); ++i)
                if (connection == connections_[i]) phones_[i].receive(frame);
        }
    }

    ClassHost host_{new_class(Hash256{}), Hash256{}};
    std::deque<Phone> phones_;
    std::vector<ConnectionId> connections_;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    constexpr int lines_max = 12;
    Lesson lesson;
    std::string_view rest = fuzz::text_of(data, size);
    for (int line = 0; line < lines_max && !rest.empty(); ++line)
        lesson.take(fuzz::take_line(rest));
    lesson.check_views();
    return 0;
}
