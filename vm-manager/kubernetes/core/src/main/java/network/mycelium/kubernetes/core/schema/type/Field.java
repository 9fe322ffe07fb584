package network.mycelium.kubernetes.core.schema.type;

import java.util.List;
import java.util.Set;

/// A field of a [Struct].
///
/// @param number in protobuf; 0 if only JSON has the field
/// @param name empty if the fields of its type appear inline in JSON
/// @param defaultValue null if it has none
/// @param choices the allowed values; empty for any
/// @param format names a check of the value or of each item; empty for none
/// @param keys the fields that identify an item of a list. Strategic merge uses only the first

public record Field(
        int number,
        String name,
        Type type,
        Set<Trait> traits,
        Object defaultValue,
        List<String> choices,
        String format,
        List<String> keys,
        String description) {

    /// How a field is stored and merged.
    public enum Trait {
        /// A zero value differs from an absent one, and is stored.
        KEEPS_ZERO,
        /// It is stored with its zero value if it is absent.
        ALWAYS,
        REQUIRED,
        /// Server-side apply replaces it as a whole, although it is a map or has keys.
        ATOMIC,
        /// Server-side apply merges this list of scalars.
        SET,
        /// Strategic merge merges this list.
        MERGE,
        /// Clients send `$retainKeys` for it.
        RETAIN,
        /// Strategic merge replaces this object.
        REPLACE
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    boolean isInline() {
        return name.isEmpty();
    }

    /// Whether server-side apply owns the parts of its value separately.
    public boolean isGranular() {
        return !is(Trait.ATOMIC)
                && switch (type) {
                    case Scalar _ -> false;
                    case Struct struct -> !struct.isAtomic();
                    case Type.MapOf _ -> true;
                    case Type.ListOf _ -> !keys.isEmpty() || is(Trait.SET);
                };
    }
}
