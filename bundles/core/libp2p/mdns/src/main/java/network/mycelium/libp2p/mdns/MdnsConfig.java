package network.mycelium.libp2p.mdns;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.libp2p.mdns`; they hold at once.
@ObjectClassDefinition(name = "mDNS")
@interface MdnsConfig {
    @AttributeDefinition(description = "Names of the network interfaces; empty selects all that support multicast")
    String[] interfaces() default {};

    @AttributeDefinition(description = "Seconds between mDNS queries", min = "1")
    int interval_seconds() default 10;

    @AttributeDefinition(
            description = "The UDP port; a port other than 5353 separates networks",
            min = "0",
            max = "65535")
    int port() default 5353;
}
