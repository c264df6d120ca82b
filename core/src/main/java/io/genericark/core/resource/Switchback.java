package io.genericark.core.resource;

/** Whether a hierarchy moves back to a node of better priority when that node has returned. */
public enum Switchback {
    /** It stays where it is until an operator moves it. */
    INTELLIGENT,
    /** It moves back, except to a node that an operator has moved it away from and that has not left since. */
    AUTOMATIC
}
