package network.mycelium.ipfs.swarm;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/// The settings of `ipfs-public`.
@ObjectClassDefinition(name = "Public IPFS")
@interface PublicConfig {
    String PID = "network.mycelium.ipfs.public";

    @AttributeDefinition(
            description = "IPFS nodes through which this node joins the DHT. Each address ends in /p2p/ID or is a"
                    + " /dnsaddr. Without one, the component neither listens nor dials (format: multiaddr)")
    String[] bootstrap() default {};

    @AttributeDefinition(description = "TCP addresses on which IPFS nodes reach this node (format: multiaddr)")
    String[] listen() default {"/ip4/0.0.0.0/tcp/4001", "/ip6/::/tcp/4001"};

    @AttributeDefinition(
            description = "Additional addresses to announce, such as a forwarded port of a router (format: multiaddr)")
    String[] announce() default {};

    @AttributeDefinition(
            description = "The DHT to join: wan dials only public addresses, and lan only private ones",
            options = {@Option(label = "wan", value = "wan"), @Option(label = "lan", value = "lan")})
    String dht() default "wan";

    @AttributeDefinition(
            description = "Whether this node responds to DHT requests and stores records for others. auto does so in a"
                    + " LAN, or after AutoNAT has confirmed that the node is reachable",
            options = {
                @Option(label = "auto", value = "auto"),
                @Option(label = "client", value = "client"),
                @Option(label = "server", value = "server")
            })
    String mode() default "auto";

    @AttributeDefinition(
            description =
                    "Lets the HTTP gateway look up, outside the network, the content and names that no member has")
    boolean gateway() default false;

    @AttributeDefinition(
            description = "Bytes of content that all IPFS nodes together may download per second; 0 for no limit"
                    + " (format: size)")
    String upload_rate() default "8M";

    @AttributeDefinition(description = "The most connections to IPFS nodes", min = "64", max = "1024")
    int connections() default 128;
}
