package io.genericark.kithost.calls;

import io.genericark.api.KitException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One call into the host: takes arguments, returns a value that Jackson can write. Blocks, and returns when interrupted. */
interface HostCall {

    /** Returns the result; null for none. */
    @Nullable
    Object answer(JsonNode arguments) throws KitException, IOException, InterruptedException;
}
