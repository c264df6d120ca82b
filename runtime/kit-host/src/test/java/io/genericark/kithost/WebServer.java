package io.genericark.kithost;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP server on the loopback interface whose behaviour the path chooses. It keeps each connection until the client closes it. */
final class WebServer implements AutoCloseable {

    /** The method and target of each request. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final ServerSocket listener;

    private record Request(String method, String target, Map<String, String> headers, String body) {}

    WebServer() throws IOException {
        this(new ServerSocket(0, 500, InetAddress.getLoopbackAddress()));
    }

    WebServer(ServerSocket listener) {
        this.listener = listener;
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    String url() {
        return "http://127.0.0.1:" + port();
    }

    /** A port of the loopback interface that refuses connections. */
    static int closedPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                connections.add(socket);
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException closed) {
            // the test is over
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                answer(read(line, in), socket);
            }
        } catch (IOException closed) {
            // one side has hung up, which several paths wait for
        } finally {
            connections.remove(socket);
        }
    }

    private Request read(String first, BufferedReader in) throws IOException {
        String[] words = first.split(" ", -1);
        Map<String, String> headers = new TreeMap<>();
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            String[] header = line.split(": *", 2);
            headers.put(header[0].toLowerCase(Locale.ROOT), header[1]);
        }
        byte[] body = new byte[Integer.parseInt(headers.getOrDefault("content-length", "0"))];
        for (int i = 0; i < body.length; i++) {
            body[i] = (byte) in.read();
        }
        requests.add(words[0] + " " + words[1]);
        return new Request(words[0], words[1], headers, new String(body, UTF_8));
    }

    private void answer(Request request, Socket socket) throws IOException {
        OutputStream out = socket.getOutputStream();
        String[] path = request.target().split("[/?]", 4);
        switch (path[1]) {
            case "hang" -> {}
            case "close" -> socket.close();
            case "cut" -> {
                out.write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\nhalf".getBytes(UTF_8));
                socket.shutdownOutput();
            }
            case "drip" -> drip(socket, "HTTP/1.1 200 OK\r\n\r\n");
            case "drip-head" -> drip(socket, "HTTP/1.1 200 OK\r\nX-Long: ");
            case "endless" -> flood(out, "HTTP/1.1 200 OK\r\n\r\n");
            case "endless-head" -> flood(out, "HTTP/1.1 200 OK\r\nX-Long: ");
            case "status" -> send(out, request, path[2].equals("404") ? "404 Not Found" : path[2] + " X", "", "");
            case "redirect" -> send(out, request, path[2] + " X", "Location: " + path[3] + "\r\n", "");
            case "circle" -> send(out, request, "302 Found", "Location: /circle\r\n", "");
            case "echo" -> send(out, request, "200 OK", "", JsonMapper.shared().writeValueAsString(request));
            case "json" ->
                send(
                        out,
                        request,
                        "200 OK",
                        "Content-Type: application/json\r\nSet-Cookie: a=1\r\nSet-Cookie: b=2\r\nX-Two: a\r\nX-Two: b\r\n",
                        "{\"status\":\"ok\",\"city\":\"東京\"}");
            case "binary" -> send(out, request, "200 OK", "", new byte[] {0, 65, (byte) 0xff, (byte) 0xc3});
            case "gzip" -> send(out, request, "200 OK", "Content-Encoding: gzip\r\n", zipped("packed"));
            case "deflate" -> send(out, request, "200 OK", "Content-Encoding: deflate\r\n", deflated(new Deflater()));
            case "raw-deflate" ->
                send(out, request, "200 OK", "Content-Encoding: Deflate\r\n", deflated(new Deflater(1, true)));
            case "encoded" -> send(out, request, "200 OK", "Content-Encoding: " + path[2] + "\r\n", zipped("packed"));
            case "large" -> send(out, request, "200 OK", "", "é".repeat(500_000));
            default -> send(out, request, "200 OK", "", "hello");
        }
    }

    private static byte[] deflated(Deflater deflater) throws IOException {
        try (deflater) {
            return new DeflaterInputStream(new ByteArrayInputStream("packed".getBytes(UTF_8)), deflater).readAllBytes();
        }
    }

    private static byte[] zipped(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static void send(OutputStream out, Request request, String status, String headers, String body)
            throws IOException {
        send(out, request, status, headers, body.getBytes(UTF_8));
    }

    private static void send(OutputStream out, Request request, String status, String headers, byte[] body)
            throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(("HTTP/1.1 " + status + "\r\n" + headers + "Content-Length: " + body.length + "\r\n\r\n")
                .getBytes(UTF_8));
        all.writeBytes(request.method().equals("HEAD") ? new byte[0] : body);
        all.writeTo(out);
    }

    private static void drip(Socket socket, String head) throws IOException {
        socket.getOutputStream().write(head.getBytes(UTF_8));
        socket.setSoTimeout(20);
        while (true) {
            try {
                if (socket.getInputStream().read() < 0) {
                    return;
                }
            } catch (SocketTimeoutException stillThere) {
                socket.getOutputStream().write('x');
            }
        }
    }

    private static void flood(OutputStream out, String head) throws IOException {
        out.write(head.getBytes(UTF_8));
        byte[] more = "x".repeat(16_384).getBytes(UTF_8);
        while (true) {
            out.write(more);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : connections) {
            socket.close();
        }
    }
}
