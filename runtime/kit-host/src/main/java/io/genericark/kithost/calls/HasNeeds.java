package io.genericark.kithost.calls;

/** A kit that may only call what it declares in {@code needs}. */
public interface HasNeeds {

    /** The declared needs. */
    Needs needs();
}
