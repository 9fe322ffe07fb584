package network.mycelium.ipfs.gateway.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.Query;

/// The query of a request, checked against its [Endpoint].
///
/// @param query the options by their long names
/// @param arguments the values of `arg`, with their exact bytes
record Options(Query query, List<String> arguments) {
    /// Kubo's global options. Those from `api` on configure only its command line, which sends them anyway.
    static final List<String> GLOBAL = List.of(
            "offline|local|L",
            "timeout",
            "cid-base",
            "upgrade-cidv0-in-output",
            "encoding|enc",
            "stream-channels",
            "api",
            "api-auth",
            "repo-dir",
            "config-file",
            "config|c",
            "debug|D",
            "help|h");

    /// Fields of kubo-rpc-client's own option objects that it copies into the query. They mean nothing to Kubo.
    private static final Set<String> CLIENT_FIELDS = Set.of("signal", "headers", "path", "paths", "preload", "stream");

    /// Options whose value is free text, in which `True` is a word.
    private static final Set<String> TEXT = Set.of("name", "pin-name", "key", "format");

    /// @throws HttpException 400 if the endpoint does not support an option
    static Options of(Endpoint endpoint, String rawQuery) throws HttpException {
        var query = new StringJoiner("&");
        List<String> arguments = new ArrayList<>();
        for (String pair : rawQuery.split("&")) {
            String[] parts = pair.split("=", 2);
            String given = decode(parts[0]);
            String value = parts.length == 2 ? parts[1] : "";
            Optional<String> name = find(endpoint.options(), given).or(() -> find(GLOBAL, given));
            Optional<String> unsupported = find(endpoint.unsupported(), given);
            if (given.equals("arg")) {
                arguments.add(decode(value));
            } else if (name.isPresent()) {
                query.add(name.get() + "=" + (TEXT.contains(name.get()) ? value : flag(value)));
            } else if (unsupported.isPresent()
                    ? !flag(value).equals("false")
                    : !given.isEmpty() && !CLIENT_FIELDS.contains(given)) {
                throw new HttpException(
                        400,
                        "this node does not offer the option %s of %s"
                                .formatted(
                                        unsupported.orElse(given),
                                        endpoint.path().replace('/', ' ')));
            }
        }
        var options = new Options(new Query(query.toString()), List.copyOf(arguments));
        String encoding = options.query.text("encoding").orElse("json");
        if (!encoding.equalsIgnoreCase("json")) {
            throw new HttpException(400, "this node does not offer the encoding %s; use json".formatted(encoding));
        }
        return options;
    }

    /// Decodes a part of a query, or a file name in a form.
    static String decode(String text) {
        return NameBytes.fromUrl(text.replace('+', ' '));
    }

    /// Kubo reads flags in any case, and Python sends `True`.
    private static String flag(String value) {
        return value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")
                ? value.toLowerCase(Locale.ROOT)
                : value;
    }

    private static Optional<String> find(List<String> options, String given) {
        return options.stream()
                .map(option -> List.of(option.split("\\|")))
                .filter(names -> names.contains(given))
                .map(List::getFirst)
                .findFirst();
    }
}
