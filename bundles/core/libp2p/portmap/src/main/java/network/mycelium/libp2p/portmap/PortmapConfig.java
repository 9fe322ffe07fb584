package network.mycelium.libp2p.portmap;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.libp2p.portmap`. A change removes the mapping and requests a new one.
@ObjectClassDefinition(name = "portmap")
@interface PortmapConfig {
    @AttributeDefinition(description = "Protocols to try, in this order: any of pcp, nat-pmp and upnp")
    String[] protocols() default {"pcp", "nat-pmp", "upnp"};

    @AttributeDefinition(
            description = "Seconds between renewals, which also restore the mapping after a router's reboot",
            min = "2",
            max = "300")
    int renew_seconds() default 60;
}
