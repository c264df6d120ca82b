package io.genericark.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The contract of every kit, as tests. Extend this class in a kit's test and supply the kit, a resource, and a way to break the
 * resource from outside. The kit and its resource must be new for each test.
 *
 * <p>For a {@link DaemonKit}, these tests supervise the processes as the runtime does, but as the user who runs them.
 *
 * <p>Published for vendors as the {@code tests} jar of plugin-api; {@code docs/kits/java.md} has a complete example. It needs
 * JUnit 5 and AssertJ but no runtime. {@code ark kit test} runs further tests on the finished jar.
 */
public abstract class RecoveryKitContract {

    private boolean testHasBegun;
    private Optional<SupervisedDaemon> daemon = Optional.empty();

    /** JUnit calls this only when every {@code @BeforeEach} method has succeeded. */
    @RegisterExtension
    final BeforeTestExecutionCallback noteThatTheTestBegins = context -> testHasBegun = true;

    /** The kit under test; the same instance throughout a test. */
    protected abstract RecoveryKit kit() throws Exception;

    /** A resource that is out of service and can be restored; the same throughout a test. */
    protected abstract ContractContext resource() throws Exception;

    /** Makes the resource fail from outside, so that a check must detect it. */
    protected abstract void breakResource() throws Exception;

    /**
     * Another resource of the kit that this node can have in service together with {@link #resource}. It has its own tag, and its own
     * values where two resources cannot share one, such as a port or a directory. By default there is none, and the test of two
     * resources is skipped.
     */
    protected Optional<ContractContext> secondResource() throws Exception {
        return Optional.empty();
    }

    /**
     * Changes something from outside on which only the next restore would stumble, such as a second object with the same name, while
     * the resource goes on working. By default there is no such thing.
     */
    protected void hinderTheNextRestore() throws Exception {}

    /**
     * Whether {@code remove} leaves the resource as it is, because another node's restore takes it over in one step, such as a route or
     * a DNS record. By default a removed resource is out of service.
     */
    protected boolean isLeftToTheNextNode() {
        return false;
    }

    /** Kills the processes of {@link #resource}, whose kit is a {@link DaemonKit}. Suits {@link #breakResource}. */
    protected final void killDaemonProcesses() throws Exception {
        if (!(actions() instanceof SupervisedDaemon supervised)) {
            throw new IllegalStateException("only the processes of a DaemonKit are known");
        }
        supervised.processes(resource()).kill();
    }

    /** The kit, with what the runtime does for its type. */
    private RecoveryKit actions() throws Exception {
        if (!(kit() instanceof DaemonKit declared)) {
            return kit();
        }
        daemon = daemon.or(() -> Optional.of(new SupervisedDaemon(declared)));
        return daemon.orElseThrow();
    }

    /** Removes the resource if the test has begun. After a set-up that was skipped or has failed, there may be no kit or resource. */
    @AfterEach
    final void takeOutOfService() throws Exception {
        if (testHasBegun) {
            testHasBegun = false;
            actions().remove(resource());
        }
    }

    @Test
    final void theDescriptionNeverChanges() throws Exception {
        assertThat(kit().descriptor()).isEqualTo(kit().descriptor());
        assertThat(kit().abilities()).isEqualTo(kit().abilities());
    }

    @Test
    final void removeSucceedsWhereTheResourceNeverWas() throws Exception {
        actions().remove(resource());
        actions().remove(resource());
    }

    @Test
    final void restoreIsRepeatableAndSeenByTheCheck() throws Exception {
        actions().restore(resource());
        actions().restore(resource());

        assertThat(health()).isInstanceOf(Health.Healthy.class);
    }

    /** A check judges the resource as it is. It neither repeats a choice that only a restore has to make, nor needs the gate. */
    @Test
    final void aWorkingResourceStaysInServiceWhateverHindersTheNextRestore() throws Exception {
        actions().restore(resource());
        hinderTheNextRestore();
        assertThat(health()).isInstanceOfAny(Health.Healthy.class, Health.Drifted.class);
        assertThat(actions().quickCheck(resource().closed()))
                .isInstanceOfAny(Health.Healthy.class, Health.Drifted.class);

        if (kit().abilities().contains(Ability.RECOVER)) {
            try {
                actions().recover(resource());
            } catch (KitException e) {
                assertThat(e.what()).isNotBlank();
            }
            assertThat(health()).isInstanceOfAny(Health.Healthy.class, Health.Drifted.class);
        }
    }

    @Test
    final void aRemovedResourceIsNotHealthy() throws Exception {
        assumeTrue(!isLeftToTheNextNode(), "the next node's restore takes it over");
        actions().restore(resource());
        actions().remove(resource());
        actions().remove(resource());

        assertThat(health()).isNotInstanceOf(Health.Healthy.class);
    }

    @Test
    final void aBrokenResourceIsFailedWithAReasonAndRestoredAgain() throws Exception {
        actions().restore(resource());
        breakResource();
        Health broken = health();
        assertThat(broken instanceof Health.Stopped(String reason) ? Health.failed(reason) : broken)
                .isInstanceOfSatisfying(
                        Health.Failed.class,
                        failed -> assertThat(failed.reason()).isNotBlank());

        actions().restore(resource());
        assertThat(health()).isInstanceOf(Health.Healthy.class);
    }

    @Test
    final void localRecoveryBringsABrokenResourceBack() throws Exception {
        assumeTrue(kit().abilities().contains(Ability.RECOVER), "the kit has no recover");
        actions().restore(resource());
        breakResource();

        actions().recover(resource());

        assertThat(health()).isInstanceOf(Health.Healthy.class);
    }

    /** A PID file, lock or server that they share shows here. */
    @Test
    final void twoResourcesLeaveEachOtherAlone() throws Exception {
        Optional<ContractContext> given = secondResource();
        assumeTrue(given.isPresent(), "secondResource() returns none");
        ContractContext second = given.get();
        try {
            actions().restore(second);
            assertThat(health()).as("only the second was restored").isNotInstanceOf(Health.Healthy.class);

            actions().restore(resource());
            assertHealthy(second, "the first was restored");
            if (kit().abilities().contains(Ability.RECOVER)) {
                actions().recover(resource());
                assertHealthy(second, "the first was recovered");
            }
            actions().remove(resource());
            assertHealthy(second, "the first was removed");

            actions().restore(resource());
            actions().remove(second);
            assertHealthy(resource(), "the second was removed");
        } finally {
            actions().remove(second);
        }
    }

    private void assertHealthy(ContractContext other, String before) throws Exception {
        assertThat(actions().quickCheck(other)).as(before).isInstanceOf(Health.Healthy.class);
    }

    @Test
    final void aClosedGateKeepsTheResourceOutOfService() throws Exception {
        KitException denied = catchThrowableOfType(
                KitException.class, () -> actions().restore(resource().closed()));

        assertThat(denied).isNotNull();
        assertThat(denied.kind()).isEqualTo(KitException.Kind.DENIED);
        assertThat(health()).isNotInstanceOf(Health.Healthy.class);
    }

    private Health health() throws Exception {
        assumeTrue(kit().abilities().contains(Ability.QUICK_CHECK), "the kit has no quickCheck");
        return actions().quickCheck(resource());
    }
}
