package io.genericark.benchmark;

import io.genericark.benchmark.CommandTimes.Step;
import java.io.IOException;
import java.net.CookieManager;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** A running {@code ark ui} with one session, and the calls that a browser makes to it. For one thread. */
final class PageCalls implements AutoCloseable {
    private static final Map<String, String> MAINTENANCE = Map.of("action", "resource-maintenance", "tag", "app");

    private final Process server;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .cookieHandler(new CookieManager())
            .build();
    private String origin = "";
    private String key = "none";
    private String plan = "";

    private PageCalls(Process server) {
        this.server = server;
    }

    /** Starts the server, and logs in with the link that it prints. */
    static PageCalls open(ProcessBuilder ui) throws IOException, InterruptedException {
        var page =
                new PageCalls(ui.redirectError(ProcessBuilder.Redirect.DISCARD).start());
        try {
            page.logIn();
            return page;
        } catch (IOException | InterruptedException | RuntimeException e) {
            page.close();
            throw e;
        }
    }

    private void logIn() throws IOException, InterruptedException {
        var line = server.inputReader(StandardCharsets.UTF_8).readLine();
        if (line == null) {
            throw new IOException("ark ui has ended without a link");
        }
        var link = URI.create(line);
        origin = "http://" + link.getAuthority();
        key = field(post("session", Map.of("token", String.valueOf(link.getFragment()))), "key");
    }

    /** The calls. Those of one list together leave the cluster as it was. */
    List<List<Step>> rounds() {
        return List.of(
                reading("/"),
                reading("/api/overview"),
                reading("/api/history"),
                reading("/api/logs"),
                reading("/api/protection?tag=app"),
                reading("/api/kits"),
                posting("form", "for a kit", Map.of("kit", "marker")),
                posting("form", "for a resource", Map.of("tag", "app")),
                posting("plan", "of a move", Map.of("action", "move", "tag", "app", "node", "node-b")),
                posting("plan", "of a drain", Map.of("action", "drain", "node", "node-a", "position", "on")),
                posting("doctor", "", Map.of()),
                List.of(planning("on"), applying("on"), planning("off"), applying("off")));
    }

    private List<Step> reading(String path) {
        return List.of(new Step("page: `GET " + path + "`", _ -> send(request(path))));
    }

    private List<Step> posting(String call, String what, Map<String, String> body) {
        return List.of(new Step(("page: `POST /api/" + call + "` " + what).strip(), _ -> post(call, body)));
    }

    private Step planning(String position) {
        return new Step(
                "page: `POST /api/plan` of a maintenance",
                _ -> plan = field(post("plan", maintenance(position)), "id"));
    }

    private Step applying(String position) {
        return new Step("page: `POST /api/apply` of a maintenance", _ -> post("apply", maintenance(position)));
    }

    private Map<String, String> maintenance(String position) {
        var change = new HashMap<>(MAINTENANCE);
        change.putAll(Map.of("position", position, "plan", plan));
        return change;
    }

    private static String field(String json, String name) {
        return JsonMapper.shared().readTree(json).required(name).asString();
    }

    private String post(String call, Map<String, String> body) throws IOException, InterruptedException {
        return send(request("/api/" + call)
                .POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body))));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(origin + path)).headers("Origin", origin, "X-Ark-Key", key);
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(response.uri() + " has answered " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    @Override
    public void close() {
        client.close();
        server.destroyForcibly().onExit().join();
    }
}
