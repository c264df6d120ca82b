package io.genericark.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.durable.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RehearsalLogTest {
    private static final Tag VIP = new Tag("vip");
    private static final ZonedDateTime NIGHT = ZonedDateTime.parse("2027-01-31T03:00+09:00[Asia/Tokyo]");
    private static final Diagnostic LAB =
            Diagnostic.warning(Message.of("the lab has no route"), Message.of("none matches"), Message.EMPTY);
    private static final Diagnostic OFFICE =
            Diagnostic.warning(Message.of("the office has no route"), Message.of("none matches"), Message.of("add it"));
    private static final RehearsalFindings BLIND = new RehearsalFindings(
            List.of(),
            List.of(),
            List.of(Diagnostic.warning(Message.of("AWS state"), Message.of("throttled"), Message.EMPTY)));

    private RehearsalLog log = RehearsalLog.EMPTY;
    private int nights;

    private RehearsedResource night(Diagnostic... problems) {
        return night(new RehearsalFindings(List.of("a change"), List.of(problems), List.of()));
    }

    private RehearsedResource night(RehearsalFindings found) {
        log = log.with(VIP, NIGHT.plusDays(nights++), found);
        return log.latest().getFirst();
    }

    @Test
    void whatWasWrongFromTheStartIsNotWorse() {
        assertThat(night(LAB).worse()).isEmpty();

        assertThat(night(LAB).known()).containsExactly(LAB);
        assertThat(log.isOpen(VIP)).isFalse();
    }

    @Test
    void whatASlowFirstRehearsalCouldNotSeeIsNotWorse() {
        night(BLIND);

        assertThat(night(LAB).worse()).isEmpty();
        assertThat(night(LAB, OFFICE).worse()).containsExactly(OFFICE);
    }

    @Test
    void aNewProblemStaysWorseUntilItIsFixed() {
        night(LAB);

        assertThat(night(LAB, OFFICE).worse()).containsExactly(OFFICE);
        assertThat(night(LAB, OFFICE).worse()).containsExactly(OFFICE);
        assertThat(log.isOpen(VIP)).isTrue();
        assertThat(night(LAB).worse()).isEmpty();
        assertThat(log.isOpen(VIP)).isFalse();
    }

    @Test
    void anAcceptedProblemIsNewAgainWhenItReturnsAfterAFix() {
        night();
        night(OFFICE);

        log = log.accepting(Set.of(VIP));

        assertThat(log.latest().getFirst().worse()).isEmpty();
        assertThat(night(OFFICE).worse()).isEmpty();
        night();
        assertThat(night(OFFICE).worse()).containsExactly(OFFICE);
    }

    @Test
    void aWarningThatBecomesAnErrorIsWorseAndNotTheOtherWayRound() {
        var error = Diagnostic.error(Message.unstructured(LAB.what()), Message.of("other words"), Message.EMPTY);
        night(error);

        assertThat(night(LAB).worse()).isEmpty();
        assertThat(night(error).worse()).containsExactly(error);
    }

    @Test
    void aRehearsalThatCouldNotCheckFixesNothingAndForgetsNothing() {
        night(LAB);
        night(LAB, OFFICE);

        assertThat(night(BLIND).worse()).containsExactly(OFFICE);
        assertThat(night(BLIND).worse()).containsExactly(OFFICE);
        assertThat(night(LAB).worse()).isEmpty();
    }

    @Test
    void whatCouldNeverBeCheckedDoesNotKeepAProblemOpen() {
        night(BLIND);
        night(new RehearsalFindings(List.of(), List.of(OFFICE), BLIND.unchecked()));

        assertThat(night(BLIND).worse()).isEmpty();
        assertThat(log.isOpen(VIP)).isFalse();
    }

    @Test
    void oneNewProblemIsFoundAmongHundredsOfOldOnes() {
        var old = IntStream.range(0, 500)
                .mapToObj(i -> Diagnostic.warning(Message.of("subnet {}", i), Message.EMPTY, Message.EMPTY))
                .toList();
        night(new RehearsalFindings(List.of(), old, List.of()));

        var result = night(new RehearsalFindings(
                List.of(), Stream.concat(old.stream(), Stream.of(OFFICE)).toList(), List.of()));

        assertThat(result.worse()).containsExactly(OFFICE);
        assertThat(result.known().size() + result.leftOut()).isEqualTo(500);
    }

    @Test
    void aDayKeepsItsWorstResultAndOldDaysAreDropped() {
        for (var i = 0; i < 450; i++) {
            night();
        }
        night(OFFICE);
        nights--;
        night();

        assertThat(log.days()).hasSize(400);
        assertThat(log.days().getLast().date()).isEqualTo("2028-04-25");
        assertThat(log.days())
                .filteredOn(day -> day.worse().contains(VIP))
                .containsExactly(log.days().getLast());
    }

    @Test
    void theLogSurvivesARestartAndADamagedFileCostsOnlyTheLog(@TempDir Path dir) throws IOException {
        night(LAB);
        night(LAB, OFFICE);
        try (var directory = StateDirectory.open(dir)) {
            new RehearsalFile(directory).write(log, FormatLevels.NEWEST);

            assertThat(new RehearsalFile(directory).read()).isEqualTo(log);

            Files.writeString(directory.file("rehearsals", 1).path(), "torn");
            assertThat(new RehearsalFile(directory).read()).isEqualTo(RehearsalLog.EMPTY);
        }
    }

    @Test
    void aSkippedRehearsalEndsNoAlert() {
        night(LAB);
        night(LAB, OFFICE);

        log = log.skipping(VIP, NIGHT.plusDays(nights++));

        assertThat(log.latest().getFirst().skipped()).isTrue();
        assertThat(log.latest().getFirst().worse()).containsExactly(OFFICE);
        assertThat(night(LAB).worse()).isEmpty();
        assertThat(log.latest().getFirst().skipped()).isFalse();
    }
}
