package io.genericark.aws.calls;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.Lazy;

/**
 * The credentials of this node, from the sources of the SDK's default chain, in its order. That chain keeps only the words of its
 * failures, which do not tell a slow source from a missing one. Thread-safe.
 */
final class NodeCredentials implements AwsCredentialsProvider {
    private final Lazy<List<AwsCredentialsProvider>> sources = new Lazy<>(() -> List.of(
            SystemPropertyCredentialsProvider.create(),
            EnvironmentVariableCredentialsProvider.create(),
            WebIdentityTokenFileCredentialsProvider.create(),
            ProfileCredentialsProvider.create(),
            ContainerCredentialsProvider.create(),
            InstanceProfileCredentialsProvider.create()));

    /** The first source that had credentials. No other is asked afterwards, so the node keeps its identity. */
    private volatile @Nullable AwsCredentialsProvider chosen;

    @Override
    public AwsCredentials resolveCredentials() {
        AwsCredentialsProvider known = chosen;
        List<RuntimeException> failures = new ArrayList<>();
        for (AwsCredentialsProvider source : known == null ? sources.getValue() : List.of(known)) {
            try {
                AwsCredentials credentials = source.resolveCredentials();
                chosen = source;
                return credentials;
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        throw new CredentialsNotLoaded(failures);
    }
}
