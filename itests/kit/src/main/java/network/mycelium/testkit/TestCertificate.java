package network.mycelium.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A self-signed TLS certificate and its key in PEM files, made by `openssl`.
public record TestCertificate(Path certificate, Path key) {
    /// Skips the test if `openssl` is not installed. A second call for the same name replaces the files.
    ///
    /// @param name the DNS name in the certificate
    public static TestCertificate create(Path directory, String name) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "openssl is missing");
        var files = new TestCertificate(directory.resolve(name + ".pem"), directory.resolve(name + ".key"));
        List<String> command = new ArrayList<>(
                List.of("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2".split(" ")));
        command.addAll(List.of("-subj", "/CN=" + name, "-addext", "subjectAltName=DNS:" + name));
        command.addAll(List.of("-out", files.certificate.toString(), "-keyout", files.key.toString()));
        Process openssl = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (openssl.waitFor() != 0) {
            throw new IOException("openssl failed: " + output);
        }
        return files;
    }
}
