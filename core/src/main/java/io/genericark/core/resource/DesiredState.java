package io.genericark.core.resource;

/** The state that the operator wants for a resource. */
public enum DesiredState {
    IN_SERVICE,
    OUT_OF_SERVICE
}
