package software.amazon.awssdk.standin;

/** Stands for the runtime's copy of the AWS SDK, which this module does not depend on. */
@org.jspecify.annotations.NullMarked
public final class Core {
    private Core() {}

    public static void old() {}
}
