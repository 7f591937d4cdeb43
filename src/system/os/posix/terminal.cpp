// SPDX-License-Identifier: Apache-2.0
#include "system/os/terminal.hpp"
#include <fcntl.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>
#include "system/os/file.hpp"

namespace bezant::system {

void prepare_standard_streams() {}

bool is_terminal(int descriptor) { return isatty(descriptor) == 1; }

bool is_output_file() { return lseek(standard_output, 0, SEEK_CUR) >= 0; }

std::size_t terminal_columns() {
    winsize size{};
    return ioctl(standard_output, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0U;
}

bool ask_at_terminal(std::string_view question, Typing typing,
                     const std::function<bool(Byte)>& take) {
    const File file{open("/dev/tty", O_RDWR | O_CLOEXEC)};
    const int terminal = file.descriptor();
    termios before{};
    if (tcgetattr(terminal, &before) != 0) return false;
    termios quiet = before;
    quiet.c_lflag &= ~static_cast<tcflag_t>(ECHO | ICANON | ISIG);
    quiet.c_cc[VMIN] = 1;
    quiet.c_cc[VTIME] = 0;
    if (typing == Typing::secret && tcsetattr(terminal, TCSAFLUSH, &quiet) != 0) return false;
    (void)write_all(terminal, as_bytes(question));
    Byte byte = 0;
    while (read_some(terminal, {&byte, 1}) == 1U && take(byte)) {
    }
    if (typing == Typing::shown) return true;
    (void)write_all(terminal, as_bytes("\n"));
    (void)tcsetattr(terminal, TCSAFLUSH, &before);
    return true;
}

}  // namespace bezant::system
