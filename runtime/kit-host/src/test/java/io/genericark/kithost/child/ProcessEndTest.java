package io.genericark.kithost.child;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kithost.child.ProcessEnd.OomKiller;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessEndTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7 killed 9 my db  | IDLE   | my db (7) was killed by SIGKILL
            7 killed 9 db     | ACTIVE | db (7) was killed by SIGKILL, most likely from the OOM killer
            7 exited 137 sh   | ACTIVE | sh (7) exited with code 137, which stands for SIGKILL, most likely from the OOM killer
            7 killed 11 db    | ACTIVE | db (7) was killed by SIGSEGV
            7 exited 9 db     | ACTIVE | db (7) exited with code 9
            7 exited 255 db   | IDLE   | db (7) exited with code 255
            7 killed 35 db    | IDLE   | db (7) was killed by signal 35
            """)
    void onlyASigkillIsPutDownToTheOomKiller(String noted, OomKiller killer, String said) {
        assertThat(ProcessEnd.parse(noted).orElseThrow().describe(killer)).isEqualTo(said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 exited 1 job; 7 killed 11 master; 3 exited 1 worker | master
            2 exited 1 job; 7 exited 0 master; 3 exited 0 worker  | master
            7 exited 0 launcher; 3 exited 1 server                | server
            2 exited 1 job; 3 exited 2 server; 4 exited 0 logger  | server
            """)
    void theCauseIsTheMainProcessOrWhatHasFailedAfterIt(String noted, String cause) {
        var ends = Stream.of(noted.split("; "))
                .map(line -> ProcessEnd.parse(line).orElseThrow())
                .toList();

        assertThat(ProcessEnd.cause(ends, List.of(7L))).map(ProcessEnd::name).hasValue(cause);
    }
}
