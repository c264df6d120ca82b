"""Compares the settings of the primary with those of its replicas. Accounts and their rights are replicated."""

from __future__ import annotations

import time

from ark_database.differences import difference_warning, differing
from ark_mariadb.senders import Senders
from ark_mariadb.settings import pending

TYPE_CHECKING = False  # GraalPy takes long to import typing
if TYPE_CHECKING:
    from ark_mariadb.replicated import Replicated

# Each row has a name, a digest of the value, and whether an administrator has set it. Paths count as equal.
SETTINGS = """select lower(variable_name), if(global_value like '/%', '/', sha2(coalesce(global_value, ''), 256)), global_value_origin in ('CONFIG', 'SQL')
    from information_schema.system_variables
  union all select concat('plugin:', lower(plugin_name)), '', 1 from information_schema.plugins
    where plugin_library is not null and plugin_status = 'ACTIVE'"""

UPTIME = "select variable_value as seconds from information_schema.global_status where variable_name = 'UPTIME'"

# Beginnings of the names that belong to a node or a role, in addition to the kit's own options.
PER_NODE = ('bind_address', 'gtid_binlog', 'gtid_slave_pos', 'rpl_semi_sync_', 'report_', 'wsrep_node_', 'general_log_file', 'slow_query_log_file',
            'log_slow_query_file', 'sql_slave_skip_counter', 'innodb_buffer_pool_dump_now', 'innodb_buffer_pool_load_now')


class Comparison:
    """For the primary, which alone knows what awaits its restart. A replica that has restarted first rightly differs in that."""

    def __init__(self, primary: Replicated) -> None:
        self.primary = primary
        self.ctx = primary.ctx
        self.own = primary.ask(SETTINGS).rows
        self.pending = pending(primary)
        set_by_kit = {option.partition('=')[0].lstrip('-').replace('-', '_') for option in primary.options()}
        self.per_node = set_by_kit | {name for name, _, _ in self.own if name.startswith(PER_NODE)}

    def differences(self, node: str) -> list[str] | None:
        """None if either server does not answer."""
        its = self.primary.ask_node(node, SETTINGS).rows
        chosen = {name for name, _, is_set in [*self.own, *its] if is_set == '1'} | self.pending
        here, there = ({name: value for name, value, _ in rows if name in chosen} for rows in (self.own, its))
        return differing(self.ctx, there, here, self.per_node) if its and self.own else None

    def warnings(self) -> list[str]:
        nodes = sorted(set(Senders(self.primary).nodes) & set(self.primary.others))
        return [difference_warning(self.ctx, [name for name in self.differences(node) or [] if name not in self.pending], node=node)
                for node in nodes]

    def lacking(self, node: str) -> list[str]:
        """The pending settings that this replica lacks, although it has started since they were written here."""
        differences = self.differences(node)
        uptime = self.primary.ask_node(node, UPTIME).fields.get('seconds')
        if differences is None or not uptime or int(uptime) > time.time() - self.last_change():
            return []
        unchanged = {name: 'pending' for name, _, _ in self.own if name in self.pending and name not in differences}
        return differing(self.ctx, {}, unchanged, self.per_node)

    def last_change(self) -> int:
        from ark_mariadb.option_file import lines_of
        files = {file for file, _, _ in lines_of(self.primary, self.primary.config)}
        return max(map(int, self.primary.as_user('stat', '-L', '-c', '%Y', '--', *files).stdout.split()), default=0)
