// SPDX-License-Identifier: Apache-2.0
#include "lab/running/program_mistakes.hpp"

#include <fmt/format.h>

#include <string_view>

#include "sim/topology/foreign_text.hpp"

namespace bezant::lab::program_mistake {

namespace {

std::string no_answer_within(const Silence& silence) {
    return fmt::format("Your node did not answer within {:g} s.", silence.seconds);
}

std::string_view advice_on_time(const Silence& silence) {
    if (silence.is_time_fixed) return "If your node is only slow, make it faster.";
    return silence.is_first_event
               ? "If your node only starts slowly, build it before the test, or raise --timeout."
               : "If your node is only slow, make it faster, or raise --timeout.";
}

constexpr const char* one_line_rule =
    "Write one line of JSON for each event, and nothing else, to standard output. Look for a loop "
    "that prints without end.";

}  // namespace

Mistake crashed(std::string_view how, bool has_log) {
    return {.name = "crashed",
            .what = fmt::format("Your node crashed before it answered: it ended {}.", how),
            .rule = fmt::format("A node answers every event, and runs until its input ends. {}",
                                has_log ? "Its log may show where it crashed."
                                        : "--events FILE saves the events for your debugger.")};
}

Mistake exited(bool is_first_event) {
    return {.name = "exited",
            .what = fmt::format("Your node exited with code 0 before it answered {} event.",
                                is_first_event ? "its first" : "this"),
            .rule =
                "Read the events in a loop: read a line, write the answer, and go on until the "
                "input ends."};
}

Mistake no_line_end(const std::string& text, bool is_slow) {
    return {
        .name = "no_line_end",
        .what = fmt::format("Your node wrote {}, but did not end the line.", sim::in_quotes(text)),
        .rule = "End each answer with a line feed (\\n), and then flush it.",
        .is_slow = is_slow};
}

Mistake not_flushed(const Silence& silence) {
    return {.name = "not_flushed",
            .what = no_answer_within(silence) +
                    " Its output came only after the lab had closed its input.",
            .rule = fmt::format("Flush standard output after each answer: print(..., flush=True) "
                                "in Python, std::endl in C++. Answer each line before you read "
                                "the next; do not read all input first. {}",
                                advice_on_time(silence)),
            .is_slow = true};
}

Mistake no_answer(const Silence& silence) {
    return {.name = "no_answer",
            .what = no_answer_within(silence) +
                    " It waited for more input, and ended without an answer when the input ended.",
            .rule =
                "Answer every event with one line on standard output, even if that line has only "
                "the event's number. Standard error is only your log.",
            .is_slow = true};
}

Mistake endless_loop(const Silence& silence) {
    return {.name = "endless_loop",
            .what = fmt::format("{} {}It was still busy or asleep after the lab had closed its "
                                "input.",
                                no_answer_within(silence),
                                silence.is_event_unread ? "It has not even read the event. " : ""),
            .rule = fmt::format("Look for a loop that never ends, or a call that waits. {}",
                                advice_on_time(silence)),
            .is_slow = true};
}

Mistake endless_line(const std::string& text) {
    return {.name = "flood",
            .what = fmt::format("Your node wrote a line of more than 4 MB, which begins with {}.",
                                sim::in_quotes(text)),
            .rule = one_line_rule};
}

Mistake endless_blank_lines() {
    return {.name = "flood",
            .what = "Your node wrote blank lines without end, and no answer.",
            .rule = one_line_rule};
}

}  // namespace bezant::lab::program_mistake
