package io.genericark.testing;

import java.nio.file.Path;

/** The settings of every MariaDB in the tests: what hardening checklists ask for, and what an earlier replication set-up leaves. */
public final class HardenedMariadb {
    /** Gives a test's own client the usual session. */
    public static final String CLIENT_OPTION = "--init-command=set autocommit = 1, max_statement_time = 0";

    private HardenedMariadb() {}

    /** Lines for the server's group of an option file. The server may write to that directory. */
    public static String settings(Path directory) {
        return """
                secure_file_priv = %1$s
                local_infile = OFF
                skip_symbolic_links
                skip_show_database
                plugin_load_add = simple_password_check
                plugin_load_add = password_reuse_check
                strict_password_validation = ON
                default_password_lifetime = 90
                disconnect_on_expired_password = ON
                max_password_errors = 5
                sql_mode = STRICT_ALL_TABLES,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION,ONLY_FULL_GROUP_BY,ANSI_QUOTES
                autocommit = 0
                max_statement_time = 60
                log_bin_index = %1$s/binary.index
                relay_log_index = %1$s/relay.index
                """.formatted(directory);
    }
}
