package network.mycelium.containers.runtime.spec;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/// Keeps a [ContainerSpec] in a file, so that a later process knows the containers that it finds.
///
/// The fields of records are the names in it, as `limits.pids=100`, and so are the records' simple names. A new field
/// needs a default here, because running containers have files without it, as some lack [Probes] and [Options].
public final class SpecFile {
    private SpecFile() {}

    /// The file may contain secrets: the caller must make the directory private.
    public static void write(Path file, ContainerSpec spec) throws IOException {
        var lines = new Properties();
        put(lines, "", spec);
        try (Writer out = Files.newBufferedWriter(file)) {
            lines.store(out, null);
        }
    }

    /// @throws IOException if it cannot be read, or was written by a version that knew other fields
    public static ContainerSpec read(Path file) throws IOException {
        var lines = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            lines.load(in);
            return (ContainerSpec) get(lines, "", ContainerSpec.class);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IOException(file + " does not describe a container: " + e, e);
        }
    }

    private static void put(Properties lines, String name, Object value) {
        switch (value) {
            case Record record -> {
                lines.setProperty(name + ".is", record.getClass().getSimpleName());
                for (RecordComponent component : record.getClass().getRecordComponents()) {
                    put(lines, name + "." + component.getName(), field(record, component));
                }
            }
            case Optional<?> maybe -> maybe.ifPresent(it -> put(lines, name + ".value", it));
            case Map<?, ?> map -> {
                put(lines, name + ".names", map.keySet());
                put(lines, name + ".values", map.values());
            }
            case Collection<?> all -> {
                lines.setProperty(name, Integer.toString(all.size()));
                int i = 0;
                for (Object one : all) {
                    put(lines, name + "." + i++, one);
                }
            }
            default -> lines.setProperty(name, value.toString());
        }
    }

    private static Object field(Record record, RecordComponent component) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("A record's field cannot be read: " + component, e);
        }
    }

    private static Object get(Properties lines, String name, Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType of) {
            return container(lines, name, (Class<?>) of.getRawType(), of.getActualTypeArguments());
        }
        var wanted = (Class<?>) type;
        if (wanted.isRecord() || wanted.isSealed()) {
            return record(lines, name, wanted);
        }
        String text = lines.getProperty(name);
        return switch (wanted.getSimpleName()) {
            case "String" -> text;
            case "int", "Integer" -> Integer.parseInt(text);
            case "long" -> Long.parseLong(text);
            case "double" -> Double.parseDouble(text);
            case "boolean" -> Boolean.parseBoolean(text);
            case "Path" -> Path.of(text);
            case "Duration" -> Duration.parse(text);
            default ->
                Arrays.stream(wanted.getEnumConstants())
                        .filter(constant -> constant.toString().equals(text))
                        .findFirst()
                        .orElseThrow();
        };
    }

    private static Object record(Properties lines, String name, Class<?> type) throws ReflectiveOperationException {
        String is = lines.getProperty(name + ".is");
        if (is == null && (type == Probes.class || type == Options.class)) {
            return type == Probes.class ? Probes.NONE : Options.NONE;
        }
        Class<?> one = type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses())
                        .filter(permitted -> permitted.getSimpleName().equals(is))
                        .findFirst()
                        .orElseThrow()
                : type;
        RecordComponent[] components = one.getRecordComponents();
        var types = new Class<?>[components.length];
        var values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = get(lines, name + "." + components[i].getName(), components[i].getGenericType());
        }
        try {
            return one.getDeclaredConstructor(types).newInstance(values);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(e.getCause().getMessage(), e);
        }
    }

    private static Object container(Properties lines, String name, Class<?> type, Type[] of)
            throws ReflectiveOperationException {
        if (type == Optional.class) {
            String value = name + ".value";
            boolean there = lines.containsKey(value) || lines.containsKey(value + ".is");
            return there ? Optional.of(get(lines, value, of[0])) : Optional.empty();
        }
        if (type == Map.class) {
            List<Object> values = all(lines, name + ".values", of[1]);
            var map = new LinkedHashMap<Object, Object>();
            all(lines, name + ".names", of[0]).forEach(key -> map.put(key, values.get(map.size())));
            return map;
        }
        List<Object> all = all(lines, name, of[0]);
        return type == Set.class ? Set.copyOf(all) : all;
    }

    private static List<Object> all(Properties lines, String name, Type type) throws ReflectiveOperationException {
        var all = new ArrayList<>();
        int size = Integer.parseInt(lines.getProperty(name));
        for (int i = 0; i < size; i++) {
            all.add(get(lines, name + "." + i, type));
        }
        return all;
    }
}
