package network.mycelium.repository.peers;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of the network's repository: `config/network.mycelium.repository.peers.conf` in the node home.
@ObjectClassDefinition(name = "Repository of the network")
@interface PeersConfig {
    String PID = "network.mycelium.repository.peers";

    @AttributeDefinition(description = "Whether this node stores its share of the network's bundles")
    boolean copies() default true;

    @AttributeDefinition(description = "Maximum bytes of the network's bundles that this node stores", min = "0")
    long quota_bytes() default 1L << 30;

    @AttributeDefinition(
            description = "Seconds for which the membership must be stable before replicas move",
            min = "0")
    int settle_seconds() default 10;
}
