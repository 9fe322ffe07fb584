package network.mycelium.kubernetes.core.schema.type;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// An object with named fields. Immutable once [Schemas] has loaded it.

public final class Struct implements Type {
    private final String packageName;
    private final String name;
    private final boolean atomic;
    private final String description;
    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final Map<Integer, Field> numbered = new HashMap<>();

    Struct(String packageName, String name, boolean atomic, String description) {
        this.packageName = packageName;
        this.name = name;
        this.atomic = atomic;
        this.description = description;
    }

    void add(Field field) {
        numbered.put(field.number(), field);
        if (field.isInline()) {
            fields.putAll(((Struct) field.type()).fields);
        } else {
            fields.put(field.name(), field);
        }
    }

    /// Such as `PodSpec`.
    public String name() {
        return name;
    }

    /// Such as `io.k8s.api.core.v1.PodSpec`.
    public String qualifiedName() {
        return packageName + "." + name;
    }

    /// Whether server-side apply replaces and owns it as a whole.
    public boolean isAtomic() {
        return atomic;
    }

    public String description() {
        return description;
    }

    /// The fields in JSON, in the order of the schema.
    public Collection<Field> fields() {
        return Collections.unmodifiableCollection(fields.values());
    }

    /// Null if there is none.
    public Field field(String fieldName) {
        return fields.get(fieldName);
    }

    /// The field with a protobuf number, which may be inline. Null if there is none.
    public Field field(int number) {
        return numbered.get(number);
    }

    @Override
    public String toString() {
        return name;
    }
}
