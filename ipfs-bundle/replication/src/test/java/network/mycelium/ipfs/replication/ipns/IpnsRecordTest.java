package network.mycelium.ipfs.replication.ipns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import network.mycelium.ipfs.replication.ipns.IpnsRecord.Terms;
import org.junit.jupiter.api.Test;

class IpnsRecordTest {
    private static final IpnsKey KEY = IpnsKey.ed25519(new byte[32]);
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static Terms terms(long sequence, boolean hasV1) {
        return new Terms("/ipfs/bafkqaaa", sequence, Duration.ofHours(1), Duration.ofSeconds(5), hasV1);
    }

    @Test
    void a_record_verifies_only_for_its_name() {
        IpnsRecord record =
                IpnsRecord.parse(IpnsRecord.sign(KEY, terms(7, false), NOW).toBytes());
        assertThat(record.verify(KEY.name()).terms()).isEqualTo(terms(7, false));
        assertThat(record.expires()).isEqualTo(NOW.plusSeconds(3_600));
        IpnsName other = IpnsKey.ed25519("o".repeat(32).getBytes(UTF_8)).name();
        assertThatThrownBy(() -> record.verify(other)).hasMessageContaining("not signed by the key of " + other);
    }

    @Test
    void a_record_that_kubo_signed_verifies() {
        byte[] bytes = Base64.getMimeDecoder().decode("""
                Cg4vaXBmcy9iYWZrcWFhYRJAA+Ip76ZpMRWmI3MQMbOacmsU6y9llGv3t9HqB/NlA9zAl/oxCW09hl2f8awepb7AUVDkeeI3M6Yv
                OTDAWkuNChgAIh4yMDI2LTEyLTI5VDExOjI1OjM3LjQxNDExMjUxOFooBTCA8JLL3QhCQMnEetfW91oJRbEj5l2Y9wlVzbDzTpyP
                NHcWJwNCFc2nNBW7C3BvP52YmcDyMnUIKw9jNrvlB8N9O05WSGQ0JglKZKVjVFRMGwAAAEXZZLgAZVZhbHVlTi9pcGZzL2JhZmtx
                YWFhaFNlcXVlbmNlBWhWYWxpZGl0eVgeMjAyNi0xMi0yOVQxMToyNTozNy40MTQxMTI1MThabFZhbGlkaXR5VHlwZQA=
                """);
        IpnsName name = IpnsName.parse("k51qzi5uqu5dgrdn0zcozicwz69bhilaqt88y4s9ytqjt2m83ftn6e8pywwkq1");
        assertThat(IpnsRecord.parse(bytes).verify(name).terms())
                .isEqualTo(new Terms("/ipfs/bafkqaaa", 5, Duration.ofDays(2), Duration.ofMinutes(5), true));
    }

    @Test
    void no_changed_byte_changes_what_a_valid_record_says() {
        byte[] bytes = IpnsRecord.sign(KEY, terms(7, true), NOW).toBytes();
        int refused = 0;
        for (int i = 0; i < bytes.length; i++) {
            byte[] changed = bytes.clone();
            changed[i] ^= 1;
            try {
                assertThat(IpnsRecord.parse(changed).verify(KEY.name()).terms()).isEqualTo(terms(7, true));
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }
        // Only the signature of version 1 is not checked.
        assertThat(refused).isGreaterThan(bytes.length - 70);
    }

    @Test
    void the_unsigned_sequence_number_decides_before_the_expiry() {
        assertThat(List.of(
                        IpnsRecord.sign(KEY, terms(1, true), NOW),
                        IpnsRecord.sign(KEY, terms(1, true), NOW.plusSeconds(9)),
                        IpnsRecord.sign(KEY, terms(2, true), NOW),
                        IpnsRecord.sign(KEY, terms(-1, true), NOW)))
                .isSorted();
    }

    @Test
    void a_key_is_read_from_both_formats_and_a_name_from_all() {
        assertThat(IpnsKey.parse(KEY.pem()).name()).isEqualTo(KEY.name());
        assertThat(IpnsKey.parse(KEY.message()).name()).isEqualTo(KEY.name());
        assertThat(KEY.name().toString()).startsWith("k51");
        for (String text : List.of("/ipns/" + KEY.name(), KEY.name().id().toString())) {
            assertThat(IpnsName.parse(text)).isEqualTo(KEY.name());
        }
        byte[] corrupt = KEY.message();
        corrupt[corrupt.length - 1] ^= 1;
        assertThatThrownBy(() -> IpnsKey.parse(corrupt)).hasMessageContaining("corrupt");
    }
}
