# SPDX-License-Identifier: Apache-2.0
"""Makes the mutants of a program in Python: each has one small change, and no person chooses them."""
import ast
from copy import deepcopy
from typing import NamedTuple

COMPARISONS = {ast.Lt: [ast.LtE], ast.LtE: [ast.Lt, ast.Eq], ast.Gt: [ast.GtE], ast.GtE: [ast.Gt, ast.Eq],
               ast.Eq: [ast.LtE, ast.GtE], ast.NotEq: [ast.Eq], ast.In: [ast.NotIn], ast.NotIn: [ast.In],
               ast.Is: [ast.IsNot], ast.IsNot: [ast.Is]}
FUNCTIONS = {"all": "any", "any": "all", "max": "min", "reversed": "list"}


class Mutant(NamedTuple):
    function: str  # empty outside of functions
    change: str
    source: str


def with_members(node, **members):
    copy = deepcopy(node)
    vars(copy).update(members)
    return copy


def is_number(node):
    return isinstance(node, ast.Constant) and type(node.value) is int


def has_only_effects(node):
    """Whether the statement can be dropped without leaving a name undefined."""
    if isinstance(node, ast.Assign):
        return isinstance(node.targets[0], (ast.Subscript, ast.Attribute))
    if isinstance(node, ast.Expr):
        return isinstance(node.value, ast.Call)
    return isinstance(node, (ast.AugAssign, ast.Delete, ast.Continue, ast.If))


def replacements(node):
    if isinstance(node, ast.Compare):
        return [with_members(node, ops=[other()]) for other in COMPARISONS[type(node.ops[0])]]
    if is_number(node):
        return [ast.Constant(node.value + step) for step in (-1, 1)]
    if isinstance(node, ast.BoolOp):
        return node.values
    if isinstance(node, ast.Name) and node.id in FUNCTIONS:
        return [with_members(node, id=FUNCTIONS[node.id])]
    if isinstance(node, (ast.For, ast.comprehension)):
        return [with_members(node, iter=ast.parse(f"[*{ast.unparse(node.iter)}][{part}]", mode="eval").body)
                for part in (":1", "-1:")]
    if isinstance(node, ast.While):
        return [with_members(node, body=[*node.body, ast.Break()])]
    return [ast.Pass()] if has_only_effects(node) else []


def places(node, function="", statement=None):
    """Yields each node below this one as its container and key, with its function and its statement."""
    for name, value in ast.iter_fields(node):
        container, keys = (value, range(len(value))) if isinstance(value, list) else (vars(node), [name])
        for key in keys:
            if isinstance(child := container[key], ast.AST):
                own = child if isinstance(child, ast.stmt) else statement
                yield container, key, function, own
                yield from places(child, child.name if isinstance(child, ast.FunctionDef) else function, own)


def first_line(node):
    return ast.unparse(node).splitlines()[0]


def mutants_of(source):
    tree = ast.parse(source)
    for container, key, function, statement in list(places(tree)):
        old = container[key]
        for new in replacements(old):
            container[key] = new
            change = first_line(new if old is statement else statement)
            yield Mutant(function, f"without {first_line(old)}" if change == "pass" else change, ast.unparse(tree))
        container[key] = old
