package io.genericark.kithost.host;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class ActionWarmUpTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(ActionWarmUp.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
    }

    @Test
    @Tag("ci")
    void everyActionSucceedsAndNoFileIsLeft(@TempDir Path directory) throws IOException {
        assertThat(ActionWarmUp.run(new HostParts(directory).settings(), HostParts.HOST_ID))
                .map(FromHost.Finished::outcome)
                .containsExactly(Outcome.OK, Outcome.HEALTHY, Outcome.OK, Outcome.OK, Outcome.HEALTHY, Outcome.OK);

        assertThat(log.list).isEmpty();
        try (var files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    @Tag("ci")
    void itsServiceIsObservedLikeThatOfACluster(@TempDir Path directory) throws IOException {
        assertThat(ActionWarmUp.run(new HostParts(directory).settings(), HostParts.HOST_ID))
                .allSatisfy(answer -> assertThat(answer.observation()).isPresent());
    }

    @Test
    void aFailedActionIsLoggedWithItsReason(@TempDir Path withoutTheKit) {
        ActionWarmUp.actions(new HostParts(withoutTheKit).settings(), HostParts.HOST_ID);

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .first()
                .asString()
                .contains("the warm-up of restore has failed", "kit empty cannot be used");
    }
}
