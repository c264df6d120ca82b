"""touched.py RANGE: prints the parts of level 3 that these commits touch. `.ci/part --touched` runs it from the root of the checkout."""

import ast
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path, PurePosixPath

JAVA_TOKEN = re.compile(r'''//[^\n]*|/\*.*?\*/|("""(?:\\.|[^\\])*?"""|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\w+|\S)''', re.DOTALL)
MARKDOWN_CODE = re.compile(r"```.*?```|`[^`]+`", re.DOTALL)
HASH_COMMENT_LINE = re.compile(r"^[ \t]*#(?!!).*\n", re.MULTILINE)
SLASH_COMMENT_LINES = re.compile(r"^[ \t]*(//.*|/\*(?:(?!\*/)[\s\S])*\*/)\n", re.MULTILINE)
LONG = re.compile(r'@[\w.]*Tag\("long"\)')
PARENT = re.compile(r"\bclass \w+ extends (\w+)")


@dataclass(frozen=True)
class Table:
    """The rows of .ci/parts, as pairs of a part and one of its patterns."""

    tests: list[tuple[str, str]]
    code: list[tuple[str, str]]

    @staticmethod
    def parse(text: str) -> "Table":
        rows = [line.split() for line in text.splitlines() if line.strip() and not line.startswith("#")]
        tests, code = ([(row[0], pattern) for row in rows if row[1] == kind for pattern in row[2:]] for kind in ("tests", "code"))
        return Table(tests, code)

    def part_of_test(self, path: str) -> str | None:
        for part, pattern in self.tests:
            if fnmatchcase("/" + path, f"*/{pattern}.java") if "/" in pattern else fnmatchcase(PurePosixPath(path).stem, pattern):
                return part
        return None

    def parts_of_code(self, path: str) -> set[str]:
        return {part for part, pattern in self.code if is_match(path, pattern)}


def is_match(path: str, pattern: str) -> bool:
    """A page counts only where a part names it, because a test follows it. A README next to the code does not."""
    return path == pattern if path.endswith(".md") else fnmatchcase(path, pattern + "*")


def meaning(path: str, text: str) -> object:
    """What a test can notice of a file. Two versions that differ only in comments or prose have equal meanings."""
    suffix = PurePosixPath(path).suffix
    if suffix == ".java":
        return [token for token in JAVA_TOKEN.findall(text) if token]
    if suffix == ".md":
        return MARKDOWN_CODE.findall(text)
    if suffix in (".py", ".pyi"):
        return python_without_docstrings(text)
    if suffix in (".js", ".mjs", ".ts"):
        return SLASH_COMMENT_LINES.sub("", text)
    if suffix in (".sh", ".conf", ".tf", ".yml", ".service") or text.startswith("#"):
        return HASH_COMMENT_LINE.sub("", text)
    return text


def python_without_docstrings(text: str) -> str:
    try:
        tree = ast.parse(text)
    except SyntaxError:
        return text
    for node in ast.walk(tree):
        if isinstance(node, (ast.Module, ast.ClassDef, ast.FunctionDef)) and ast.get_docstring(node) is not None:
            del node.body[0]
    return ast.dump(tree)


def parts_by_test_class(table: Table, sources: Mapping[str, str]) -> dict[str, set[str]]:
    """For the name of each class with long tests, its part. A fixture counts for the parts whose classes name it."""
    texts = {path: text for path, text in sources.items() if LONG.search(text)}
    while heirs := {path: text for path, text in sources.items() if path not in texts and extends_any(text, texts)}:
        texts |= heirs
    parts: dict[str, set[str]] = {}
    for path, text in texts.items():
        if part := table.part_of_test(path):
            for name in set(re.findall(r"\b[A-Z]\w+", JAVA_TOKEN.sub(r"\1", text))):
                parts.setdefault(name, set()).add(part)
    return parts


def extends_any(text: str, paths: Iterable[str]) -> bool:
    return any(path.endswith(f"/{parent}.java") for parent in PARENT.findall(text) for path in paths)


def git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], check=True, stdout=subprocess.PIPE).stdout.decode(errors="surrogateescape")


def changes(revisions: str) -> Iterator[tuple[str, str, str]]:
    """The path, and the ids of the old and the new content, of each file in each commit. A merge is compared with each of its parents."""
    fields = git("log", "--format=", "--raw", "--no-abbrev", "--no-renames", "--root", "--diff-merges=separate", "-z", revisions, "--").split("\0")
    for status, path in zip(fields[0::2], fields[1::2]):
        old_mode, new_mode, old, new, _ = status.strip().lstrip(":").split()
        yield path, old if old_mode == new_mode else "", new  # a file that is new, deleted or made executable has nothing to compare


def touched(revisions: str, table: Table, test_classes: Mapping[str, set[str]]) -> set[str]:
    found: set[str] = set()
    for path, old, new in changes(revisions):
        parts = table.parts_of_code(path)
        if "/src/test/java/" in path or fnmatchcase(path, "testbed/*.java"):
            parts |= test_classes.get(PurePosixPath(path).stem, set())
        if parts - found and (not old or meaning(path, git("cat-file", "blob", old)) != meaning(path, git("cat-file", "blob", new))):
            found |= parts
    return found


def read_test_sources() -> dict[str, str]:
    paths = git("ls-files", "-z", "*/src/test/java/*.java").split("\0")
    return {path: Path(path).read_text(encoding="utf-8") for path in paths if Path(path).is_file()}


def main() -> int:
    table = Table.parse(Path(".ci/parts").read_text(encoding="utf-8"))
    try:
        parts = touched(sys.argv[1], table, parts_by_test_class(table, read_test_sources()))
    except subprocess.CalledProcessError:
        print(f"cannot read the commits {sys.argv[1]}. Next: name a range such as main..HEAD", file=sys.stderr)
        return 2
    for part in sorted(parts):
        print(part)
    return 0


if __name__ == "__main__":
    sys.exit(main())
