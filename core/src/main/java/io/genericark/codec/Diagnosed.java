package io.genericark.codec;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.genericark.core.Diagnostic;
import io.genericark.core.Severity;

/** Implemented by a record that has a diagnostic, so that JSON documents show the diagnostic as the fields severity, text and next. */
public interface Diagnosed {
    @JsonIgnore
    Diagnostic diagnostic();

    @JsonProperty
    default Severity severity() {
        return diagnostic().severity();
    }

    @JsonProperty
    default String text() {
        return diagnostic().text();
    }

    @JsonProperty
    default String next() {
        return diagnostic().next();
    }
}
