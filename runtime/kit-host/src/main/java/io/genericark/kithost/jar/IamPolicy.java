package io.genericark.kithost.jar;

import io.genericark.api.RecoveryKit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The IAM policy that a kit needs, from its jar: {@code META-INF/ark/iam/NAME.json}. */
public final class IamPolicy {

    private IamPolicy() {}

    /** Returns the policy; empty when there is none. */
    public static String of(RecoveryKit kit) {
        String file = "/META-INF/ark/iam/" + kit.descriptor().name() + ".json";
        try (var in = kit.getClass().getResourceAsStream(file)) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
