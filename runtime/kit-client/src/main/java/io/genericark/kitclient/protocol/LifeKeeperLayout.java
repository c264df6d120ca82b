package io.genericark.kitclient.protocol;

import java.util.List;
import java.util.stream.Stream;

/** The files that a kit-host puts in place of those below {@code /opt/LifeKeeper}. */
public final class LifeKeeperLayout {

    /** A file whose presence tells ark's directory from an installation of LifeKeeper. */
    public static final String DEFINITIONS = "LifeKeeper.pl";

    /** Where scripts look for modules of their own; ark puts none there. */
    public static final String USERS_MODULES = "lkadm/subsys/gen/app/lib";

    /**
     * Files of one directory.
     *
     * @param directory relative to the root; empty for the root itself
     */
    public record Group(String directory, List<String> names) {
        Stream<String> paths() {
            return names.stream().map(name -> directory.isEmpty() ? name : directory + "/" + name);
        }
    }

    /** The commands of LifeKeeper that are provided. All of them are one script, installed under each of these names. */
    public static final List<Group> COMMANDS = List.of(
            new Group(
                    "bin",
                    List.of(
                            "LKlog",
                            "dep_list",
                            "eqv_list",
                            "flg_create",
                            "flg_list",
                            "flg_remove",
                            "flg_test",
                            "getinfo",
                            "getlocks",
                            "ins_gettag",
                            "ins_list",
                            "ins_setinfo",
                            "ins_setstate",
                            "lcdremexec",
                            "lcdsync",
                            "lcduname",
                            "lk_log",
                            "lklog",
                            "perform_action",
                            "rlslocks",
                            "sendevent",
                            "setinfo",
                            "sys_list")),
            new Group("lkadm/subsys/gen/app/bin", List.of("getinfo", "setinfo")));

    public static final List<Group> PERL = List.of(
            new Group("", List.of(DEFINITIONS)),
            new Group("bin", List.of("perl")),
            new Group("lib", List.of("LK.pm", "LKBase.pm", "RKActionHandler.pm")));

    public static final Group SHELL_FUNCTIONS = new Group("subsys/actions", List.of("prfuncs"));

    private LifeKeeperLayout() {}

    /** Whether this relative path, without a slash at its end, is one of the files or a directory above one. */
    public static boolean has(String path) {
        return Stream.of(COMMANDS, PERL, List.of(SHELL_FUNCTIONS))
                .flatMap(List::stream)
                .flatMap(Group::paths)
                .anyMatch(file -> file.equals(path) || file.startsWith(path + "/"));
    }
}
