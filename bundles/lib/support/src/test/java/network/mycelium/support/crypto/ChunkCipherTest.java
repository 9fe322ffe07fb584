package network.mycelium.support.crypto;

import static javax.crypto.Cipher.DECRYPT_MODE;
import static javax.crypto.Cipher.ENCRYPT_MODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkCipherTest {
    private static final byte[] KEY = new byte[32];
    private static final byte[] CONTENT = {1, 2, 3};

    private static ChunkCipher cipher(boolean aes, int mode) {
        return aes ? ChunkCipher.aesGcm(mode, KEY, new byte[] {7}) : ChunkCipher.chaCha20(mode, KEY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_chunk_is_accepted_only_at_its_position_and_the_end_cannot_be_cut_off(boolean aes)
            throws GeneralSecurityException {
        ChunkCipher writer = cipher(aes, ENCRYPT_MODE);
        byte[] first = writer.next(CONTENT, 3, false);
        byte[] last = writer.next(CONTENT, 2, true);

        ChunkCipher reader = cipher(aes, DECRYPT_MODE);
        assertThat(reader.next(first, 3 + ChunkCipher.TAG, false)).isEqualTo(CONTENT);
        assertThat(reader.next(last, last.length, true)).containsExactly(1, 2);

        assertThatThrownBy(() -> cipher(aes, DECRYPT_MODE).next(last, last.length, true))
                .isInstanceOf(AEADBadTagException.class);
        assertThatThrownBy(() -> cipher(aes, DECRYPT_MODE).next(first, first.length, true))
                .isInstanceOf(AEADBadTagException.class);
    }

    @Test
    void the_nonce_is_the_last_flag_and_then_the_number() throws GeneralSecurityException {
        ChunkCipher writer = cipher(false, ENCRYPT_MODE);
        writer.next(CONTENT, 3, false);
        writer.next(CONTENT, 3, false);

        var plain = Cipher.getInstance("ChaCha20-Poly1305");
        byte[] nonce = HexFormat.of().parseHex("000000010000000000000002");
        plain.init(DECRYPT_MODE, new SecretKeySpec(KEY, "ChaCha20"), new IvParameterSpec(nonce));
        assertThat(plain.doFinal(writer.next(CONTENT, 3, true))).isEqualTo(CONTENT);
    }
}
