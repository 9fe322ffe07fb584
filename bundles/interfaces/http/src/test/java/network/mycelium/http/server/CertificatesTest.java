package network.mycelium.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The certificate of the server: made once, read from PEM, and read anew when it changes.
class CertificatesTest {
    @TempDir
    Path home;

    @Test
    void one_is_made_at_the_first_use_and_kept() throws Exception {
        String fingerprint;
        try (var first = Certificates.selfSigned(home, Clock.systemUTC())) {
            fingerprint = first.fingerprint();
        }
        try (var second = Certificates.selfSigned(home, Clock.systemUTC())) {
            assertThat(second.fingerprint()).isEqualTo(fingerprint);
        }
        assertThat(Files.getPosixFilePermissions(home.resolve("key.pem"))).hasSize(2);
    }

    @Test
    void a_key_of_another_certificate_is_refused() throws Exception {
        Certificates.selfSigned(home.resolve("a"), Clock.systemUTC()).close();
        Certificates.selfSigned(home.resolve("b"), Clock.systemUTC()).close();
        assertThatThrownBy(() -> new Certificates(home.resolve("a/certificate.pem"), home.resolve("b/key.pem")))
                .hasMessageContaining("is not the key of");
        assertThatThrownBy(() -> new Certificates(home.resolve("a/certificate.pem"), home.resolve("a/certificate.pem")))
                .hasMessageContaining("no private key");
    }

    @Test
    void files_that_change_are_in_use_soon_and_bad_ones_are_told() throws Exception {
        try (var used = Certificates.selfSigned(home.resolve("a"), Clock.systemUTC());
                var other = Certificates.selfSigned(home.resolve("b"), Clock.systemUTC())) {
            used.factory().start();
            Files.writeString(home.resolve("a/certificate.pem"), "nonsense");
            await().until(() -> used.problem().isPresent());
            for (String file : new String[] {"key.pem", "certificate.pem"}) {
                Files.copy(
                        home.resolve("b").resolve(file),
                        home.resolve("a").resolve(file),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            await().until(() -> used.fingerprint().equals(other.fingerprint())
                    && used.problem().isEmpty());
            used.factory().stop();
        }
    }

    @Test
    void the_end_of_a_certificate_is_reported_two_weeks_ahead() throws Exception {
        Instant made = Instant.parse("2026-01-01T00:00:00Z");
        try (var used = Certificates.selfSigned(home, Clock.fixed(made, ZoneOffset.UTC))) {
            assertThat(used.expiry(made.plus(Duration.ofDays(3635)))).isEmpty();
            assertThat(used.expiry(made.plus(Duration.ofDays(3637)))
                            .orElseThrow()
                            .problem())
                    .isEqualTo("the TLS certificate expires at 2035-12-30T00:00:00Z");
            assertThat(used.expiry(made.plus(Duration.ofDays(3651)))
                            .orElseThrow()
                            .problem())
                    .contains("expired");
        }
    }
}
