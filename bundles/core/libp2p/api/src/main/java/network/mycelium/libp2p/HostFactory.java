package network.mycelium.libp2p;

import java.io.IOException;
import java.nio.file.Path;
import org.osgi.annotation.versioning.ProviderType;

/// Creates hosts for peers that are not members. A thread-safe service.
///
/// The node's own [Host] admits only members, and its users rely on that. A separate host has its own key, ports,
/// limits, peer store and handlers. It uses no registered service, and offers only identify and ping at first.
///
/// @since 1.5
@ProviderType
public interface HostFactory {
    /// What all peers of a separate host may use together. Each value is at least 1.
    ///
    /// @param connections open connections; an eighth of them is reserved for outbound ones
    /// @param idleConnections above this number the least valuable connections are closed, see [Host#tag]
    /// @param addressConnections inbound sockets from one IP address or IPv6 /56 network, loopback included
    /// @param streams open streams
    /// @param peerStreams open streams with one peer
    /// @param memory bytes of received data that are buffered; one peer may use half
    record Limits(
            int connections, int idleConnections, int addressConnections, int streams, int peerStreams, long memory) {
        /// 64 connections, 32 of them idle and 8 of one address; 1,024 streams, 256 of one peer; 16 MiB.
        public static final Limits DEFAULT = new Limits(64, 32, 8, 1024, 256, 16L << 20);

        /// @throws IllegalArgumentException if a value is below 1
        public Limits {
            if (connections < 1
                    || idleConnections < 1
                    || addressConnections < 1
                    || streams < 1
                    || peerStreams < 1
                    || memory < 1) {
                throw new IllegalArgumentException("Invalid limits of a host: expected values of at least 1");
            }
        }
    }

    /// Creates a host that keeps its key and its ports in a directory. It neither listens nor dials yet, so the caller
    /// can add gates, admissions and handlers first.
    ///
    /// @param directory created if necessary; the node's passphrase, if it has one, protects the key
    /// @throws IOException if the key cannot be read or written, or if an open host uses the directory
    SeparateHost create(Path directory, Limits limits) throws IOException;

    /// Creates a host with a random key that is never stored.
    SeparateHost createTemporary(Limits limits);
}
