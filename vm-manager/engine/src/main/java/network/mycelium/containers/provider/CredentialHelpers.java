package network.mycelium.containers.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
    private static final Pattern ENTRY = Pattern.compile("([^=]+)=([\\w.-]+)");
    private static final Duration STALLED = Duration.ofMinutes(1);
    private static final int MAX_OUTPUT = 64 << 10;
    private static final int MAX_QUOTE = 200;

    /// Empty if the registry has no helper, or the helper has no login.
    Optional<Login> of(String host, Consumer<String> problems) {
        String registry = Reference.registry(host);
        for (String entry : entries) {
            Matcher parts = ENTRY.matcher(entry);
            if (!parts.matches()) {
                problems.accept("the entry %s in registry.helpers is invalid: expected REGISTRY=NAME".formatted(entry));
            } else if (Reference.registry(parts.group(1)).equals(registry)) {
                String program = prefix + parts.group(2);
                try {
                    return Optional.of(ask(program, registry));
                } catch (IOException e) {
                    problems.accept("the credential helper %s failed: %s".formatted(program, e.getMessage()));
                }
            }
        }
        return Optional.empty();
    }

    private static Login ask(String program, String registry) throws IOException {
        // Not a pipe: an agent that the helper starts would keep that open.
        Path errors = Files.createTempFile("credential-helper", ".err");
        try {
            return ask(
                    new ProcessBuilder(program, "get")
                            .redirectError(errors.toFile())
                            .start(),
                    registry,
                    errors);
        } finally {
            Files.deleteIfExists(errors);
        }
    }

    private static Login ask(Process process, String registry, Path errors) throws IOException {
        BooleanSupplier stalled = new ProcessTimeout(STALLED).enforce(process);
        try {
            try (OutputStream in = process.getOutputStream()) {
                // Docker stores its own registry under this name.
                in.write((registry.equals("docker.io") ? "https://index.docker.io/v1/" : registry).getBytes(UTF_8));
            } catch (IOException _) {
                // It has ended without reading. Its exit code and output tell why.
            }
            String output = text(process.getInputStream());
            if (process.waitFor() == 0) {
                return parse(output);
            }
            String end = stalled.getAsBoolean()
                    ? "it made no progress for %d s".formatted(STALLED.toSeconds())
                    : "it exited with code " + process.exitValue();
            // The protocol has errors on stdout, but the programs that a helper calls write to stderr.
            throw new IOException(
                    end + quote(output.contains("Secret") ? "" : output) + quote(text(Files.newInputStream(errors))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("it was interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String text(InputStream in) throws IOException {
        try (in) {
            return new String(in.readNBytes(MAX_OUTPUT), UTF_8);
        }
    }

    /// The last line, made fit for a terminal.
    private static String quote(String text) {
        String all = text.strip();
        String line = all.substring(all.lastIndexOf('\n') + 1).replaceAll("\\p{Cntrl}", " ");
        return line.isEmpty() ? "" : " (%s)".formatted(line.substring(0, Math.min(line.length(), MAX_QUOTE)));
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
