package network.mycelium.federation.provider.node;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.federation`. They apply on bridges.
@ObjectClassDefinition(name = "Federation")
@interface FederationConfig {
    String PID = "network.mycelium.federation";

    @AttributeDefinition(
            description = "Addresses on which a bridge accepts other networks; port 0 takes a free one and keeps it."
                    + " A change resets the bridge's streams (format: multiaddr)")
    String[] listen() default {"/ip4/0.0.0.0/tcp/0", "/ip6/::/tcp/0"};

    @AttributeDefinition(
            description = "Addresses that agreements list for this bridge, such as a router's forwarded port; empty"
                    + " for those that it listens on (format: multiaddr)")
    String[] announce() default {};

    @AttributeDefinition(description = "Whether this bridge only dials other networks, and opens no port")
    boolean dial_only() default false;
}
