package network.mycelium.ipfs.gateway.web;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
    record Wanted(Format format, Map<String, String> parameters, boolean byHeader) {}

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

    /// The parameter `format` counts more than the header `Accept`, in which the first type counts that is one of
    /// these.
    ///
    /// @return empty for the content itself
    /// @throws HttpException 400 if there is no such format
    static Optional<Wanted> of(HttpRequest request) throws HttpException {
        Optional<Wanted> accepted = request.header("Accept").flatMap(Format::accepted);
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
        return Optional.of(new Wanted(format, parameters, false));
    }

    private static Optional<Wanted> accepted(String header) {
        return Arrays.stream(header.split(",", MAX_ACCEPT))
                .flatMap(one -> wanted(one).stream())
                .findFirst();
    }

    private static Optional<Wanted> wanted(String mediaType) {
        String[] parts = mediaType.toLowerCase(Locale.ROOT).split(";", MAX_ACCEPT);
        Map<String, String> parameters = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", 2);
            if (pair.length == 2) {
                parameters.putIfAbsent(pair[0].strip(), pair[1].strip().replace("\"", ""));
            }
        }
        return Arrays.stream(values())
                .filter(one -> one.type.equals(parts[0].strip()))
                .filter(one -> !parameters.getOrDefault("q", "1").matches("0(\\.0*)?"))
                .findFirst()
                .map(one -> new Wanted(one, parameters, true));
    }
}
