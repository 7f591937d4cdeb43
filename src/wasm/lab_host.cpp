// SPDX-License-Identifier: Apache-2.0
#include "wasm/lab_host.hpp"

#include <memory>
#include <utility>

#include "core/text/message_reader.hpp"
#include "lab/running/answer_lines.hpp"
#include "lab/running/log_tail.hpp"

extern "C" {
/// Hands a request to the script, and returns the size of its answer.
std::size_t host_request(const char* request, std::size_t bytes);
/// Copies that answer.
void host_answer(char* answer);
}

namespace bezant::lab {

namespace {

class HostedProgram final : public Program {
public:
    HostedProgram() : copy_{ask_host(page::LaunchRequest{}).to_number<std::uint32_t>()} {}
    ~HostedProgram() override { ask_host(page::EndRequest{{}, copy_}); }

    Result<std::string, Mistake> ask(std::string_view line) override {
        if (!turn_.end) {
            turn_ = lenient_message<page::Turn>(ask_host(page::EventRequest{{}, {copy_, {line}}}));
            lines_.add(turn_.output);
            log_.add(turn_.log);
        }
        std::optional<std::string> answer = lines_.take();
        if (!answer) return unexpected(diagnose(turn_.end.value_or(page::End{})));
        has_answered_ = true;
        return *std::move(answer);
    }

    std::string log() override { return log_.text(); }

private:
    [[nodiscard]] Mistake diagnose(const page::End& end) const {
        if (auto flood = lines_.flood()) return *std::move(flood);
        const std::string_view kind = end.kind;
        if (kind == "fatal") {
            Mistake mistake = program_mistake::crashed("Python itself", true);
            mistake.is_slow = true;  // no further copy can run
            return mistake;
        }
        if (const int code = end.code.or_empty(); kind == "exit" && code != 0)
            return program_mistake::crashed("with exit code " + std::to_string(code), true);
        if (!is_blank_output(lines_.rest()))
            return program_mistake::no_line_end(lines_.rest(), kind != "exit");
        if (kind == "exit") return program_mistake::exited(!has_answered_);
        const program_mistake::Silence silence{.seconds = turn_.seconds, .is_time_fixed = true};
        return kind == "stopped" ? program_mistake::endless_loop(silence)
                                 : program_mistake::no_answer(silence);
    }

    page::Copy copy_;
    page::Turn turn_;  ///< what the copy did on its last event
    AnswerLines lines_;
    LogTail log_{[](std::string_view) {}};
    bool has_answered_ = false;
};

}  // namespace

json::value ask_host(const page::HostRequest& request) {
    const std::string text = page_text(request);
    std::string answer(host_request(text.data(), text.size()), '\0');
    host_answer(answer.data());
    return json_or_null(answer);
}

Launcher hosted_launcher() {
    return [](std::string_view) -> Result<std::unique_ptr<Program>> {
        return std::make_unique<HostedProgram>();
    };
}

}  // namespace bezant::lab
