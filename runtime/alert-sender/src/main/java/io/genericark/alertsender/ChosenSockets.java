package io.genericark.alertsender;

import io.genericark.http.Addresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/** Leads the mail library to a chosen address. The library still has the server's name, which it verifies with TLS. */
final class ChosenSockets extends SocketFactory {
    private final Addresses.Choice choice;

    ChosenSockets(Addresses.Choice choice) {
        this.choice = choice;
    }

    @Override
    public Socket createSocket() {
        return choice.socket();
    }

    @Override
    public Socket createSocket(String name, int port) throws IOException {
        return new Socket(choice.address(), port);
    }

    @Override
    public Socket createSocket(InetAddress address, int port) throws IOException {
        return new Socket(choice.address(), port);
    }

    @Override
    public Socket createSocket(String name, int port, InetAddress local, int localPort) throws IOException {
        return new Socket(choice.address(), port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress local, int localPort) throws IOException {
        return new Socket(choice.address(), port, local, localPort);
    }
}
