import pathlib
import tempfile
import unittest

from holders import Change, changes, overlap


class OverlapTest(unittest.TestCase):
    def test_a_handover_has_none(self) -> None:
        self.assertEqual(overlap([Change(2, "n1", False), Change(3, "n2", True)], "n1", 1, 1, 10), 0)

    def test_it_lasts_until_the_former_owner_releases_the_address(self) -> None:
        self.assertEqual(overlap([Change(7, "n1", False), Change(3, "n2", True)], "n1", 1, 1, 10), 4)

    def test_a_frozen_owner_counts_from_its_thaw(self) -> None:
        self.assertEqual(overlap([Change(3, "n2", True)], "n1", 1, 8, 10), 2)

    def test_two_successors_count_while_the_owner_is_dead(self) -> None:
        self.assertEqual(overlap([Change(3, "n2", True), Change(4, "n3", True)], "n1", 1, 10, 10), 6)

    def test_only_the_vip_is_read_from_a_log(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            log = pathlib.Path(directory, "addresses.n2")
            log.write_text(
                "[1970-01-01T00:00:01.000000] 2: eth0    inet 10.77.0.100/24 scope global secondary eth0\n"
                "[1970-01-01T00:00:02.000000] Deleted 2: eth0    inet 10.77.0.2/24 scope global eth0\n"
                "[1970-01-01T00:00:03.000000] Deleted 2: eth0    inet 10.77.0.100/24 scope global secondary eth0\n")
            self.assertEqual(list(changes("10.77.0.100", log)), [Change(1e9, "n2", True), Change(3e9, "n2", False)])
