package network.mycelium.ipfs.provider.bundles;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of the network's bundles as content: `config/network.mycelium.ipfs.bundles.conf` in the node home.
@ObjectClassDefinition(name = "Bundles by IPFS")
@interface BundlesConfig {
    String PID = "network.mycelium.ipfs.bundles";

    @AttributeDefinition(
            description = "Whether this node also stores its bundles in IPFS, so that peers find them by CID. This"
                    + " doubles their disk usage")
    boolean keep() default false;

    @AttributeDefinition(
            description = "Whether a missing bundle is fetched from IPFS first and then directly from members; false"
                    + " reverses the order")
    boolean first() default false;
}
