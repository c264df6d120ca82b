package io.genericark.history;

/**
 * The last entries in the files of a log.
 *
 * @param index their log index; 0 when there are none
 * @param count how many entries of that index there are
 */
record Written(long index, int count) {
    static final Written NOTHING = new Written(0, 0);

    Written and(long next) {
        return next == index ? new Written(index, count + 1) : new Written(next, 1);
    }
}
