import csv
import io
import random
import tempfile
import unittest
from contextlib import redirect_stdout
from pathlib import Path
from unittest import mock

import chaos
from faults import REPERTOIRE

LINE = "INFO KitHosts: chatty: chatter 0.x\n"
SUMMARY = "INFO KitHosts: 199 more lines like this were left out within a minute: chatty: chatter 0.y\n"


class FaultChecksTest(unittest.TestCase):
    def recorded_verdict(self, fault: str, logged: str = "") -> str:
        """Of a run of one fault, on a cluster that accepts every command."""
        home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (home / "scripts").mkdir()
        (home / "console.log").touch()

        def inject(cluster: mock.Mock, *_: object) -> None:
            with REPERTOIRE[fault].inject(cluster, mock.Mock(home=home), random.Random(1)):
                (home / "console.log").write_text(logged)

        with (
            mock.patch.multiple(chaos, inject_and_check=inject, isolate=mock.DEFAULT, commit_of=str, running_cluster=mock.DEFAULT),
            mock.patch("sys.argv", ["run", "--seed=1", f"--record={home}/runs.csv"]),
            mock.patch("tempfile.tempdir", str(home)),
            mock.patch("time.monotonic", return_value=0),
            redirect_stdout(io.StringIO()),
        ):
            chaos.main()
        (row,) = csv.DictReader((home / "runs.csv").read_text().splitlines())
        return row["verdict"]

    def test_a_flood_may_use_the_limit_of_two_minutes_with_a_summary_between_them(self) -> None:
        self.assertEqual(self.recorded_verdict("log-flood", 300 * LINE + SUMMARY + 300 * LINE), "PASS")

    def test_one_line_more_is_recorded_as_a_failure(self) -> None:
        self.assertEqual(self.recorded_verdict("log-flood", 601 * LINE), "FAIL")

    def test_an_accepted_tag_with_a_blank_is_recorded_as_a_failure(self) -> None:
        self.assertEqual(self.recorded_verdict("tag-with-blank"), "FAIL")
