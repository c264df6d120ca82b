package io.genericark.core.resource;

/**
 * What is known about one node's copy of replicated data.
 *
 * @param why empty when there is nothing to add to the state
 * @param next what makes it current; empty when nobody has to do anything
 */
public record DataCopy(DataState state, String why, String next) {
    public static final DataCopy CURRENT = new DataCopy(DataState.CURRENT, "", "");
}
