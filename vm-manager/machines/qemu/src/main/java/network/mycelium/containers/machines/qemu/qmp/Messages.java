package network.mycelium.containers.machines.qemu.qmp;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import network.mycelium.node.command.JsonText;

/// Reads what QEMU says: a JSON object a line. A guest that broke out into its QEMU may say anything. For one thread.
final class Messages {
    /// The longest answers, as lists of all commands, have some 200 KB.
    static final int LONGEST = 1 << 20;

    private final InputStream in;

    Messages(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /// @return null at the end
    /// @throws IOException if it is no message of QMP, too
    Message next() throws IOException {
        String line = line();
        if (line == null) {
            return null;
        }
        try {
            return message(JsonText.parse(line));
        } catch (IllegalArgumentException e) {
            throw new IOException("QEMU sent an invalid QMP message: " + e.getMessage(), e);
        }
    }

    private static Message message(Object json) {
        if (!(json instanceof Map<?, ?> object)) {
            throw new IllegalArgumentException("it is not an object");
        } else if (object.containsKey("QMP")) {
            return new Message.Greeting();
        } else if (object.containsKey("return")) {
            return new Message.Answer(id(object), object.get("return"));
        } else if (object.get("error") instanceof Map<?, ?> error && error.get("desc") instanceof String reason) {
            return new Message.Refusal(id(object), reason);
        } else if (object.get("event") instanceof String name) {
            return new Message.Event(name, named(object.get("data")));
        }
        throw new IllegalArgumentException("it is neither a response nor an event");
    }

    private static long id(Map<?, ?> object) {
        if (object.get("id") instanceof Long id) {
            return id;
        }
        throw new IllegalArgumentException("it matches no request");
    }

    /// What an object has, by its names; nothing of anything else.
    @SuppressWarnings("unchecked")
    static Map<String, Object> named(Object json) {
        return json instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }

    private String line() throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return null;
            } else if (line.size() == LONGEST) {
                throw new IOException("QEMU sent a message of more than " + LONGEST + " bytes");
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}
