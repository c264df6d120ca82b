package io.genericark.history;

/**
 * The last entries in the files of a log.
 *
 * @param index their log index; 0 when there are none
 * @param count how many entries of that index there are
 */
record LastEntries(long index, int count) {
    static final LastEntries NOTHING = new LastEntries(0, 0);

    LastEntries and(long next) {
        return next == index ? new LastEntries(index, count + 1) : new LastEntries(next, 1);
    }
}
