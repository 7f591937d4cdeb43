# SPDX-License-Identifier: Apache-2.0
# `make` builds the program `node`. If the libraries are in a folder of their own, such as Homebrew's, name it:
#     make CPPFLAGS=-I/opt/homebrew/include LDFLAGS=-L/opt/homebrew/lib
CXXFLAGS ?= -g -Wall -Wextra -Wno-unused-parameter -D_GLIBCXX_ASSERTIONS

node: node.cpp plumbing.hpp
	@$(CXX) --version >/dev/null 2>&1 || { echo "The compiler $(CXX) is missing. On Debian and Ubuntu: sudo apt install g++" >&2; exit 1; }
	@for header in sodium.h nlohmann/json.hpp; do \
	    $(CXX) -std=c++20 $(CPPFLAGS) -E -include $$header -x c++ /dev/null >/dev/null || { \
	        echo "The header $$header is missing. Install libsodium and nlohmann-json:"; \
	        echo "    Debian, Ubuntu   sudo apt install libsodium-dev nlohmann-json3-dev"; \
	        echo "    Fedora           sudo dnf install libsodium-devel json-devel"; \
	        echo "    macOS            brew install libsodium nlohmann-json"; \
	        exit 1; } >&2; \
	done
	$(CXX) -std=c++20 $(CPPFLAGS) $(CXXFLAGS) node.cpp -o node $(LDFLAGS) -lsodium

.PHONY: clean
clean:
	rm -f node
