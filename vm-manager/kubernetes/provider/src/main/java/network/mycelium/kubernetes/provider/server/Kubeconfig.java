package network.mycelium.kubernetes.provider.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.node.command.Json;

/// A configuration file for kubectl and Helm.
///
/// @param name of the cluster and the context
/// @param certificate the server's chain, in PEM
/// @param serverName the name that the client expects in the certificate; empty for the host of the server's URL
public record Kubeconfig(
        String name,
        String server,
        String certificate,
        String serverName,
        String user,
        String token,
        String namespace) {
    private static final int DNS_NAME = 2;

    /// The first DNS name of a certificate that is not a wildcard; empty if it has none.
    public static String dnsName(String certificate) {
        try {
            var first = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificate.getBytes(UTF_8)));
            return Optional.ofNullable(first.getSubjectAlternativeNames()).orElse(List.of()).stream()
                    .filter(entry -> entry.getFirst().equals(DNS_NAME))
                    .map(entry -> entry.get(1).toString())
                    .filter(found -> !found.startsWith("*"))
                    .findFirst()
                    .orElse("");
        } catch (CertificateException e) {
            throw new IllegalStateException("The server's certificate cannot be read: " + e.getMessage(), e);
        }
    }

    private String authority() {
        return Base64.getEncoder().encodeToString(certificate.getBytes(UTF_8));
    }

    public JsonObject json() {
        JsonObject cluster = JsonObject.object(
                "server",
                server,
                "certificate-authority-data",
                authority(),
                "tls-server-name",
                serverName.isEmpty() ? null : serverName);
        JsonObject context = JsonObject.object("cluster", name, "user", user, "namespace", namespace);
        return JsonObject.object(
                "apiVersion",
                "v1",
                "kind",
                "Config",
                "clusters",
                List.of(JsonObject.object("name", name, "cluster", cluster)),
                "users",
                List.of(JsonObject.object("name", user, "user", JsonObject.object("token", token))),
                "contexts",
                List.of(JsonObject.object("name", name, "context", context)),
                "current-context",
                name);
    }

    /// The same as [#json]. Each value is a JSON string, which YAML reads alike.
    public String yaml() {
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - name: %1$s
                  cluster:
                    server: %2$s
                    tls-server-name: %3$s
                    certificate-authority-data: %4$s
                users:
                - name: %5$s
                  user:
                    token: %6$s
                contexts:
                - name: %1$s
                  context:
                    cluster: %1$s
                    user: %5$s
                    namespace: %7$s
                current-context: %1$s""".formatted(Stream.of(name, server, serverName, authority(), user, token, namespace)
                .map(Json::write)
                .toArray());
    }
}
