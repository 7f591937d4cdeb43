// SPDX-License-Identifier: Apache-2.0
#include "system/os/process.hpp"

#include <fcntl.h>
#include <windows.h>

#include <objbase.h>
#include <shellapi.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <span>
#include <utility>

#include "system/os/windows/child_pipe.hpp"
#include "system/os/windows/handle.hpp"

namespace bezant::system {

namespace {

int errno_of_failed_start() {
    switch (GetLastError()) {
        case ERROR_FILE_NOT_FOUND:
        case ERROR_PATH_NOT_FOUND:
        case ERROR_INVALID_NAME:
            return ENOENT;
        case ERROR_ACCESS_DENIED:
        case ERROR_ELEVATION_REQUIRED:
        case ERROR_ACCESS_DISABLED_BY_POLICY:
        case ERROR_VIRUS_INFECTED:
            return EACCES;
        case ERROR_BAD_EXE_FORMAT:
        case ERROR_BAD_FORMAT:
        case ERROR_EXE_MACHINE_TYPE_MISMATCH:
            return ENOEXEC;
        case ERROR_SHARING_VIOLATION:
            return EBUSY;
        case ERROR_FILENAME_EXCED_RANGE:
            return E2BIG;
        case ERROR_NOT_ENOUGH_MEMORY:
        case ERROR_COMMITMENT_LIMIT:
            return ENOMEM;
        default:
            return EINVAL;
    }
}

/// Quotes a word as CommandLineToArgvW reads it: backslashes are doubled only before a quote.
std::wstring quoted_argument(const std::wstring& word) {
    if (!word.empty() && word.find_first_of(L" \t\n\v\"") == word.npos) return word;
    std::wstring quoted = L"\"";
    std::size_t backslashes = 0;
    for (const wchar_t character : word) {
        if (character == L'"') quoted.append(backslashes + 1, L'\\');
        backslashes = character == L'\\' ? backslashes + 1 : 0;
        quoted += character;
    }
    return quoted.append(backslashes, L'\\') + L'"';
}

std::wstring command_line_of(std::span<const std::string> command) {
    std::filesystem::path program = path_from_utf8(command.front()).make_preferred();
    // CreateProcessW promises to add the ending only to a name without a folder.
    if (program.has_parent_path() && is_taken(program.native() + L".exe")) program += L".exe";
    std::wstring line = L'"' + program.native() + L'"';
    for (const std::string& word : command.subspan(1))
        line += L' ' + quoted_argument(path_from_utf8(word).native());
    return line;
}

OwnedHandle copy_of_handle(HANDLE original, BOOL is_inherited) {
    HANDLE self = GetCurrentProcess();
    HANDLE copy = nullptr;
    if (original != INVALID_HANDLE_VALUE)
        DuplicateHandle(self, original, self, &copy, 0, is_inherited, DUPLICATE_SAME_ACCESS);
    return OwnedHandle{copy};
}

/// A process without a console may have no standard error.
OwnedHandle own_errors_for_child() {
    if (auto copy = copy_of_handle(GetStdHandle(STD_ERROR_HANDLE), TRUE)) return copy;
    return open_for_child(L"NUL", GENERIC_WRITE, OPEN_EXISTING);
}

/// The processes of this job end when its handle closes, and show no dialogue after a crash.
OwnedHandle new_job() {
    OwnedHandle job{CreateJobObjectW(nullptr, nullptr)};
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    limits.BasicLimitInformation.LimitFlags =
        JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
    if (!job || SetInformationJobObject(job.get(), JobObjectExtendedLimitInformation, &limits,
                                        sizeof limits) == FALSE)
        return nullptr;
    return job;
}

/// Starts a process that is in the job from its beginning, and inherits only these streams.
Result<OwnedHandle, int> start_in_job(std::wstring line, std::array<HANDLE, 3> streams,
                                      HANDLE job) {
    SIZE_T size = 0;
    InitializeProcThreadAttributeList(nullptr, 2, 0, &size);
    std::vector<Byte> memory(size);
    auto* const list = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(memory.data());
    if (InitializeProcThreadAttributeList(list, 2, 0, &size) == FALSE)
        return unexpected(errno_of_failed_start());
    const auto set = [&](DWORD_PTR name, auto& value) {
        return UpdateProcThreadAttribute(list, 0, name, static_cast<void*>(&value), sizeof value,
                                         nullptr, nullptr) != FALSE;
    };
    STARTUPINFOEXW startup{.StartupInfo = {}, .lpAttributeList = list};
    startup.StartupInfo.cb = sizeof startup;
    startup.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
    startup.StartupInfo.hStdInput = streams[0];
    startup.StartupInfo.hStdOutput = streams[1];
    startup.StartupInfo.hStdError = streams[2];
    DWORD flags =
        EXTENDED_STARTUPINFO_PRESENT | CREATE_NEW_PROCESS_GROUP | CREATE_UNICODE_ENVIRONMENT;
    if (GetConsoleCP() == 0) flags |= CREATE_NO_WINDOW;  // there is no console to share
    // The child inherits this mode, so that a missing DLL ends it without a dialogue.
    SetErrorMode(GetErrorMode() | SEM_FAILCRITICALERRORS);
    PROCESS_INFORMATION started{};
    const bool is_started =
        set(PROC_THREAD_ATTRIBUTE_HANDLE_LIST, streams) &&
        set(PROC_THREAD_ATTRIBUTE_JOB_LIST, job) &&
        CreateProcessW(nullptr, line.data(), nullptr, nullptr, TRUE, flags, nullptr, nullptr,
                       &startup.StartupInfo, &started) != FALSE;
    const int error = errno_of_failed_start();
    DeleteProcThreadAttributeList(list);
    if (!is_started) return unexpected(error);
    CloseHandle(started.hThread);
    return OwnedHandle{started.hProcess};
}

}  // namespace

std::string explanation_of(ProcessEnd end) {
    constexpr auto causes = std::to_array<std::pair<DWORD, const char*>>({
        {3, "perhaps an exception that nobody caught, or a failed assertion"},
        {9'009, "Windows has not found the program: install it, or check its name"},
        {0x8000'0003, "a breakpoint or a failed check"},
        {0xC000'0005, "a wrong pointer or index"},
        {0xC000'0017, "too little memory"},
        {0xC000'001D, "an illegal instruction, as after a missing return"},
        {0xC000'007B, "a DLL for another kind of processor"},
        {0xC000'0094, "a division by zero"},
        {0xC000'00FD, "a recursion without end, or a large array on the stack"},
        {0xC000'0135, "a missing DLL: add its folder to PATH"},
        {0xC000'0139, "a wrong version of a DLL in PATH"},
        {0xC000'0374, "a damaged heap, as after a wrong index"},
        {0xC000'0409, "an exception that nobody caught, or a failed assertion"},
        {0xE06D'7363, "an exception that nobody caught"},
    });
    const auto code = static_cast<DWORD>(end.number);
    std::array<char, 16> digits{};
    std::snprintf(digits.data(), digits.size(), end.number < 0 ? "0x%lX" : "%lu", code);
    std::string text = std::string{"with exit code "} + digits.data();
    for (const auto& [known, cause] : causes)
        if (known == code) return text + " (" + cause + ')';
    return text;
}

struct Process::State {
    OwnedHandle job = new_job();
    OwnedHandle process;
    ChildPipe input;
    ChildPipe output;
    ChildPipe errors;
};

Process::Process() : state_(std::make_unique<State>()) {}
Process::Process(Process&& other) noexcept = default;

Result<Process, int> Process::start(const ProcessOptions& options) {
    Process process;
    State& state = *process.state_;
    const auto file_or = [&](ChildPipe& pipe) {
        if (options.output_file.empty()) return pipe.open_to_read();
        return open_for_child(options.output_file.c_str(), FILE_APPEND_DATA, OPEN_ALWAYS);
    };
    const OwnedHandle input = state.input.open_to_write();
    const OwnedHandle output = file_or(state.output);
    const OwnedHandle errors =
        options.shares_errors ? own_errors_for_child() : file_or(state.errors);
    if (!state.job || !input || !output || !errors) return unexpected(EIO);
    auto started = start_in_job(command_line_of(options.command),
                                {input.get(), output.get(), errors.get()}, state.job.get());
    if (!started) return unexpected(started.error());
    state.process = *std::move(started);
    return process;
}

Process::~Process() {
    if (state_ && state_->process && TerminateJobObject(state_->job.get(), 1) != FALSE)
        WaitForSingleObject(state_->process.get(), INFINITE);
}

void Process::write(std::string_view bytes) { state_->input.write(bytes); }

void Process::close_input() { state_->input.end_writing(); }

bool Process::has_unread_input() const { return state_->input.is_pending(); }

std::string Process::read_output() { return state_->output.read_piece(); }

std::string Process::read_errors() { return state_->errors.read_piece(); }

bool Process::wait(std::chrono::milliseconds longest) {
    std::vector events{state_->output.event(), state_->errors.event(), state_->input.event(),
                       state_->process.get()};
    std::erase(events, nullptr);
    const auto count = static_cast<DWORD>(events.size());
    const DWORD first =
        WaitForMultipleObjects(count, events.data(), FALSE, static_cast<DWORD>(longest.count()));
    write({});
    return first < WAIT_OBJECT_0 + count - 1;
}

void Process::ask_to_end() { close_input(); }

std::optional<ProcessEnd> Process::end() const {
    if (WaitForSingleObject(state_->process.get(), 0) == WAIT_TIMEOUT) return std::nullopt;
    DWORD code = MAXDWORD;
    GetExitCodeProcess(state_->process.get(), &code);
    return ProcessEnd{.number = static_cast<int>(code)};
}

int Process::id() const { return static_cast<int>(GetProcessId(state_->process.get())); }

File take_standard_stream(int descriptor) {
    OwnedHandle copy = copy_of_handle(handle_of(descriptor), FALSE);
    const File nowhere{_wopen(L"NUL", _O_RDWR | _O_NOINHERIT)};
    // _dup2 sets the standard handle only in a program for the console.
    if (nowhere.is_open() && _dup2(nowhere.descriptor(), descriptor) == 0)
        SetStdHandle(STD_INPUT_HANDLE - static_cast<DWORD>(descriptor), handle_of(descriptor));
    return File{_open_osfhandle(reinterpret_cast<std::intptr_t>(copy.release()), _O_NOINHERIT)};
}

void open_browser(const std::string& address) {
    const HRESULT com = CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED | COINIT_DISABLE_OLE1DDE);
    ShellExecuteW(nullptr, L"open", path_from_utf8(address).c_str(), nullptr, nullptr,
                  SW_SHOWNORMAL);
    if (SUCCEEDED(com)) CoUninitialize();
}

}  // namespace bezant::system
