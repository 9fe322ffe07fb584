package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.ipfs.gateway.rpc.Call;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.libp2p.multiformats.Multibase;
import network.mycelium.support.http.HttpException;

/// Reads the arguments and options that the endpoints of names, keys and files share.
final class RpcValues {
    private static final Pattern TIME = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?)(h|ms|m|s|us|µs|ns)");

    private RpcValues() {}

    /// Exactly these arguments.
    static List<String> arguments(Call call, String... names) throws IOException {
        List<String> given = call.arguments();
        if (given.size() != names.length) {
            throw new HttpException(400, "expected the arguments: " + String.join(", ", names));
        }
        return given;
    }

    /// The file in the body.
    static InputStream file(Call call) throws IOException {
        return call.files()
                .next()
                .orElseThrow(() -> new HttpException(400, "expected a file argument"))
                .body();
    }

    static byte[] file(Call call, int limit) throws IOException {
        byte[] bytes = file(call).readNBytes(limit + 1);
        if (bytes.length > limit) {
            throw new HttpException(400, "the file is limited to %d bytes".formatted(limit));
        }
        return bytes;
    }

    static OptionalLong natural(Call call, String option) throws HttpException {
        OptionalLong value = call.options().number(option);
        if (value.orElse(0) < 0) {
            throw new HttpException(400, "cannot have a negative " + option);
        }
        return value;
    }

    /// A duration in Go's notation, such as `1h30m`.
    static Duration duration(Call call, String option, Duration otherwise) throws HttpException {
        Optional<String> text = call.options().text(option);
        if (text.isEmpty() || text.get().equals("0")) {
            return text.isEmpty() ? otherwise : Duration.ZERO;
        }
        Matcher parts = TIME.matcher(text.get());
        double nanos = 0;
        int end = 0;
        while (parts.find() && parts.start() == end) {
            end = parts.end();
            nanos += Double.parseDouble(parts.group(1))
                    * switch (parts.group(2)) {
                        case "h" -> 3_600e9;
                        case "m" -> 60e9;
                        case "s" -> 1e9;
                        case "ms" -> 1e6;
                        case "ns" -> 1;
                        default -> 1e3;
                    };
        }
        if (end == 0 || end < text.get().length()) {
            throw new HttpException(
                    400, "invalid %s \"%s\": expected a time such as 1h30m".formatted(option, text.get()));
        }
        return Duration.ofNanos((long) nanos);
    }

    /// Writes names in the base of the option `ipns-base`.
    static Function<IpnsName, String> nameFormat(Call call) throws HttpException {
        String name = call.options().text("ipns-base").orElse("base36");
        if (name.equals("b58mh") || name.equals("v0")) {
            return key -> key.id().toString();
        }
        Multibase base = switch (name) {
            case "base36", "k" -> Multibase.BASE36;
            case "base32", "b" -> Multibase.BASE32;
            case "base58btc", "z" -> Multibase.BASE58_BTC;
            case "base16", "f" -> Multibase.BASE16;
            case "base64", "m" -> Multibase.BASE64;
            case "base64url", "u" -> Multibase.BASE64_URL;
            default -> throw new HttpException(400, "names are not written in the base " + name);
        };
        return key -> key.text(base);
    }
}
