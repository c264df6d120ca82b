package io.genericark.shell.migration;

/** Something that a person has to do, with its line in the other cluster's configuration. */
public record Step(int line, String text, Kind kind) {
    public enum Kind {
        /** Work on the machines or in the cloud account, such as storing a password. The commands need no change. */
        SETUP,
        /** The result may differ from the other cluster, so a person has to check or complete it. */
        REVIEW,
        /** Something has to stay on the other cluster. */
        UNSUPPORTED
    }

    public static Step setup(int line, String text) {
        return new Step(line, text, Kind.SETUP);
    }

    /** Lets the nodes make the calls of this AWS kit. */
    public static Step permissions(int line, String kit) {
        return setup(line, "Give the instances' IAM role the policy that this command prints: ark kit iam " + kit);
    }

    public static Step review(int line, String text) {
        return new Step(line, text, Kind.REVIEW);
    }

    public static Step unsupported(int line, String text) {
        return new Step(line, text, Kind.UNSUPPORTED);
    }

    Remark asRemark() {
        return new Remark(line, text);
    }
}
