import contextlib
import subprocess
import tempfile
import unittest
from pathlib import Path

from touched import Table, git, is_match, parts_by_test_class, touched

ROOT = Path(__file__).resolve().parent.parent
TABLE = Table.parse("""
disks  tests  Disk*IT node/*
disks  code   scripts/disk core/src/main/java/ docs/guides/filesystem.md
""")
RULE = "core/src/main/java/Rule.java"


class TouchedTest(unittest.TestCase):
    def setUp(self) -> None:
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        git("init", "--quiet", "--initial-branch=main")
        for name, value in (("user.name", "test"), ("user.email", "test@example.org"), ("commit.gpgsign", "false")):
            git("config", name, value)

    def commit(self, path: str, text: str) -> None:
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text(text)
        git("add", path)
        git("commit", "--quiet", "--message=test")

    def parts(self, path: str, old: str, new: str) -> set[str]:
        self.commit(path, old)
        self.commit(path, new)
        return touched("HEAD^!", TABLE, parts_by_test_class(TABLE, {path: new}))

    def test_changed_code_selects_its_part(self) -> None:
        for path, old, new in (
            (RULE, "int lease = 1;", "int lease = 2;"),
            (RULE, 'var url = "s3://a";', 'var url = "s3://b";'),
            (RULE, 'var script = """\n// a\n""";', 'var script = """\n// b\n""";'),
            ("scripts/disk/remove", "#!/bin/sh\nsync\n", "#!/bin/bash\nsync\n"),
            ("scripts/disk.py", "def f():\n    return 'a'\n", "def f():\n    return 'b'\n"),
            ("scripts/disk.js", "/* a */ f(1);\n/* b */\n", "/* a */ f(2);\n/* b */\n"),
            ("docs/guides/filesystem.md", "```\nark status\n```\n", "```\nark doctor\n```\n"),
        ):
            with self.subTest(new):
                self.assertEqual(self.parts(path, old, new), {"disks"})

    def test_comments_and_prose_select_nothing(self) -> None:
        for path, old, new in (
            (RULE, "/** Old. */ int lease = 1; // old", "/** New. */\nint lease =\n    1; // it's new"),
            ("scripts/disk/remove", "#!/bin/sh\n# Old.\nsync\n", "#!/bin/sh\n# New.\nsync\n"),
            ("scripts/disk.py", '"""Old."""\nx = 1  # old\n', '"""New."""\nx = 1\n'),
            ("scripts/disk.js", "// Old.\nf(1);\n", "/**\n * New.\n */\nf(1);\n"),
            ("docs/guides/filesystem.md", "Type `ark status`.", "Run `ark status` now."),
            ("scripts/disk/README.md", "`a`", "`b`"),
        ):
            with self.subTest(new):
                self.assertEqual(self.parts(path, old, new), set())

    def test_a_new_file_selects_its_part(self) -> None:
        self.commit("README.md", "")
        self.commit("scripts/disk/restore", "")
        self.assertEqual(touched("HEAD^!", TABLE, {}), {"disks"})

    def test_a_file_that_moves_away_selects_its_part(self) -> None:
        self.commit("scripts/disk/restore", "sync\n")
        git("mv", "scripts/disk/restore", "elsewhere")
        self.commit("README.md", "")
        self.assertEqual(touched("HEAD^!", TABLE, {}), {"disks"})

    def test_a_change_that_only_a_merge_makes_selects_its_part(self) -> None:
        self.commit(RULE, "int lease = 1;")
        git("branch", "topic")
        self.commit("a.txt", "")
        git("switch", "--quiet", "topic")
        self.commit("b.txt", "")
        subprocess.run(["git", "merge", "--no-commit", "main"], check=True, capture_output=True)
        self.commit(RULE, "int lease = 2;")
        self.assertEqual(touched("main..HEAD", TABLE, {}), {"disks"})

    def test_a_commit_without_its_parent_selects_all_that_it_holds(self) -> None:
        """The oldest commit of a shallow clone is such a commit."""
        git("config", "log.showRoot", "false")
        self.commit(RULE, "int lease = 1;")
        self.assertEqual(touched("HEAD", TABLE, {}), {"disks"})

    def test_a_fixture_among_the_main_sources_of_the_testbed_counts(self) -> None:
        self.commit("README.md", "")
        self.commit("testbed/support/src/main/java/LoopDevice.java", "class LoopDevice {}")
        self.assertEqual(touched("HEAD^!", TABLE, {"LoopDevice": {"disks"}}), {"disks"})

    def test_a_test_class_selects_its_part_only_if_it_has_long_tests(self) -> None:
        path = "node/src/test/java/LoopTest.java"
        self.assertEqual(self.parts(path, "class LoopTest {}", "class LoopTest { int a; }"), set())
        self.assertEqual(self.parts(path, "class LoopTest {}", '@Tag("long") class LoopTest {}'), {"disks"})

    def test_heirs_and_fixtures_of_long_tests_count(self) -> None:
        classes = parts_by_test_class(TABLE, {
            "a/Contract.java": '@Tag("long") abstract class Contract {}',
            "a/DiskIT.java": "/** Unlike Other. */ class DiskIT extends Contract { Machine machine; }",
        })
        self.assertEqual([classes.get(name) for name in ("DiskIT", "Contract", "Machine", "Other")], [{"disks"}] * 3 + [None])


class TableTest(unittest.TestCase):
    table = Table.parse((ROOT / ".ci/parts").read_text())

    def test_a_translation_selects_nothing(self) -> None:
        self.assertEqual(self.table.parts_of_code("core/src/main/resources/io/genericark/messages/ja.json"), set())

    def test_every_source_of_the_product_selects_a_part(self) -> None:
        sources = ("*/src/main/java/*.java", "scripts", ":!testbed", ":!*/package-info.java", ":!scripts/types", ":!*/jsconfig.json", ":!*.md")
        paths = git("-C", str(ROOT), "ls-files", *sources).splitlines()
        self.assertEqual([path for path in paths if not self.table.parts_of_code(path)], [])

    def test_every_pattern_of_code_matches_a_file(self) -> None:
        paths = git("-C", str(ROOT), "ls-files").splitlines()
        self.assertEqual([row for row in self.table.code if not any(is_match(path, row[1]) for path in paths)], [])
