package io.genericark.testbed;

import io.genericark.testbed.StopTable.Fault;
import io.genericark.testing.Prerequisites;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The {@link StopTable} on nodes that find processes by their environment alone. */
@Tag("long")
class StopRuleWithoutGroupsIT {
    @TempDir
    private Path root;

    @TestFactory
    Stream<DynamicContainer> everyCellEndsRightOrWasWarnedOf() throws Exception {
        Prerequisites.requireRoot();
        var table = new StopTable(root, StopTable.Groups.WITHOUT);
        return Stream.of(
                        List.of(Fault.CRASH),
                        List.of(Fault.HANG),
                        List.of(Fault.STOP_FAILS),
                        List.of(Fault.SICK_AND_STOP_FAILS),
                        List.of(Fault.STOP_LIES),
                        List.of(Fault.START_FAILS),
                        List.of(Fault.NODE_KILLED, Fault.RESTART_BY_HAND))
                .map(faults ->
                        DynamicContainer.dynamicContainer(faults.toString(), table.cells(faults.toArray(Fault[]::new))))
                .onClose(table::close);
    }
}
