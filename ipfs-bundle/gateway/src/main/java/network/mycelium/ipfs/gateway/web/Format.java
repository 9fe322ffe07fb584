package network.mycelium.ipfs.gateway.web;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;

/// What a client can ask for instead of the content itself.
enum Format {
    RAW("raw", "application/vnd.ipld.raw"),
    CAR("car", "application/vnd.ipld.car"),
    TAR("tar", "application/x-tar"),
    DAG_JSON("dag-json", "application/vnd.ipld.dag-json"),
    DAG_CBOR("dag-cbor", "application/vnd.ipld.dag-cbor"),
    JSON("json", "application/json"),
    CBOR("cbor", "application/cbor"),
    IPNS_RECORD("ipns-record", "application/vnd.ipfs.ipns-record");

    private static final int MAX_ACCEPT = 64;

    /// @param parameters of the media type
    /// @param byHeader whether `Accept` alone says so
    /// @param isOptional whether the client also takes the content in its own type
    record Wanted(Format format, Map<String, String> parameters, boolean byHeader, boolean isOptional) {}

    /// An entry of `Accept`.
    private record MediaRange(String type, Map<String, String> parameters) {
        private double weight() {
            String weight = parameters.getOrDefault("q", "1");
            return weight.matches("[01](\\.[0-9]*)?") ? Double.parseDouble(weight) : 1;
        }

        private Optional<Format> format() {
            return Arrays.stream(values()).filter(one -> one.type.equals(type)).findFirst();
        }
    }

    private final String label;
    private final String type;

    Format(String label, String type) {
        this.label = label;
        this.type = type;
    }

    /// As the parameter `format` has it.
    String label() {
        return label;
    }

    String type() {
        return type;
    }

    /// Whether a block with this CID is in this format as it is.
    boolean fits(Cid cid) {
        long codec = cid.codec();
        return switch (this) {
            case RAW -> true;
            case DAG_JSON -> codec == Multicodec.DAG_JSON.code();
            case DAG_CBOR -> codec == Multicodec.DAG_CBOR.code();
            case JSON -> codec == Multicodec.JSON.code() || DAG_JSON.fits(cid);
            case CBOR -> codec == Links.CBOR || DAG_CBOR.fits(cid);
            case CAR, TAR, IPNS_RECORD -> false;
        };
    }

    static boolean acceptsHtml(HttpRequest request) {
        return ranges(request).stream().anyMatch(range -> range.type().equals("text/html"));
    }

    /// The parameter `format` takes precedence over `Accept`, in which the format with the highest weight counts.
    ///
    /// @return empty for the content itself
    /// @throws HttpException 400 if there is no such format
    static Optional<Wanted> of(HttpRequest request) throws HttpException {
        Optional<Wanted> accepted = accepted(ranges(request));
        Optional<String> label = request.query().text("format");
        if (label.isEmpty()) {
            return accepted;
        }
        Format format = Arrays.stream(values())
                .filter(one -> one.label.equals(label.get()))
                .findFirst()
                .orElseThrow(() -> new HttpException(400, "There is no format " + label.get()));
        Map<String, String> parameters = accepted.filter(wanted -> wanted.format == format)
                .map(Wanted::parameters)
                .orElse(Map.of());
        return Optional.of(new Wanted(format, parameters, false, false));
    }

    private static Optional<Wanted> accepted(List<MediaRange> ranges) {
        // HTTP libraries list JSON before */* by default, whatever they fetch.
        boolean takesOthers = ranges.stream().anyMatch(range -> range.format().isEmpty());
        return ranges.stream()
                .flatMap(range -> range
                        .format()
                        .map(one ->
                                new Wanted(one, range.parameters(), true, takesOthers && (one == JSON || one == CBOR)))
                        .stream())
                .findFirst();
    }

    /// The acceptable types, the most wanted first.
    private static List<MediaRange> ranges(HttpRequest request) {
        return request.header("Accept").stream()
                .flatMap(header -> Arrays.stream(header.split(",", MAX_ACCEPT)))
                .map(Format::range)
                .filter(range -> range.weight() > 0)
                .sorted(Comparator.comparingDouble(MediaRange::weight).reversed())
                .toList();
    }

    private static MediaRange range(String mediaType) {
        String[] parts = mediaType.toLowerCase(Locale.ROOT).split(";", MAX_ACCEPT);
        Map<String, String> parameters = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", 2);
            if (pair.length == 2) {
                parameters.putIfAbsent(pair[0].strip(), pair[1].strip().replace("\"", ""));
            }
        }
        return new MediaRange(parts[0].strip(), parameters);
    }
}
