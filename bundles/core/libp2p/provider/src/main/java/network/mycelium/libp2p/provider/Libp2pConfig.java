package network.mycelium.libp2p.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.libp2p`. Addresses and the upload limit change at run time, and connections stay;
/// the others apply from the node's next start on.
@ObjectClassDefinition(name = "libp2p")
@interface Libp2pConfig {
    @AttributeDefinition(description = "Addresses to listen on; port 0 takes any free one" + " (format: multiaddr)")
    String[] listen() default {"/ip4/0.0.0.0/tcp/0", "/ip6/::/tcp/0"};

    @AttributeDefinition(
            description = "Additional addresses to announce to peers, such as that of a NAT router (format: multiaddr)")
    String[] announce() default {};

    @AttributeDefinition(
            description = "Peers to connect to at startup, as addresses that end in /p2p/ID (format: multiaddr)")
    String[] connect() default {};

    @AttributeDefinition(
            description = "High watermark: number of connections at which the least valuable ones are closed",
            min = "0")
    int high_water() default 192;

    @AttributeDefinition(description = "Low watermark: number of connections that remain after trimming", min = "0")
    int low_water() default 96;

    @AttributeDefinition(description = "Maximum number of connections", min = "1")
    int max_connections() default 256;

    @AttributeDefinition(
            description = "Maximum number of inbound connections; the rest is reserved for outbound ones",
            min = "0")
    int max_inbound_connections() default 224;

    @AttributeDefinition(
            description = "Maximum number of inbound sockets from one address or IPv6 /56 network, with or without a"
                    + " handshake",
            min = "0")
    int max_address_connections() default 32;

    @AttributeDefinition(description = "Maximum number of inbound sockets from an address of this host", min = "0")
    int max_loopback_connections() default Integer.MAX_VALUE;

    @AttributeDefinition(description = "Maximum number of connections with one peer", min = "1")
    int max_peer_connections() default 8;

    @AttributeDefinition(description = "Maximum number of open streams", min = "1")
    int max_streams() default 8192;

    @AttributeDefinition(description = "Maximum number of open streams with one peer", min = "1")
    int max_peer_streams() default 1024;

    @AttributeDefinition(description = "Maximum number of open streams of one protocol, in each direction", min = "1")
    int max_protocol_streams() default 4096;

    @AttributeDefinition(description = "Maximum MiB of received data that is buffered", min = "1")
    int max_memory() default 32;

    @AttributeDefinition(description = "Maximum MiB of received data that is buffered for one peer", min = "1")
    int max_peer_memory() default 16;

    @AttributeDefinition(
            description = "Maximum kbit/s of bulk transfers to all peers together, such as blocks, images and bundles;"
                    + " 0 for no limit",
            min = "0")
    int max_upload_kbit() default 0;

    @AttributeDefinition(description = "Seconds between keepalive pings on a connection", min = "1")
    int heartbeat_seconds() default 15;

    @AttributeDefinition(
            description = "Grace period in seconds for open streams when their protocol is unregistered",
            min = "0")
    int drain_seconds() default 5;

    @AttributeDefinition(description = "Whether peers may measure throughput with this node, by /perf/1.0.0")
    boolean perf() default false;
}
