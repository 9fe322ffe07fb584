package network.mycelium.ipfs.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of content on this node: `config/network.mycelium.ipfs.conf` in the node home.
@ObjectClassDefinition(name = "IPFS")
@interface IpfsConfig {
    String PID = "network.mycelium.ipfs";

    @AttributeDefinition(
            description = "What the blocks may take on the disk, such as 10GB; without it 10 GB, or half of what is"
                    + " free if that is less" + " (format: size)")
    String quota() default "";

    @AttributeDefinition(
            description = "Seconds for which a block is waited for when others are asked for it",
            min = "1",
            max = "3600")
    int patience_seconds() default 30;

    @AttributeDefinition(
            description = "Where browsers and tools read content by HTTP, such as 127.0.0.1:8080; off for nowhere."
                    + " Whoever reaches it may read all that this node can get" + " (format: off | host:port)")
    String gateway() default "off";

    @AttributeDefinition(
            description = "Where `ipfs --api` and libraries for Kubo reach this node, such as 127.0.0.1:5001; off for"
                    + " nowhere. Whoever reaches it may add, read and unpin all, so keep it on this machine"
                    + " (format: off | host:port)")
    String api() default "off";

    @AttributeDefinition(
            description = "CIDs that the gateway gives to nobody, also as a part of something else" + " (format: cid)")
    String[] refused() default {};
}
