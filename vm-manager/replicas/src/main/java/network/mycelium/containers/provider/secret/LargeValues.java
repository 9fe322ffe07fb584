package network.mycelium.containers.provider.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static network.mycelium.identity.SealedStatements.MAX_CONTENT;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.ContainerSecrets;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;

/// Stores a value that exceeds one statement as parts `NAME~VERSION~NUMBER`, and an index under its name. The index is
/// signed last, so a reader gets one whole version or an error.
record LargeValues(SealedStatements sealed) {
    private static final String MARK = "\0mycelium-parts\0";
    private static final Pattern INDEX = Pattern.compile(MARK + "([0-9a-f]{8}) (\\d{1,2})");

    /// Whether a statement is a part of a value. No name of a value has a tilde.
    static boolean isPart(String key) {
        return key.contains("~");
    }

    /// The name of the value that a statement belongs to.
    static String nameOf(String key) {
        return key.split("~", 2)[0];
    }

    Statement publish(String kind, String name, byte[] value, Readers readers) throws IdentityException {
        if (value.length > ContainerSecrets.MAX_BYTES) {
            throw new IdentityException(
                    IdentityException.Kind.INVALID,
                    "A %s has at most %d bytes; this one has %d."
                            .formatted(kind, ContainerSecrets.MAX_BYTES, value.length));
        }
        List<String> replaced = parts(kind, name);
        byte[] content = value;
        if (value.length > MAX_CONTENT || index(value).matches()) {
            String version = UUID.randomUUID().toString().substring(0, 8);
            int count = Math.ceilDiv(value.length, MAX_CONTENT);
            for (int i = 0; i < count; i++) {
                byte[] part = Arrays.copyOfRange(value, i * MAX_CONTENT, Math.min(value.length, (i + 1) * MAX_CONTENT));
                sealed.publish(kind, part(name, version, i), part, readers);
            }
            content = (MARK + version + " " + count).getBytes(ISO_8859_1);
        }
        Statement signed = sealed.publish(kind, name, content, readers);
        for (String part : replaced) {
            sealed.withdraw(kind, part);
        }
        return signed;
    }

    byte[] read(String kind, String name) throws IdentityException {
        byte[] content = sealed.read(kind, name);
        Matcher index = index(content);
        if (!index.matches()) {
            return content;
        }
        var whole = new ByteArrayOutputStream();
        for (int i = 0; i < Integer.parseInt(index.group(2)); i++) {
            whole.writeBytes(sealed.read(kind, part(name, index.group(1), i)));
        }
        return whole.toByteArray();
    }

    Statement withdraw(String kind, String name) throws IdentityException {
        Statement signed = sealed.withdraw(kind, name);
        for (String part : parts(kind, name)) {
            sealed.withdraw(kind, part);
        }
        return signed;
    }

    private static Matcher index(byte[] content) {
        return INDEX.matcher(new String(content, ISO_8859_1));
    }

    private static String part(String name, String version, int number) {
        return name + "~" + version + "~" + number;
    }

    private List<String> parts(String kind, String name) {
        return sealed.of(kind).stream()
                .map(Statement::key)
                .filter(key -> key.startsWith(name + "~"))
                .toList();
    }
}
