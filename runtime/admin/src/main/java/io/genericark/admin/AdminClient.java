package io.genericark.admin;

import io.genericark.process.LocalSockets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.SocketException;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.DatabindException;

/** A client of one node. Blocks; for one thread at a time, but any thread may call {@link #close}. */
public final class AdminClient implements AutoCloseable {
    private static final String CLOSED = "the node closed the connection; see its log";

    private final ByteChannel channel;
    private final BufferedReader in;
    private final Writer out;

    private AdminClient(ByteChannel channel) {
        this.channel = channel;
        in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        out = Channels.newWriter(channel, StandardCharsets.UTF_8);
    }

    /** Connects to the node behind this socket; with the best {@link Permission} that this user has. */
    public static AdminClient connect(Path socket) throws IOException {
        try {
            return new AdminClient(open(socket));
        } catch (ClosedByInterruptException interrupted) {
            throw interrupted; // says nothing about the node
        } catch (IOException e) {
            throw new IOException(
                    "no ark node answers on " + socket + " (" + e.getMessage() + "). "
                            + NodeStart.OF_MACHINE.advice(socket),
                    e);
        }
    }

    private static ByteChannel open(Path socket) throws IOException {
        try {
            return LocalSockets.CURRENT.connect(socket);
        } catch (SocketException e) {
            var limited = Permission.ofThisProcess(socket).socket(socket);
            if (limited.equals(socket) || !LocalSockets.CURRENT.mayConnect(limited)) {
                throw e;
            }
            return LocalSockets.CURRENT.connect(limited);
        }
    }

    /** One request, one reply. */
    public AdminReply ask(AdminRequest request) throws IOException {
        send(AdminJson.line(request));
        return next();
    }

    /** Asks the node to run a command, and returns the first reply. */
    public AdminReply run(AdminRequest.Run command) throws IOException {
        send(RunJson.line(command));
        return nextOfRun();
    }

    /** The reply that follows {@link AdminReply.Printed}. */
    public AdminReply nextOfRun() throws IOException {
        return next(RunJson::reply);
    }

    /** Streams events until {@code more} returns false, or until {@link #close}. */
    public void watch(long afterIndex, Predicate<AdminReply> more) throws IOException {
        send(AdminJson.line(new AdminRequest.Watch(afterIndex)));
        while (more.test(next())) {
            // the predicate does the work
        }
    }

    private void send(String line) throws IOException {
        try {
            out.write(line);
            out.write('\n');
            out.flush();
        } catch (ClosedChannelException closedHere) {
            throw closedHere;
        } catch (IOException closedThere) {
            // no static logger: it would start Logback for every command
            LoggerFactory.getLogger(AdminClient.class)
                    .debug("the node did not accept the request and may have replied why: {}", closedThere.toString());
        }
    }

    private AdminReply next() throws IOException {
        return next(AdminJson::reply);
    }

    private AdminReply next(Function<String, AdminReply> read) throws IOException {
        var line = in.readLine();
        if (line == null) {
            throw new IOException(CLOSED);
        }
        try {
            return read.apply(line);
        } catch (UnexpectedEndOfInputException halfAReply) {
            throw new IOException(CLOSED, halfAReply);
        } catch (DatabindException | IllegalArgumentException unknown) {
            throw new UnreadableReplyException(unknown);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
