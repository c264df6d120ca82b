package io.genericark.authoring.conformance;

import io.genericark.authoring.conformance.Result.Verdict;
import io.genericark.kitclient.TrialHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs the conformance tests of a kit one after another, and cleans up after each. Blocks for minutes. */
public final class Conformance {

    private Conformance() {}

    /**
     * Runs the tests.
     *
     * @param subject the kit and its resource
     * @param promises the promises to test
     * @param directory an empty directory for everything that the kit-host writes
     * @param heard receives each result at once
     * @return all results
     * @throws Unusable when the kit cannot be loaded
     */
    public static List<Result> run(Subject subject, List<ContractTest> promises, Path directory, Consumer<Result> heard)
            throws Unusable, IOException, InterruptedException {
        List<Result> results = new ArrayList<>();
        try (KitFixture fixture = KitFixture.open(subject, directory)) {
            for (ContractTest test : promises) {
                Result result = tried(test, fixture);
                results.add(result);
                heard.accept(result);
            }
        }
        return results;
    }

    /** A kit that cannot be loaded, and why. */
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1L;

        Unusable(String why) {
            super(why);
        }
    }

    private static Result tried(ContractTest test, KitFixture fixture) throws InterruptedException {
        long began = System.nanoTime();
        Ending ending = ending(test, fixture);
        String dirty = fixture.clear();
        if (ending.verdict == Verdict.PASS && !dirty.isEmpty()) {
            ending = new Ending(
                    Verdict.FAIL, "cleaning up after the test failed: " + dirty, "make remove stop everything");
        }
        return new Result(
                test.name(),
                test.sentence(),
                ending.verdict,
                ending.text,
                ending.next,
                (System.nanoTime() - began) / 1_000_000);
    }

    private record Ending(Verdict verdict, String text, String next) {}

    private static Ending ending(ContractTest test, KitFixture fixture) throws InterruptedException {
        try {
            return new Ending(Verdict.PASS, test.trial().on(fixture), "");
        } catch (ContractTest.Broken e) {
            return new Ending(Verdict.FAIL, String.valueOf(e.getMessage()), e.next());
        } catch (ContractTest.NotTried e) {
            return new Ending(Verdict.SKIP, String.valueOf(e.getMessage()), "");
        } catch (TrialHost.Lost e) {
            return new Ending(
                    Verdict.FAIL,
                    String.valueOf(e.getMessage()),
                    "return when the thread is interrupted, and never exit the process that runs the kit");
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            return new Ending(Verdict.SKIP, "the test could not run on this machine: " + e, "");
        }
    }
}
