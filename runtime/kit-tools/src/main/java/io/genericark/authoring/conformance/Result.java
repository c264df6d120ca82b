package io.genericark.authoring.conformance;

/**
 * The result of testing one promise.
 *
 * @param name of the promise
 * @param sentence what is promised
 * @param verdict whether it is kept
 * @param text PASS: a remark, or empty; FAIL: what happened instead; SKIP: why it was not tested
 * @param next FAIL: what to do; else empty
 * @param tookMillis how long that took
 */
public record Result(String name, String sentence, Verdict verdict, String text, String next, long tookMillis) {

    /** The outcome of a test. */
    public enum Verdict {
        /** The kit keeps this promise of the contract. */
        PASS,
        /** The kit does not keep this promise of the contract. */
        FAIL,
        /** The promise was not tested. */
        SKIP
    }
}
