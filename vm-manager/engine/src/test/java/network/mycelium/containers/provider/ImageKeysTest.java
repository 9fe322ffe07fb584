package network.mycelium.containers.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import network.mycelium.containers.images.trust.Signer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An image is signed by a publisher's key as `repo keygen` writes it.
class ImageKeysTest {
    private static final byte[] MESSAGE = {1, 2, 3};

    private final KeyPair pair = pair();

    private static KeyPair pair() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String name(KeyPair pair) {
        byte[] encoded = pair.getPublic().getEncoded();
        return "ed25519:"
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    }

    private Path file(Path folder) throws IOException {
        return Files.writeString(
                folder.resolve("key.pem"),
                "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                        .formatted(Base64.getMimeEncoder()
                                .encodeToString(pair.getPrivate().getEncoded())));
    }

    @Test
    void what_a_key_signed_is_known_by_its_public_half(@TempDir Path folder) throws IOException {
        Signer signer = ImageKeys.read(file(folder), name(pair));
        byte[] signature = signer.sign(MESSAGE);
        assertThat(ImageKeys.isSigned(signer.key(), MESSAGE, signature)).isTrue();
        assertThat(ImageKeys.isSigned(signer.key(), new byte[] {1, 2}, signature))
                .isFalse();
        assertThat(ImageKeys.isSigned(name(pair()), MESSAGE, signature)).isFalse();
        assertThat(ImageKeys.isSigned("nonsense", MESSAGE, signature)).isFalse();
    }

    @Test
    void a_wrong_key_is_refused_before_anything_is_signed(@TempDir Path folder) throws IOException {
        Path file = file(folder);
        assertThatThrownBy(() -> ImageKeys.read(file, name(pair())))
                .hasMessageContaining("is not the private key of ed25519:");
        Files.writeString(file, "no key");
        assertThatThrownBy(() -> ImageKeys.read(file, name(pair)))
                .hasMessageContaining("expected an Ed25519 private key");
    }
}
