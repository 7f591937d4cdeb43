# SPDX-License-Identifier: Apache-2.0
"""Finds the mutants of a C++ source by rule, and writes a source that has all of them, each behind a switch.

It reads tokens, not grammar, and relies on the project's format: an operator has spaces around it, and a type begins with
a capital. The compiler refuses the few mutants that it gets wrong.
"""
import re
from collections.abc import Iterator
from dataclasses import dataclass

TOKEN = re.compile(r'(?P<skipped>//[^\n]*|/\*.*?\*/|^[ \t]*#(?:\\\n|[^\n])*)'
                   r'|R"(?P<end>\w*)\(.*?\)(?P=end)"|"(?:\\.|[^"\\\n])*"|\d[\w\'.]*|\'(?:\\.|[^\'\\\n])+\'|\w+'
                   r'|<=>|<<=|>>=|::|->|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^<>=!]=|\S', re.DOTALL | re.MULTILINE)
OPPOSITE = {"==": "!=", "!=": "==", "<": ">=", "<=": ">", ">": "<=", ">=": "<"}
OTHER_BOUND = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
ASSIGNMENTS = {"=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>="}
# These bind less tightly than a comparison, or end it.
OPERAND_ENDS = {"&&", "||", "?", ":", ",", ";", "return", "co_return", "else", "==", "!=", *ASSIGNMENTS}
JUMPS = {"return", "co_return", "continue", "break"}
NO_EFFECT = {"if", "for", "while", "switch", "else", "do", "try", "catch", "operator", "requires", "auto", "const", "void",
             "bool", "int", "double", "using", "case", "default", "noexcept", *JUMPS}
# Mutants of a check would be caught by the check itself, or not be wrong.
CHECKS = {"CHECK", "static_assert"}
# To drop these calls changes only the speed.
HINTS = re.compile(r"reserve|prefetch\w*")
PAIRS = {"(": ")", "[": "]", "{": "}"}

# BEZANT_MUTANT is the number of the active mutant. BEZANT_REACHED names a file with a byte for each mutant.
PRELUDE = """\
#ifndef BEZANT_HAS_MUTANTS
#define BEZANT_HAS_MUTANTS
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>
inline char* bezant_map_reached() {
    const char* const name = getenv("BEZANT_REACHED");
    const int file = name == nullptr ? -1 : open(name, O_RDWR);
    if (file < 0) return nullptr;
    void* const bytes = mmap(nullptr, static_cast<size_t>(lseek(file, 0, SEEK_END)), PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    return static_cast<char*>(bytes);
}
inline const int bezant_mutant = getenv("BEZANT_MUTANT") == nullptr ? 0 : atoi(getenv("BEZANT_MUTANT"));
inline char* const bezant_reached = bezant_map_reached();
constexpr bool bezant_is(int mutant) {
    if (__builtin_is_constant_evaluated()) return false;
    if (bezant_reached != nullptr) bezant_reached[mutant] = 1;
    return mutant == bezant_mutant;
}
#endif
#line 1
"""


@dataclass(frozen=True)
class Site:
    """One wrong change. `before` and `after` go around a part of the source; "@@" in them stands for the switch."""
    path: str
    line: int
    rule: str
    change: str
    start: int
    end: int
    before: str
    after: str = ""

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.rule}: {self.change}"


class Source:
    def __init__(self, path: str, text: str) -> None:
        self.path, self.text = path, text
        self.matches = [match for match in TOKEN.finditer(text) if not match["skipped"]]
        self.words = [match.group() for match in self.matches]
        self.partner: dict[int, int] = {}
        self.in_parentheses: set[int] = set()
        opened: list[int] = []
        for at, word in enumerate(self.words):
            if opened and self.words[opened[-1]] == "(":
                self.in_parentheses.add(at)
            if word in PAIRS:
                opened.append(at)
            elif word in PAIRS.values() and opened:
                self.partner[at] = opened.pop()
                self.partner[self.partner[at]] = at

    def sites(self) -> Iterator[Site]:
        at = 1
        while at < len(self.words) - 1:
            if self.words[at] in CHECKS:
                at = self.partner.get(at + 1, at)
            elif self.words[at] == "constexpr":
                at = self.constant_end(at)
            yield from self.comparisons(at)
            yield from self.bounds_by_one(at)
            yield from self.dropped(at)
            at += 1

    def constant_end(self, at: int) -> int:
        """The last token of a condition or a value that only the compiler computes. A function may also run later."""
        if self.words[at - 1] == "if":
            return self.partner[at + 1]
        last = self.statement_end(at)
        return at if last is None or "return" in self.words[at:last] else min(last, len(self.words) - 2)

    def is_operator(self, at: int) -> bool:
        return self.text[self.matches[at].start() - 1].isspace() and self.text[self.matches[at].end()].isspace()

    def one_line(self, first: int, last: int) -> str:
        """The tokens without comments and ends of lines, so that no line of the source moves."""
        return "".join((" " if at > first and self.matches[at - 1].end() < self.matches[at].start() else "") + self.words[at]
                       for at in range(first, last + 1))

    def site(self, first: int, last: int, rule: str, change: str, before: str, after: str = "") -> Site:
        start = self.matches[first].start()
        return Site(self.path, self.text.count("\n", 0, start) + 1, rule, change, start, self.matches[last].end(), before, after)

    def is_head(self, at: int, keywords: tuple[str, ...] = ("if", "for", "while")) -> bool:
        """Whether this token ends the head of one of these statements."""
        return self.words[at] == ")" and self.words[self.partner[at] - 1] in keywords

    def operand_end(self, at: int, step: int) -> int:
        while True:
            near = at + step
            other = self.partner.get(near, near)
            if self.words[near] in OPERAND_ENDS or (other - near) * step < 0 or self.is_head(near):
                return at
            at = other

    def comparisons(self, at: int) -> Iterator[Site]:
        word = self.words[at]
        if word not in OPPOSITE or not self.is_operator(at):
            return
        first, last = self.operand_end(at, -1), self.operand_end(at, 1)
        if "co_await" in self.words[first:last]:
            return
        left, right = self.one_line(first, at - 1), self.one_line(at + 1, last)
        for rule, others in ("comparison", OPPOSITE), ("bound", OTHER_BOUND):
            if word in others:
                wrong = f"{left} {others[word]} {right}"
                change = f"{self.one_line(first, last)}  becomes  {wrong}"
                yield self.site(first, last, rule, change, f"(@@ ? bool({wrong}) : bool(", "))")

    def bounds_by_one(self, at: int) -> Iterator[Site]:
        if self.words[at] == "1" and self.words[at - 1] in ("+", "-") and self.is_operator(at - 1):
            start = self.one_line(self.operand_end(at - 1, -1), at - 1)
            change = f"{start} 1  becomes  {start} 0"
            yield self.site(at, at, "bound", change, "(@@ ? 0 : ", ")")

    def statement_end(self, at: int) -> int | None:
        while at < len(self.words) and self.words[at] != ";":
            if self.partner.get(at, at) < at:
                return None
            at = self.partner.get(at, at) + 1
        return at if at < len(self.words) else None

    def has_effect(self, at: int) -> bool:
        """Whether a call, an assignment or an increment begins here, and not a declaration."""
        words = self.words
        if words[at:at + 3] == ["(", "void", ")"] or words[at] in ("++", "--"):
            return True
        at += words[at] == "*"
        if not re.fullmatch(r"[a-z_]\w*", words[at]) or words[at] in NO_EFFECT:
            return False
        at += 1
        while words[at] in (".", "->", "::", "(", "["):
            at = self.partner[at] + 1 if words[at] in PAIRS else at + 2
        if words[at] == ";" and words[at - 1] == ")":
            return not HINTS.fullmatch(words[self.partner[at - 1] - 1])
        return words[at] in ASSIGNMENTS

    def dropped(self, at: int) -> Iterator[Site]:
        """Drops a statement with an effect, or the jump that a condition guards."""
        if at in self.in_parentheses or not (self.words[at - 1] in (";", "{", "}", "else") or self.is_head(at - 1)):
            return
        last = self.statement_end(at)
        if last is None:
            return
        before = at - 2 if self.words[at - 1] == "{" else at - 1
        is_guard = self.words[at] in JUMPS and self.is_head(before, ("if",))
        if is_guard or self.has_effect(at):
            yield self.site(at, last, "dropped statement", self.one_line(at, last), "if (@@) {} else ")


def sites_of(path: str, text: str) -> list[Site]:
    return list(Source(path, text).sites())


def with_switches(text: str, sites: dict[int, Site]) -> str:
    """The source with these mutants, by their numbers from 1 on. Each line keeps its number."""
    insertions = []
    for number, site in sites.items():
        length = site.end - site.start
        insertions.append((site.start, 1, -length, number, site.before.replace("@@", f"bezant_is({number})", 1)))
        insertions.append((site.end, 0, length, -number, site.after))
    parts, done = [PRELUDE], 0
    for at, *_, inserted in sorted(insertions):
        parts += [text[done:at], inserted]
        done = at
    return "".join(parts) + text[done:]
