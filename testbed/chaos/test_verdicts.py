import io
import itertools
import unittest
from contextlib import redirect_stdout
from typing import Any
from unittest import mock

from evidence import reported_bugs
from schedule import episodes
from steady import adopt_advice
from watcher import Pause, Write, longest_gap, overlaps, starts, unexplained


def journal(*lines: str) -> list[Write]:
    return [Write.parse(line) for line in lines]


def advice(limit: str, lease: int) -> dict[str, object]:
    return {"advice": {"limit": limit, "advised": {"leaseMillis": lease, "fenceMillis": 500}}}


class AdviceTest(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = mock.Mock(nodes=["a"])
        self.cluster.ask.return_value = mock.Mock(stdout="table\n", stderr="note: no measurements of c\n")
        self.printed = self.enterContext(redirect_stdout(io.StringIO()))
        self.enterContext(mock.patch("time.sleep"))

    def test_the_long_lease_of_the_measurement_is_not_taken_for_advice(self) -> None:
        self.cluster.view.side_effect = [advice("UNMEASURED", 10000), {}, advice("DELAYS", 1400)]
        adopt_advice(self.cluster, minutes=0)
        self.cluster.insist.assert_called_once_with("cluster set timing lease=1400ms fence=500ms")

    def test_a_node_that_did_not_answer_is_named(self) -> None:
        self.cluster.view.return_value = advice("DELAYS", 1400)
        adopt_advice(self.cluster, minutes=0)
        self.assertIn("no measurements of c", self.printed.getvalue())


class WatcherTest(unittest.TestCase):
    def test_a_takeover_and_the_way_back_are_no_overlap(self) -> None:
        self.assertEqual(overlaps(journal("1 web a 1 1", "2 web b 2 2", "3 web a 3 3")), [])

    def test_a_write_after_the_successors_first_one_is_an_overlap(self) -> None:
        writes = journal("1 web a 1 1", "2 web b 2 2", "3 web a 1 1", "4 web b 2 2")
        self.assertEqual([(found.late, found.successor) for found in overlaps(writes)], [(writes[2], writes[1])])

    def test_two_nodes_with_one_epoch_overlap(self) -> None:
        self.assertEqual(len(overlaps(journal("1 web a 1 1", "2 web b 1 2"))), 1)

    def test_epochs_start_over_at_a_rollback_and_count_again_after_it(self) -> None:
        writes = journal("1 web a 5 1", "3 web b 2 3", "4 web a 6 4", "5 web b 2 3")
        self.assertEqual([found.late for found in overlaps(writes, rollbacks=[2])], [writes[3]])

    def test_services_are_counted_apart(self) -> None:
        self.assertEqual(overlaps(journal("1 web a 1 1", "2 db b 2 2", "3 web a 1 1")), [])

    def test_a_pause_explains_only_the_moment_after_it_on_its_own_machine(self) -> None:
        found = overlaps(journal("1 web a 1 1", "5 web b 2 5", "10.1 web a 1 1", "10.2 web c 1 1", "10.3 web a 1 10.3", "11 web a 1 1"))
        self.assertEqual([overlap.late.at for overlap in unexplained(found, [Pause("a", 2, 10)])], [10.2, 10.3, 11])

    def test_a_longer_release_time_explains_more_after_a_pause_but_not_before_it(self) -> None:
        found = overlaps(journal("1 db a 1 1", "2 db b 2 2", "3 db a 1 1", "13 db a 1 1", "14 db a 1 1"))
        self.assertEqual([overlap.late.at for overlap in unexplained(found, [Pause("a", 5, 10)])], [3, 14])

    def test_a_gap_is_between_writes_of_one_service_on_any_nodes(self) -> None:
        writes = journal("1 web a 1 1", "9 web a 1 1", "10 db a 2 1", "12 web b 3 12", "13 web b 3 12")
        self.assertEqual(longest_gap(writes, "web", since=9), 3)

    def test_a_restart_on_the_same_node_is_a_start(self) -> None:
        self.assertEqual([write.at for write in starts(journal("1 web a 1 1", "2 web a 1 1", "3 web a 1 3"))], [1, 3])

    def test_a_node_that_reports_a_bug_is_noticed(self) -> None:
        lines = ["release took 3 ms", "the node's main loop failed; this is a bug, please report it"]
        self.assertEqual(reported_bugs(lines), lines[1:])


class ScheduleTest(unittest.TestCase):
    ALONE = {"kill": False, "cut": False, "freeze": False, "wipe": True}

    def first(self, seed: int, count: int) -> list[Any]:
        return list(itertools.islice(episodes(seed, self.ALONE), count))

    def test_the_seed_decides(self) -> None:
        self.assertEqual(self.first(1, 20), self.first(1, 20))
        self.assertNotEqual(self.first(1, 20), self.first(2, 20))

    def test_every_fault_has_its_turn(self) -> None:
        self.assertCountEqual([episode.strikes[0].fault for episode in self.first(3, 4)], self.ALONE)

    def test_faults_overlap_except_those_that_must_be_alone(self) -> None:
        together = {strike.fault for episode in self.first(4, 200) if len(episode.strikes) > 1 for strike in episode.strikes}
        self.assertEqual(together, {"kill", "cut", "freeze"})
