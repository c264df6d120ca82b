package io.genericark.core.resource;

/** On which data a resource may start, if its kit declares a data directory. */
public enum DataOrigin {
    /** Only on the data that its last owner wrote. */
    LATEST,
    /** On whatever its node has, because the nodes keep independent copies on purpose. */
    ANY
}
