package io.genericark.kithost.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.kitclient.protocol.MarkFacts;
import io.genericark.kitclient.protocol.WrittenMark;
import io.genericark.kithost.child.ChildResult;
import io.genericark.process.Account;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories stand for the disks of two nodes, and {@link #recorded} for the log. */
@Tag("ci")
class MarkedDataTest {
    private final Path data;
    private final Path other;
    private Optional<WrittenMark> recorded = Optional.empty();
    private boolean isAccepted;
    private long epoch = 1;
    private long nanos;
    private DataMarks marks = new DataMarks(() -> nanos);

    MarkedDataTest(@TempDir Path directory) {
        data = directory.resolve("the owner's data");
        other = directory.resolve("other");
    }

    @BeforeEach
    void theFirstOwnerHasStarted() throws Exception {
        Files.createDirectories(data);
        Files.createDirectories(other);
        assertThat(objection(data)).isEmpty();
        recorded = marks.afterStart(subject(data));
    }

    @Test
    void onlyTheLastOwnersDataIsStarted() throws Exception {
        assertThat(objection(data)).isEmpty();
        assertThat(objection(other))
                .get()
                .extracting(Finding::severity, Finding::why)
                .containsExactly(Severity.ERROR, "it lacks the file ark-mark");
        assertThat(objection(other.resolve("missing"))).isPresent();
    }

    @Test
    void aFirstMarkThatCannotBeWrittenEndsTheProtectionButRefusesNoStart() throws Exception {
        assertThat(DataMarks.failure(subject(data))).isEmpty();
        recorded = Optional.empty();

        recorded = DataMarks.failure(subject(data));

        assertThat(DataMarks.doubt(subject(other)).map(Finding::severity)).contains(Severity.ERROR);
        assertThat(objection(data)).isEmpty();
        renew();
        assertThat(DataMarks.doubt(subject(data))).isEmpty();
    }

    @Test
    void theRightDataIsOfNoUseIfItCannotBeWritten() throws Exception {
        if (Account.ownUid() == 0) { // no mode stops root
            Files.setAttribute(data, "unix:uid", 65_534);
        }
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("r-xr-xr-x"));

        assertThat(objection(data).map(Finding::what)).contains(data + " is read-only");
    }

    @Test
    void aCopyIsRefusedAfterTheNextStart() throws Exception {
        copy();

        epoch++;
        recorded = marks.afterStart(subject(data));

        assertThat(objection(other).map(Finding::why)).contains("it is an older copy");
    }

    @Test
    void aCopyOfARunningServiceIsRefusedAfterTwoRenewalsButNotAfterOne() throws Exception {
        copy();

        renew();
        assertThat(objection(other)).isEmpty();
        renew();
        assertThat(objection(other).map(Finding::why)).contains("it is an older copy");
        assertThat(objection(data)).isEmpty();
    }

    @Test
    void acceptedDataTakesThePlaceOfAllOther() throws Exception {
        isAccepted = true;
        assertThat(objection(other)).isEmpty();
        epoch++;
        recorded = marks.afterStart(subject(other));
        isAccepted = false;

        assertThat(objection(other)).isEmpty();
        assertThat(objection(data)).isPresent();
    }

    @Test
    void aRunningServiceGetsItsFirstMarkAndOneThatWasDeleted() throws Exception {
        Files.delete(data.resolve("ark-mark"));
        renew();
        assertThat(objection(data)).isEmpty();

        recorded = Optional.empty();
        marks = new DataMarks(() -> nanos);
        recorded = marks.afterCheck(subject(other));
        assertThat(objection(other)).isEmpty();
        assertThat(objection(data)).isPresent();
    }

    @Test
    void aLinkInPlaceOfTheMarkIsNotWrittenThrough() throws Exception {
        var victim = Files.writeString(other.resolve("victim"), "whole");
        Files.delete(data.resolve("ark-mark"));
        Files.createSymbolicLink(data.resolve("ark-mark"), victim);

        assertThatThrownBy(() -> marks.afterStart(subject(data))).isInstanceOf(IOException.class);
        assertThat(victim).hasContent("whole");
    }

    /** Reports are lost at random, and kit-hosts are replaced. A lost report must never lock the true data out. */
    @Test
    void theTrueDataIsNeverRefused() throws Exception {
        var random = new Random(1);
        for (var step = 0; step < 40; step++) {
            epoch += random.nextInt(2);
            nanos += DataMarks.RENEWAL.toNanos() * random.nextInt(2);
            marks = random.nextInt(4) == 0 ? new DataMarks(() -> nanos) : marks;
            var report = random.nextBoolean() ? marks.afterStart(subject(data)) : marks.afterCheck(subject(data));
            recorded = random.nextBoolean() ? report : recorded;

            assertThat(objection(data)).as("step %d", step).isEmpty();
        }
    }

    private void renew() throws Exception {
        nanos += DataMarks.RENEWAL.toNanos();
        recorded = marks.afterCheck(subject(data));
    }

    private void copy() throws IOException {
        Files.copy(data.resolve("ark-mark"), other.resolve("ark-mark"), StandardCopyOption.REPLACE_EXISTING);
    }

    private Optional<Finding> objection(Path directory) throws Exception {
        return DataMarks.objection(subject(directory));
    }

    private DataMarks.Subject subject(Path directory) {
        return new DataMarks.Subject(
                "db",
                "node-a",
                epoch,
                new MarkFacts(recorded, isAccepted),
                new MarkFile(directory, MarkedDataTest::run));
    }

    private static ChildResult run(List<String> argv) throws IOException, InterruptedException {
        var process = new ProcessBuilder(argv).start();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ChildResult(ChildResult.Ending.EXITED, process.waitFor(), out, err, out);
    }
}
