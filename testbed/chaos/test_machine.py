import errno
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from machine import Machine


class ProcessesTest(unittest.TestCase):
    def processes_when_reading_fails(self, number: int) -> object:
        work = Path(self.enterContext(tempfile.TemporaryDirectory()))
        with mock.patch.object(Machine, "replace_disk"):
            machine = Machine("node-a", "10.77.0.1", work, group=work, switch=mock.Mock(), environment={})
        with mock.patch.object(Path, "open", side_effect=OSError(number, "")):
            return machine.processes("node")

    def test_a_group_that_has_just_been_removed_has_no_processes(self) -> None:
        for number in (errno.ENOENT, errno.ENODEV):
            self.assertEqual(self.processes_when_reading_fails(number), [])

    def test_other_errors_are_reported(self) -> None:
        with self.assertRaises(PermissionError):
            self.processes_when_reading_fails(errno.EACCES)
