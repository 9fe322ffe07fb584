package network.mycelium.http;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.http`; a change restarts the server.
@ObjectClassDefinition(name = "HTTP API")
@interface HttpConfig {
    @AttributeDefinition(description = "Address to listen on; any address other than loopback requires tls")
    String host() default "127.0.0.1";

    @AttributeDefinition(
            description =
                    "Port to listen on; 0 selects a free port, shown by `http status` and written to run/http-port",
            min = "0",
            max = "65535")
    int port() default 8680;

    @AttributeDefinition(description = "Whether to serve HTTPS")
    boolean tls() default false;

    @AttributeDefinition(
            description =
                    "PEM file with the certificate chain, reloaded when it changes; empty generates a self-signed certificate in state/http")
    String certificate() default "";

    @AttributeDefinition(description = "PEM file with the private key of the certificate, in PKCS #8, not encrypted")
    String key() default "";

    @AttributeDefinition(description = "Allowed host names, besides localhost and IP addresses")
    String[] hosts() default {};

    @AttributeDefinition(description = "Whether /metrics is served without a token")
    boolean metrics_open() default false;

    @AttributeDefinition(description = "Maximum number of connections; further clients wait", min = "1")
    int max_connections() default 128;
}
