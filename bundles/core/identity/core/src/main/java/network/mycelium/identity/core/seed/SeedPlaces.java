package network.mycelium.identity.core.seed;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Where a network keeps its seed spores: `SeedPlaces` of `seed.proto`.
///
/// @param places the first one that all nodes share decides which partition continues after a split
public record SeedPlaces(List<URI> places) {
    /// Of the statement that says it.
    public static final String KIND = "seed-spore";

    public static final String KEY = "places";
    public static final int MAX_PLACES = 8;

    private static final int MAX_SIZE = 4 << 10;
    private static final Set<String> SCHEMES = Set.of("file", "http", "https");

    public SeedPlaces {
        places = List.copyOf(places);
        Fields.require(
                places.size() <= MAX_PLACES && new HashSet<>(places).size() == places.size(),
                "a network has at most %d seed spore locations, all different".formatted(MAX_PLACES));
        for (URI place : places) {
            boolean file = "file".equals(place.getScheme());
            Fields.require(
                    place.getScheme() != null
                            && SCHEMES.contains(place.getScheme())
                            && place.getPath() != null
                            && file == (place.getRawAuthority() == null)
                            && (file || place.getHost() != null),
                    "invalid seed spore location %s: expected the URI of a file, a directory or a web server"
                            .formatted(place));
            Fields.require(place.getRawUserInfo() == null, "%s contains a password".formatted(place.getHost()));
        }
    }

    /// @throws MalformedDocument if it is none
    public static SeedPlaces parse(byte[] bytes) {
        return Fields.canonical("list of locations", bytes, MAX_SIZE, SeedPlaces::read, SeedPlaces::write);
    }

    public byte[] toBytes() {
        byte[] bytes = write().toBytes();
        Fields.require(bytes.length <= MAX_SIZE, "the seed spore locations are limited to 4 KiB in total");
        return bytes;
    }

    private static SeedPlaces read(ProtoReader in) {
        List<URI> places = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            Fields.require(field == 1, "a list of locations has an unknown field");
            places.add(URI.create(in.text()));
        }
        return new SeedPlaces(places);
    }

    private ProtoWriter write() {
        var out = new ProtoWriter();
        places.forEach(place -> out.text(1, place.toString()));
        return out;
    }
}
