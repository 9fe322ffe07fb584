package network.mycelium.ipfs.core.ipld;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.PublicFiles;
import org.junit.jupiter.api.Test;

/// The fixtures of ipld/codec-fixtures: values, each in several formats, in files that are named by their CIDs.
class CodecFixturesTest {
    private record Fixture(String value, String name, byte[] bytes) {
        String format() {
            return name.substring(name.indexOf('.') + 1);
        }

        Ipld decode() {
            return switch (format()) {
                case "dag-cbor" -> DagCbor.decode(bytes);
                case "dag-json" -> DagJson.decode(bytes);
                case "dag-pb" -> DagPb.decode(bytes).value();
                default -> throw new IllegalArgumentException(name);
            };
        }
    }

    private static List<Fixture> fixtures() throws Exception {
        List<Fixture> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(PublicFiles.path("ipld-codec-fixtures"), 2)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.contains(".dag-")) {
                    all.add(new Fixture(file.getParent().getFileName().toString(), name, Files.readAllBytes(file)));
                }
            }
        }
        return all;
    }

    @Test
    void each_value_is_the_same_in_all_formats_and_has_its_name() throws Exception {
        List<Fixture> all = fixtures();
        assertThat(all).hasSizeGreaterThan(250);
        Map<String, Ipld> values = new HashMap<>();
        for (Fixture fixture : all) {
            Cid cid = Cid.parse(fixture.name().substring(0, fixture.name().indexOf('.')));
            assertThat(new Block(cid, fixture.bytes()).isGenuine())
                    .as(fixture.name())
                    .isTrue();
            Ipld value = fixture.decode();
            Ipld before = values.putIfAbsent(fixture.value(), value);
            if (before != null) {
                assertThat(DagCbor.encode(value)).as(fixture.value()).isEqualTo(DagCbor.encode(before));
            }
            byte[] again = switch (fixture.format()) {
                case "dag-cbor" -> DagCbor.encode(value);
                case "dag-json" -> DagJson.encode(value);
                default -> DagPb.decode(fixture.bytes()).encode();
            };
            assertThat(again).as(fixture.value() + " as " + fixture.format()).isEqualTo(fixture.bytes());
        }
    }
}
