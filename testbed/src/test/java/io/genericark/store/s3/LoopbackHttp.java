package io.genericark.store.s3;

import io.genericark.http.Http;
import java.io.IOException;
import java.net.InetAddress;

/** Sends requests to this machine only: a test that forgets an endpoint fails before anything leaves. */
record LoopbackHttp(Http http) implements Http {

    /** Refuses names too, which a resolver could lead anywhere. */
    @Override
    public Answer send(Request request) throws IOException, InterruptedException {
        String host = String.valueOf(request.url().getHost());
        if (!host.matches("127\\.[0-9.]+") || !InetAddress.ofLiteral(host).isLoopbackAddress()) {
            throw new AssertionError("a test must not send anything to " + request.url());
        }
        return http.send(request);
    }

    @Override
    public void renewConnections() {
        http.renewConnections();
    }

    @Override
    public void close() {
        http.close();
    }
}
