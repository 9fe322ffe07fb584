package network.mycelium.containers.provider.replicated.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtentCompressionTest {
    @ParameterizedTest
    @CsvSource({"0, 0", "4096, 100", "1048576, 0", "1048576, 100000", "1048576, 1048576"})
    void an_extent_arrives_whole_in_little_more_than_its_random_bytes(int length, int random) throws IOException {
        byte[] noise = new byte[random];
        new Random(1).nextBytes(noise);
        var sent = new Request.Extent(3, 77, Arrays.copyOf(noise, length));
        var wire = new ByteArrayOutputStream();

        MirrorCodec.writeCompressed(sent, wire);

        byte[] message = Delimited.read(new ByteArrayInputStream(wire.toByteArray()), MirrorCodec.MAX_REQUEST);
        assertThat(MirrorCodec.encode(MirrorCodec.request(message, "writer"))).isEqualTo(MirrorCodec.encode(sent));
        assertThat(wire.size()).isLessThan(random + 8192);
    }

    @Test
    void more_than_an_extent_and_damaged_data_are_refused() {
        byte[] large = ExtentCompression.deflate(new byte[CopyFile.EXTENT + 1]).orElseThrow();
        byte[] whole = ExtentCompression.deflate(new byte[CopyFile.EXTENT]).orElseThrow();

        for (byte[] data : List.of(large, Arrays.copyOf(whole, whole.length - 1), new byte[] {1, 2, 3})) {
            assertThatThrownBy(() -> ExtentCompression.inflate(data)).hasMessageStartingWith("invalid request");
        }
    }

    @Test
    void only_a_copy_that_says_so_takes_compressed_extents() throws IOException {
        var stamps = new Reply.Stamps(new long[] {1, 2});

        assertThat(MirrorCodec.inflates(MirrorCodec.encode(stamps))).isFalse();
        assertThat(MirrorCodec.inflates(MirrorCodec.encodeInflating(stamps))).isTrue();
        assertThat(MirrorCodec.reply(MirrorCodec.encodeInflating(stamps)))
                .usingRecursiveComparison()
                .isEqualTo(stamps);
    }
}
