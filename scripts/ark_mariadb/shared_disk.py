"""One data directory on a disk that moves with the hierarchy."""

from __future__ import annotations

from ark_database.common import health, healthy
from ark_mariadb.server import Server
from ark_mariadb.settings import changes
from ark_mariadb.terms import TERMS

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark import Finding, HealthWords

DURABILITY = 'select @@innodb_flush_log_at_trx_commit in (1, 3) and (not @@log_bin or @@sync_binlog = 1) as durable'


class SharedDisk(Server):
    """One data directory, in service where its disk is."""

    def restore(self) -> None:
        if not self.initialised():
            raise self.ctx.KitError('DENIED', f'{self.data} has no MariaDB data. Next: check that its disk is mounted; for a new'
                                              f' database: mariadb-install-db --user={self.user} --datadir={self.data}')
        self.let_go()
        self.delete(self.term_file)
        self.start([f"--port={self.ctx.param('port')}"], shared=False)
        if self.ctx.exists(self.replicated):  # its writes are no longer logged, so it becomes another database than its replicas
            self.change('end replication', f'set global rpl_semi_sync_master_enabled = OFF; drop table if exists {TERMS}')
            self.delete(self.identity_file, self.terms_file, self.source_file)
            self.delete(self.replicated)

    def remove(self) -> None:
        self.stop()

    def recover(self) -> None:
        self.stop_if_hung()
        self.restore()

    def quick_check(self) -> HealthWords:
        fields, verdict = self.examine(DURABILITY)
        if not verdict and self.ctx.exists(self.replicated):
            return health('drifted', 'its commits may still wait for a replica')
        return verdict or healthy(changes(self) if fields['durable'] == '1' else 'a crash of this node can lose commits. Next: set'
                                  ' innodb_flush_log_at_trx_commit = 1 and sync_binlog = 1')

    def standby_check(self) -> list[Finding]:
        return self.stray('MariaDB runs')
