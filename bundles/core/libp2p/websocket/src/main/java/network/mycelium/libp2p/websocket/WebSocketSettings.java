package network.mycelium.libp2p.websocket;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of the component, with one text for each value of a list.
///
/// @param certificate empty if it is not set, as are `key` and `authorities`
record WebSocketSettings(
        List<String> listen,
        List<String> proxies,
        Optional<Path> certificate,
        Optional<Path> key,
        Optional<Path> authorities) {
    /// A change closes the WebSocket connections, and peers dial again.
    @ObjectClassDefinition(name = "websocket")
    @interface Config {
        @AttributeDefinition(
                description = "Addresses to listen on, such as /ip4/0.0.0.0/tcp/4002/ws or /ip4/0.0.0.0/tcp/443/tls/ws"
                        + " (format: multiaddr)")
        String[] listen() default {};

        @AttributeDefinition(description = "IP addresses of reverse proxies whose X-Forwarded-For header is trusted")
        String[] proxies() default {"127.0.0.1", "::1"};

        @AttributeDefinition(description = "PEM file with the certificate chain for /tls/ws; reloaded when it changes")
        String certificate_file() default "";

        @AttributeDefinition(description = "PEM file with the certificate's private key in PKCS #8")
        String key_file() default "";

        @AttributeDefinition(description = "PEM file with certificate authorities that dials trust beside the JDK's")
        String ca_file() default "";
    }

    /// @param home the base of relative paths
    static WebSocketSettings of(Config config, Path home) {
        return new WebSocketSettings(
                values(config.listen()),
                values(config.proxies()),
                path(config.certificate_file(), home),
                path(config.key_file(), home),
                path(config.ca_file(), home));
    }

    private static Optional<Path> path(String setting, Path home) {
        return Optional.of(setting.strip()).filter(text -> !text.isEmpty()).map(home::resolve);
    }

    /// The shell sets a list as one text with commas.
    private static List<String> values(String[] setting) {
        return Arrays.stream(setting)
                .flatMap(text -> Arrays.stream(text.split(",")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }
}
