package network.mycelium.libp2p.provider.command;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.channel.Multistream;
import network.mycelium.libp2p.provider.channel.NoiseWire;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.channel.TlsWire;
import network.mycelium.libp2p.provider.tcp.Tcp;

/// Looks whether a node answers at an address. That there is a connection to it does not say so, for that may have come
/// from the other side.
///
/// @param limit for an answer
record AddressCheck(Duration limit) {
    private static final List<String> SECURITIES = List.of(NoiseWire.PROTOCOL, TlsWire.PROTOCOL);

    /// @return after how many milliseconds it answered
    /// @throws IOException if none does, with what that may mean
    long millis(Multiaddr address) throws IOException {
        if (!address.isTcp()) {
            throw new IllegalArgumentException(
                    "%s cannot be tested: expected an address such as /ip4/10.0.0.7/tcp/4001.".formatted(address));
        }
        long began = System.nanoTime();
        try (RawWire wire = Tcp.dial(address, limit)) {
            greet(wire, address);
            return (System.nanoTime() - began) / 1_000_000;
        } catch (ConnectException e) {
            throw new IOException(
                    ("%s refuses connections: the host is up, but no node listens on that port, or a firewall"
                                    + " rejects them.")
                            .formatted(address),
                    e);
        } catch (SocketTimeoutException e) {
            throw new IOException(
                    "%s does not answer within %d s: a firewall drops the packets, or the host is down."
                            .formatted(address, limit.toSeconds()),
                    e);
        }
    }

    private void greet(RawWire wire, Multiaddr address) throws IOException {
        Thread end = Thread.ofVirtual().name("address-check").start(() -> close(wire));
        try {
            Multistream.select(wire, SECURITIES);
        } catch (IOException e) {
            throw new IOException(
                    "Something listens at %s, but it is not a node: %s".formatted(address, e.getMessage()), e);
        } finally {
            end.interrupt();
        }
    }

    /// When it has had its time, so that nobody reads for ever.
    private void close(RawWire wire) {
        try {
            Thread.sleep(limit);
            wire.close();
        } catch (InterruptedException e) {
            // It answered.
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            System.getLogger(AddressCheck.class.getName())
                    .log(System.Logger.Level.DEBUG, "a connection did not close", e);
        }
    }
}
