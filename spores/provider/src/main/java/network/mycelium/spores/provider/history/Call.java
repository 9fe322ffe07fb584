package network.mycelium.spores.provider.history;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.command.Json;

/// A line of a history: a client asks for something, or is told what came of it. Checkers of histories, such as
/// Jepsen's Knossos and Porcupine, read it with little work.
///
/// @param process the client. After a call with an unknown outcome, it continues under a new number
/// @param value what was read, or is to be written; empty for no value, and for what is not known yet
/// @param old what a `cas` expects; empty for no value
/// @param time in nanoseconds since the history began
record Call(int process, Type type, Kind f, String key, Optional<Long> value, Optional<Long> old, long time) {
    enum Type {
        INVOKE,
        /// It happened.
        OK,
        /// It failed, and may have happened or still happen.
        INFO,
        /// A `cas` found another value, and changed nothing.
        FAIL
    }

    enum Kind {
        READ,
        WRITE,
        /// Writes if the key has the old value.
        CAS
    }

    Call ended(Type how, Optional<Long> found, long now) {
        return new Call(process, how, f, key, found, old, now);
    }

    String json() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("process", process);
        fields.put("type", type.name().toLowerCase(Locale.ROOT));
        fields.put("f", f.name().toLowerCase(Locale.ROOT));
        fields.put("key", key);
        fields.put("value", value);
        fields.put("old", old);
        fields.put("time", time);
        return Json.write(fields);
    }
}
