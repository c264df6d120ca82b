package io.genericark.kithost.adapter;

import java.util.Optional;

/**
 * Why systemd cannot start a unit on this machine, whatever the state of the unit.
 *
 * @param why a sentence without a full stop
 * @param next what an administrator should do
 */
record LoadProblem(String why, String next) {

    /** Empty when it can be started. */
    static Optional<LoadProblem> of(String unit, UnitState state) {
        return switch (state.load()) {
            case "loaded", "merged" -> Optional.empty();
            case "not-found" ->
                Optional.of(new LoadProblem(
                        "this machine has no such unit",
                        "install it on this node, or correct the name; `systemctl list-unit-files` shows them"));
            case "masked" ->
                Optional.of(new LoadProblem("the unit is masked", "run `systemctl unmask " + unit + "` on this node"));
            default ->
                Optional.of(new LoadProblem(
                        "systemd cannot load its unit file (" + state.load() + ")",
                        "see `systemctl status " + unit + "`"));
        };
    }
}
