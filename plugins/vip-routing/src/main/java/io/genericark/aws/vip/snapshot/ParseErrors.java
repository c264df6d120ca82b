package io.genericark.aws.vip.snapshot;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;

/** Says what is wrong with the text of a snapshot in the terms of JSON. Jackson's own messages name Java classes. */
final class ParseErrors {
    private ParseErrors() {}

    /** The place and the reason. */
    static String describe(JacksonException e) {
        return where(e) + why(e);
    }

    /** The path of the invalid field, such as {@code topology.vpcs[3].blocks[0]}, or its line. */
    private static String where(JacksonException e) {
        String path = e.getPath().stream()
                .map(step ->
                        step.getPropertyName() == null ? "[" + step.getIndex() + "]" : "." + step.getPropertyName())
                .collect(Collectors.joining());
        String line = e.getLocation() == null || e.getLocation().getLineNr() < 1
                ? ""
                : "line " + e.getLocation().getLineNr() + ": ";
        return path.isEmpty() ? line : line + path.replaceFirst("^\\.", "") + ": ";
    }

    private static String why(JacksonException e) {
        return switch (e) {
            case UnrecognizedPropertyException _ -> "there is no such field";
            case InvalidNullException _ -> "it is missing or null";
            case InvalidTypeIdException type ->
                (type.getTypeId() == null
                                ? "the field \"type\" is missing"
                                : "\"" + type.getTypeId() + "\" is not a type of attachment")
                        + "; use tovpc, peering or end";
            case InvalidFormatException value when value.getTargetType() == null -> value.getOriginalMessage();
            case InvalidFormatException value ->
                "it must be " + expected(value.getTargetType()) + ", not \"" + value.getValue() + "\"";
            case MismatchedInputException mismatch ->
                e.getPath().isEmpty()
                        ? "the text must be one JSON object"
                        : "it must be " + expected(mismatch.getTargetType());
            case ValueInstantiationException _
            when e.getCause() instanceof IllegalArgumentException cause -> String.valueOf(cause.getMessage());
            case UnexpectedEndOfInputException _ -> "the text ends too early";
            default -> e.getPath().isEmpty() ? "this is not valid JSON" : "the value is not valid";
        };
    }

    private static String expected(@Nullable Class<?> type) {
        if (type == null) {
            return "of another type";
        }
        Object[] constants = type.getEnumConstants();
        if (constants != null) {
            return "one of " + Stream.of(constants).map(Object::toString).collect(Collectors.joining(", "));
        }
        if (type.isPrimitive()) {
            return type == boolean.class ? "true or false" : "a number";
        }
        if (Collection.class.isAssignableFrom(type)) {
            return "a list";
        }
        return type == String.class ? "a string" : "an object";
    }
}
