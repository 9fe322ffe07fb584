package network.mycelium.containers.provider.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.identity.SealedStatements;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Encrypted data stays readable only if its key is derived in the same way for ever.
class VolumeKeysTest {
    private final Sealed sealed = new Sealed();

    private void deploy(String fields) throws Exception {
        VolumeKeys.prepare(Document.parse("""
                {%s, "image": "a", "volumes": [{"source": "data", "target": "/data", "encrypted": true}]}\
                """.formatted(fields)).deployment(), sealed);
    }

    private byte[] key(String volume) throws IOException {
        return VolumeKeys.key(VolumeName.parse(volume).orElseThrow(), true, sealed)
                .orElseThrow();
    }

    /// Test case 2 of RFC 4231.
    @Test
    void a_key_is_the_hmac_sha512_of_the_source_under_the_secret() throws IOException {
        sealed.publish(SealedStatements.SECRET, "volumes_db", "Jefe".getBytes(UTF_8), null);

        assertThat(HexFormat.of().formatHex(VolumeKeys.key("db", "what do ya want for nothing?", sealed)))
                .startsWith("164b7a7bfcf819e2e395fbe73b56e0a387bd64222e831fd610270cd7ea250554");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            db_data-20261224-034935 | true
            db_data.imported        | true
            db.0_data               | true
            db_log                  | false
            db.shop_data            | false
            db.shop.0_data          | false
            """)
    void retained_copies_and_stateful_replicas_have_the_key_of_their_volume(String volume, boolean isSame)
            throws Exception {
        deploy("\"name\": \"db\"");
        deploy("\"name\": \"db\", \"namespace\": \"shop\"");

        assertThat(Arrays.equals(key(volume), key("db_data"))).isEqualTo(isSame);
    }

    @Test
    void a_new_placement_changes_who_reads_the_key_but_not_the_key() throws Exception {
        deploy("\"name\": \"db\"");
        byte[] before = key("db_data");

        deploy("\"name\": \"db\", \"placement\": {\"labels\": {\"disk\": \"ssd\"}}");

        assertThat(key("db_data")).isEqualTo(before);
        assertThat(sealed.readers(SealedStatements.SECRET, "volumes_db").labels())
                .containsOnlyKeys("disk");
    }
}
