package network.mycelium.http;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.http`; when they change the server starts anew.
@ObjectClassDefinition(name = "HTTP API")
@interface HttpConfig {
    @AttributeDefinition(description = "Address to listen on; other than loopback only with tls")
    String host() default "127.0.0.1";

    @AttributeDefinition(
            description = "Port to listen on; 0: any free one, told by http status and in run/http-port",
            min = "0",
            max = "65535")
    int port() default 8680;

    @AttributeDefinition(description = "Whether to speak HTTPS")
    boolean tls() default false;

    @AttributeDefinition(
            description =
                    "PEM file with the certificate and those that lead to its root; empty: a self-signed one is made")
    String certificate() default "";

    @AttributeDefinition(description = "PEM file with the private key of the certificate, in PKCS #8, not encrypted")
    String key() default "";

    @AttributeDefinition(
            description = "Names of this node, besides localhost and addresses, that a request may call it by")
    String[] hosts() default {};

    @AttributeDefinition(description = "Whether /metrics is for everybody; otherwise it takes a read-only token")
    boolean metrics_open() default false;

    @AttributeDefinition(description = "Connections at once; others wait until one ends", min = "1")
    int max_connections() default 128;
}
