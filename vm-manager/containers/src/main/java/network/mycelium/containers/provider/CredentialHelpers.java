package network.mycelium.containers.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.registry.Login;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.deadline.ProcessTimeout;

/// Asks Docker's credential helpers for logins that expire, such as those of Amazon ECR. Thread-safe.
///
/// @param entries each as `REGISTRY=NAME`
/// @param prefix of the programs' names
record CredentialHelpers(List<String> entries, String prefix) {
    private static final Logger LOG = System.getLogger(CredentialHelpers.class.getName());
    private static final Pattern ENTRY = Pattern.compile("([^=]+)=([\\w.-]+)");
    private static final Duration STALLED = Duration.ofMinutes(1);
    private static final int MAX_OUTPUT = 64 << 10;

    /// Empty if the registry has no helper, or the helper has no login.
    Optional<Login> of(String host) {
        String registry = Reference.registry(host);
        for (String entry : entries) {
            Matcher parts = ENTRY.matcher(entry);
            if (!parts.matches()) {
                LOG.log(Level.WARNING, "Invalid entry {0} in registry.helpers: expected REGISTRY=NAME", entry);
            } else if (Reference.registry(parts.group(1)).equals(registry)) {
                try {
                    return Optional.of(ask(prefix + parts.group(2), registry));
                } catch (IOException e) {
                    LOG.log(Level.WARNING, "The credential helper of {0} failed: {1}", registry, e.getMessage());
                }
            }
        }
        return Optional.empty();
    }

    private static Login ask(String program, String registry) throws IOException {
        Process process = new ProcessBuilder(program, "get")
                .redirectError(Redirect.DISCARD)
                .start();
        BooleanSupplier stalled = new ProcessTimeout(STALLED).enforce(process);
        try {
            try (OutputStream in = process.getOutputStream()) {
                // Docker stores its own registry under this name.
                in.write((registry.equals("docker.io") ? "https://index.docker.io/v1/" : registry).getBytes(UTF_8));
            }
            String output = new String(process.getInputStream().readNBytes(MAX_OUTPUT), UTF_8);
            if (process.waitFor() != 0) {
                throw new IOException(stalled.getAsBoolean() ? program + " made no progress" : output.strip());
            }
            return parse(output);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("it was interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    /// No error quotes the output, which may have the secret.
    private static Login parse(String output) throws IOException {
        try {
            if (JsonText.parse(output) instanceof Map<?, ?> fields
                    && fields.get("Username") instanceof String user
                    && fields.get("Secret") instanceof String secret) {
                if (user.equals("<token>")) {
                    throw new IOException("it returns an identity token; a user and a password are required");
                }
                return new Login(user, secret);
            }
        } catch (IllegalArgumentException _) {
            throw new IOException("its output is not JSON");
        }
        throw new IOException("its output lacks Username or Secret");
    }
}
