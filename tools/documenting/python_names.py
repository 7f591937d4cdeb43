# SPDX-License-Identifier: Apache-2.0
"""The page of Python's names. It reads the sources, because importing them needs the compiled module."""
import ast
import inspect
import re
from collections.abc import Iterator
from pathlib import Path

Definition = tuple[ast.stmt, str]
"""A statement, and its docstring."""


def definitions_in(body: list[ast.stmt]) -> Iterator[tuple[str, Definition]]:
    """Functions, classes and variables by their names. A variable's docstring is the string after it."""
    for node, after in zip(body, [*body[1:], None]):
        if isinstance(node, (ast.FunctionDef, ast.ClassDef)):
            if not any(ast.unparse(each).endswith(".setter") for each in node.decorator_list):
                yield node.name, (node, ast.get_docstring(node) or "")
            if node.name == "__init__":
                yield from ((name[len("self."):], each) for name, each in definitions_in(node.body) if name.startswith("self."))
        elif isinstance(node, (ast.Assign, ast.AnnAssign)):
            text = after.value.value if isinstance(after, ast.Expr) and isinstance(after.value, ast.Constant) else ""
            yield ast.unparse(node.targets[0] if isinstance(node, ast.Assign) else node.target), (node, inspect.cleandoc(text))


def exports_of(file: Path) -> dict[str, Definition]:
    """What `__all__` names, except modules; without `__all__`, the public classes."""
    body = ast.parse(file.read_bytes()).body
    known = dict(definitions_in(body))
    if "__all__" not in known:
        return {name: each for name, each in known.items() if isinstance(each[0], ast.ClassDef) and not name.startswith("_")}
    for node in body:
        if isinstance(node, ast.ImportFrom) and node.level == 1 and node.module:
            there = dict(definitions_in(ast.parse(file.with_stem(node.module).read_bytes()).body))
            known |= {alias.name: there[alias.name] for alias in node.names}
    names = [node.value for node in ast.walk(known["__all__"][0]) if isinstance(node, ast.Constant)]
    return {name: known[name] for name in sorted(names, key=str.swapcase) if not file.with_stem(name).exists()}


def declaration_of(name: str, node: ast.stmt) -> str:
    if isinstance(node, ast.ClassDef):
        return f"class {name}({', '.join(map(ast.unparse, node.bases))})".removesuffix("()")
    if isinstance(node, ast.FunctionDef):
        result = ast.unparse(node.returns) if node.returns else "None"
        if any(ast.unparse(each).endswith("property") for each in node.decorator_list):
            return f"{name}: {result}"
        arguments = re.sub(r"^self(, )?", "", ast.unparse(node.args))
        if len(arguments) > 70:
            arguments = re.sub(r"(?:^|(?<=,) )(?=\*|\w+:)", "\n    ", arguments) + "\n"
        return f"{name}({arguments}) -> {result}".removesuffix(" -> None")
    if isinstance(node, ast.AnnAssign):
        return f"{name}: {ast.unparse(node.annotation)}"
    return ast.unparse(node) if node.col_offset == 0 else name


def paragraph_of(text: str) -> str:
    """Arguments and exceptions become lists. Other indented lines, such as examples, keep their layout."""
    title, _, lines = text.partition(":\n")
    if title in ("Args", "Raises"):
        return f"**{title}**\n\n" + re.sub(r"^    (\S[^:\n]*):", r"- `\1`:", lines, flags=re.MULTILINE)
    if title == "Returns":
        return f"**{title}**\n\n{inspect.cleandoc(lines)}"
    return f"```\n{text}\n```" if re.search(r"^( |>>>)", text, re.MULTILINE) else text


def markdown_of(docstring: str) -> str:
    return "".join(f"{paragraph_of(text)}\n\n" for text in docstring.split("\n\n"))


def entry_of(name: str, definition: Definition) -> str:
    return f"```\n{declaration_of(name, definition[0])}\n```\n\n{markdown_of(definition[1])}"


def section_of(module: str, name: str, definition: Definition) -> str:
    text = f"## {module}.{name}\n\n{entry_of(name, definition)}"
    node = definition[0]
    for member, each in dict(definitions_in(node.body if isinstance(node, ast.ClassDef) else [])).items():
        if member == "__init__" and "_core." not in declaration_of(name, each[0]):  # else only the package can call it
            text += entry_of(name, each)
        elif not member.startswith("_") or member == "__getitem__":
            text += f"### `{name}.{member}`\n\n{entry_of(member, each)}"
    return text


def python_page(package: Path) -> str:
    text = "# Python's names\n\nAll public names of the package. [Python](python.md) shows how to use them.\n\n"
    for module, file in (("bezant", "__init__.py"), ("bezant.theory", "theory.py"), ("bezant.mining", "mining.py")):
        if module != "bezant":
            text += f"## {module}\n\n{markdown_of(ast.get_docstring(ast.parse((package / file).read_bytes())) or '')}"
        text += "".join(section_of(module, name, each) for name, each in exports_of(package / file).items())
    return text
