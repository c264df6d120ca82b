package io.genericark.alertsender;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A mail server on loopback that takes every mail, except for recipients called {@code gone}. */
final class SmtpSink implements AutoCloseable {
    /** Each with its envelope, as it came. */
    final List<String> mails = new CopyOnWriteArrayList<>();

    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());

    SmtpSink() throws IOException {
        Thread.ofVirtual().start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try (var client = server.accept()) {
                talk(client);
            } catch (SocketException closed) {
                // the test has ended, or a client has only tried whether this address answers
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void talk(Socket client) throws IOException {
        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        var mail = new StringBuilder();
        answer(client, "220 sink");
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith("QUIT")) {
                answer(client, "221 bye");
                return;
            }
            if (line.startsWith("RCPT TO:<gone@")) {
                answer(client, "550 no such user");
                continue;
            }
            mail.append(line).append('\n');
            if (line.equals("DATA")) {
                answer(client, "354 go on");
                for (line = in.readLine(); !".".equals(line); line = in.readLine()) {
                    mail.append(line).append('\n');
                }
                mails.add(mail.toString());
            }
            answer(client, "250 ok");
        }
    }

    private static void answer(Socket client, String text) throws IOException {
        client.getOutputStream().write((text + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
