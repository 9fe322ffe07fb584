package network.mycelium.component.director.statement;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import network.mycelium.node.command.SecretNames;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The settings of a directive, as they travel: bounded, and each with the pid that has it. Everybody in the network
/// reads them, so there are no secrets among them.
public final class DirectedSettings {
    public static final int MAX_SETTINGS = 64;
    /// Of a value, in characters.
    static final int MAX_VALUE = 1024;
    /// Of all keys and values together, in UTF-8. With the longest rollout it still fits a statement.
    static final int MAX_BYTES = 16 << 10;

    private static final Pattern QUALIFIED =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.~-]{0,199}/[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}");

    private DirectedSettings() {}

    /// Whether a directive can be signed without the bundles that describe its settings: it runs nowhere, and each key
    /// has its PID.
    public static boolean needNoDescription(int count, Map<String, String> settings) {
        return count == 0 && settings.keySet().stream().allMatch(key -> key.contains("/"));
    }

    /// The form of their keys.
    ///
    /// @throws IllegalArgumentException if one is none
    static void check(Map<String, String> settings) {
        for (String key : settings.keySet()) {
            if (!QUALIFIED.matcher(key).matches()) {
                throw new IllegalArgumentException(
                        "Invalid setting \"%s\": expected PID/KEY, as network.mycelium.libp2p/listen"
                                .formatted(Texts.shown(key, 60)));
            }
            String name = key.substring(key.indexOf('/') + 1);
            if (name.startsWith("service.") || name.startsWith("component.")) {
                throw new IllegalArgumentException(name + " cannot be set: OSGi reserves this key");
            }
        }
    }

    /// Their number and length, for keys that may lack their pid too.
    ///
    /// @param isInstance whether one of them may take all the room: a whole document
    /// @throws IllegalArgumentException if one is secret or too long
    static void checkBounds(Map<String, String> settings, boolean isInstance) {
        int longest = isInstance ? MAX_BYTES : MAX_VALUE;
        if (settings.size() > MAX_SETTINGS) {
            throw new IllegalArgumentException(
                    "A directive has at most %d settings, not %d".formatted(MAX_SETTINGS, settings.size()));
        }
        long bytes = 0;
        for (var setting : settings.entrySet()) {
            String key = setting.getKey();
            if (setting.getValue().length() > longest) {
                throw new IllegalArgumentException(
                        "%s is set to more than %d characters".formatted(Texts.shown(key, 60), longest));
            }
            if (SecretNames.isSecret(key.substring(key.lastIndexOf('/') + 1))) {
                throw new IllegalArgumentException(
                        "%s looks secret, and everybody in the network reads a directive: set it with `node config` on each node"
                                .formatted(Texts.shown(key, 60)));
            }
            bytes += bytes(key) + bytes(setting.getValue());
        }
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "The settings of a directive have at most %d bytes together, not %d".formatted(MAX_BYTES, bytes));
        }
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    static void write(Map<String, String> settings, ProtoWriter out, int field) {
        settings.forEach((key, value) ->
                out.message(field, new ProtoWriter().text(1, key).text(2, value)));
    }

    static void read(ProtoReader in, Map<String, String> into) {
        String key = "";
        String value = "";
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> key = in.utf8();
                case 2 -> value = in.utf8();
                default -> {}
            }
        }
        if (into.put(key, value) != null) {
            throw new IllegalArgumentException("\"%s\" is set twice".formatted(Texts.shown(key, 60)));
        }
        if (into.size() > MAX_SETTINGS) {
            throw new IllegalArgumentException("A directive has at most %d settings".formatted(MAX_SETTINGS));
        }
    }
}
