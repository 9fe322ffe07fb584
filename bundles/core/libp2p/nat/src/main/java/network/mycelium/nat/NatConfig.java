package network.mycelium.nat;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/// The settings of `network.mycelium.libp2p.nat`. A change applies at once.
@ObjectClassDefinition(name = "NAT traversal")
@interface NatConfig {
    String PID = "network.mycelium.libp2p.nat";
    String BANDWIDTH = "64M";

    @AttributeDefinition(
            description = "When this node is a relay: auto if it is a reachable member. With always, a node without a"
                    + " network relays for any peer",
            options = {
                @Option(label = "auto", value = "auto"),
                @Option(label = "always", value = "always"),
                @Option(label = "never", value = "never")
            })
    String relay() default "auto";

    @AttributeDefinition(description = "Maximum bytes per second that this node relays; 0 for no limit (format: size)")
    String relay_bandwidth() default BANDWIDTH;

    @AttributeDefinition(description = "Maximum number of peers for which this node is a relay", min = "1")
    int relay_reservations() default 128;

    @AttributeDefinition(
            description = "Maximum number of connections that this node relays; one peer may open a quarter of them",
            min = "1")
    int relay_circuits() default 1024;

    @AttributeDefinition(
            description = "Relays to use in place of the automatic choice, as addresses that end in /p2p/ID"
                    + " (format: multiaddr)")
    String[] relays() default {};
}
