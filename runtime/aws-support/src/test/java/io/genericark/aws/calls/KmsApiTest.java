package io.genericark.aws.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Sends nothing. */
class KmsApiTest {
    @AutoClose
    private final AwsClients clients = new AwsClients();

    @Test
    void theEndpointIsTheRegionsOwnUnlessOneIsSet() {
        assertThat(endpoint("eu-west-1", Optional.empty())).hasToString("https://kms.eu-west-1.amazonaws.com");
        assertThat(endpoint("cn-north-1", Optional.empty())).hasToString("https://kms.cn-north-1.amazonaws.com.cn");
        assertThat(endpoint("eu-west-1", Optional.of(URI.create("http://127.0.0.1:1"))))
                .hasPort(1);
    }

    @Test
    void theEndpointOfAllServicesAppliesToo() {
        System.setProperty("aws.endpointUrl", "http://127.0.0.1:2");
        try {
            assertThat(endpoint("eu-west-1", Optional.empty())).hasPort(2);
        } finally {
            System.clearProperty("aws.endpointUrl");
        }
    }

    private URI endpoint(String region, Optional<URI> given) {
        var bounds = CallBounds.of(() -> Duration.ZERO, Duration.ZERO);
        return clients.kms(new AwsClients.Place(region, given), bounds).api().endpoint();
    }
}
