package io.genericark.testing;

/** The settings of a PostgreSQL server that a security review has been through. The tests of replication use them by default. */
public final class HardenedPostgresql {
    /** For {@code postgresql.conf}: auditing, a password policy, limits on sessions, and strict defaults for transactions. */
    public static final String SETTINGS = """
            shared_preload_libraries = 'passwordcheck, pg_stat_statements'
            password_encryption = scram-sha-256
            authentication_timeout = 30s
            unix_socket_permissions = 0770
            log_connections = on
            log_disconnections = on
            log_replication_commands = on
            log_error_verbosity = verbose
            log_statement = ddl
            log_line_prefix = '%m [%p]: [%l-1] db=%d,user=%u,app=%a,client=%h '
            search_path = '"$user"'
            row_security = off
            statement_timeout = 30s
            lock_timeout = 2s
            idle_in_transaction_session_timeout = 10s
            idle_session_timeout = 1min
            default_transaction_read_only = on
            default_transaction_isolation = serializable
            max_slot_wal_keep_size = 1GB
            """;

    /** Statements that take away what every role may do by default. */
    public static final String POLICIES =
            "revoke all on database postgres, template1 from public; revoke all on schema public from public";

    /** The {@code options} of a test's own sessions. */
    public static final String SESSION =
            "-c default_transaction_read_only=off -c default_transaction_isolation=read\\\\ committed"
                    + " -c search_path=public -c statement_timeout=0 -c lock_timeout=0";

    private HardenedPostgresql() {}
}
