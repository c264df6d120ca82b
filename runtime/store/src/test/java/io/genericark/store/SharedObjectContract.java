package io.genericark.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What every {@link SharedObject} promises. */
public abstract class SharedObjectContract {
    private static final int WRITERS = 4;

    private final List<SharedObject> opened = new ArrayList<>();

    /** One more client of the same object, which does not exist at first. */
    protected abstract SharedObject client();

    protected final SharedObject open() {
        SharedObject object = client();
        opened.add(object);
        return object;
    }

    @AfterEach
    void close() {
        opened.forEach(SharedObject::close);
    }

    @Test
    void anObjectIsCreatedOnce() {
        SharedObject a = open();
        assertThat(a.read()).isInstanceOf(ReadAnswer.Missing.class);
        String version = written(a.create(bytes("first")));
        assertThat(open().create(bytes("second"))).isInstanceOf(WriteAnswer.Conflict.class);
        assertThat(found(open())).isEqualTo(new ReadAnswer.Found(version, bytes("first")));
    }

    @Test
    void aWriteReplacesOnlyTheVersionThatItsWriterHasSeen() {
        SharedObject a = open();
        String first = written(a.create(bytes("1")));
        String second = written(open().replace(first, bytes("2")));
        assertThat(a.replace(first, bytes("late"))).isInstanceOf(WriteAnswer.Conflict.class);
        assertThat(found(a)).isEqualTo(new ReadAnswer.Found(second, bytes("2")));
    }

    @Test
    void theSameContentIsANewVersion() {
        SharedObject a = open();
        String first = written(a.create(bytes("same")));
        String second = written(a.replace(first, bytes("same")));
        assertThat(second).isNotEqualTo(first);
        assertThat(a.replace(first, bytes("late"))).isInstanceOf(WriteAnswer.Conflict.class);
    }

    @Test
    void anObjectThatIsGoneIsNotMadeAnew() {
        assertThat(open().replace("0", bytes("new"))).isInstanceOf(WriteAnswer.Missing.class);
        assertThat(open().read()).isInstanceOf(ReadAnswer.Missing.class);
    }

    @Test
    void aReadGivesTheWholeContentEachTime() {
        SharedObject a = open();
        written(a.create(bytes("content")));
        assertThat(text(found(a))).isEqualTo("content");
        assertThat(text(found(a))).isEqualTo("content");
    }

    @Test
    void ofAllWritersOverOneVersionOneWins() throws Exception {
        String version = written(open().create(bytes("0")));
        for (int round = 1; round <= 10; round++) {
            String seen = version;
            List<WriteAnswer> answers = together(IntStream.range(0, WRITERS)
                    .mapToObj(writer -> open())
                    .<Callable<WriteAnswer>>map(object -> () -> object.replace(seen, bytes("by one of them")))
                    .toList());
            List<String> won = answers.stream()
                    .filter(WriteAnswer.Written.class::isInstance)
                    .map(SharedObjectContract::written)
                    .toList();
            assertThat(won).as("round %s: %s", round, answers).hasSize(1);
            assertThat(answers)
                    .filteredOn(WriteAnswer.Conflict.class::isInstance)
                    .hasSize(WRITERS - 1);
            version = found(open()).version();
            assertThat(version).isEqualTo(won.getFirst());
        }
    }

    @Test
    void noConfirmedWriteIsLostAndEachReadSeesItOrANewerOne() throws Exception {
        int each = 10;
        written(open().create(bytes("0")));
        together(IntStream.range(0, WRITERS)
                .mapToObj(writer -> open())
                .<Callable<Integer>>map(object -> () -> {
                    for (int done = 0; done < each; ) {
                        ReadAnswer.Found seen = found(object);
                        int count = Integer.parseInt(text(seen));
                        if (object.replace(seen.version(), bytes("" + (count + 1))) instanceof WriteAnswer.Written) {
                            done++;
                            assertThat(Integer.parseInt(text(found(object)))).isGreaterThan(count);
                        }
                    }
                    return each;
                })
                .toList());
        assertThat(text(found(open()))).isEqualTo("" + WRITERS * each);
    }

    private static <T> List<T> together(List<Callable<T>> calls) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(calls.size())) {
            List<T> results = new ArrayList<>();
            for (Future<T> future : threads.invokeAll(calls)) {
                results.add(future.get());
            }
            return results;
        }
    }

    protected static ByteBuffer bytes(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }

    protected static String text(ReadAnswer.Found found) {
        return StandardCharsets.UTF_8.decode(found.content()).toString();
    }

    protected static ReadAnswer.Found found(SharedObject object) {
        ReadAnswer answer = object.read();
        assertThat(answer).isInstanceOf(ReadAnswer.Found.class);
        return (ReadAnswer.Found) answer;
    }

    protected static String written(WriteAnswer answer) {
        assertThat(answer).isInstanceOf(WriteAnswer.Written.class);
        return ((WriteAnswer.Written) answer).version();
    }
}
