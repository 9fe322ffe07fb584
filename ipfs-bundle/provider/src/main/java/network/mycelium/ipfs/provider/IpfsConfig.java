package network.mycelium.ipfs.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of content on this node: `config/network.mycelium.ipfs.conf` in the node home.
@ObjectClassDefinition(name = "IPFS")
@interface IpfsConfig {
    String PID = "network.mycelium.ipfs";

    @AttributeDefinition(
            description = "Disk space for blocks, such as 10GB. Default: 10 GB, or half of the free space if that is"
                    + " less (format: size)")
    String quota() default "";

    @AttributeDefinition(
            description = "Timeout in seconds for fetching a block from peers; 0 uses patience.seconds",
            min = "0",
            max = "3600")
    int fetch_timeout_seconds() default 0;

    @AttributeDefinition(description = "Older name of fetch.timeout.seconds", min = "1", max = "3600")
    int patience_seconds() default 30;

    @AttributeDefinition(
            description = "Address of the HTTP gateway, such as 127.0.0.1:8080, or off. Every client that reaches it"
                    + " can read all content that this node can fetch (format: off | host:port)")
    String gateway() default "off";

    @AttributeDefinition(
            description = "Domains under which the gateway gives each site its own origin, such as localhost for"
                    + " CID.ipfs.localhost")
    String[] gateway_domains() default {};

    @AttributeDefinition(
            description = "Domains that the gateway resolves by DNSLink, in a path or as the host: example.org,"
                    + " *.example.org, or * to let its clients cause any DNS lookup")
    String[] gateway_dnslink() default {};

    @AttributeDefinition(description = "DNS resolvers for DNSLink. Default: those of the host (format: host:port)")
    String[] dnslink_resolvers() default {};

    @AttributeDefinition(
            description = "Address of the Kubo RPC API, such as 127.0.0.1:5001, or off. Its clients can add, read and"
                    + " unpin all content, so keep it on loopback or set api.token.file (format: off | host:port)")
    String api() default "off";

    @AttributeDefinition(description = "Absolute path of a file with the token that clients of the RPC API must send")
    String api_token_file() default "";

    @AttributeDefinition(
            description = "Origins of the web pages that may call the RPC API, such as https://app.example.org;"
                    + " * requires a token")
    String[] api_origins() default {};

    @AttributeDefinition(
            description = "CIDs that the gateway refuses to serve, also as a part of other content (format: cid)")
    String[] refused() default {};
}
