package network.mycelium.schemas;

import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A compiled `.proto` file, with a check of its style.
public final class Schema {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import \"(.+)\";");

    private final FileDescriptor file;
    private final Map<String, String> sources;

    private Schema(FileDescriptor file, Map<String, String> sources) {
        this.file = file;
        this.sources = sources;
    }

    /// @param resource on the class path, such as `mycelium/identity/v1/audit.proto`
    /// @throws IllegalArgumentException if it is missing or invalid; the message names the line
    public static Schema of(String resource) {
        try (InputStream in = Schema.class.getClassLoader().getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalArgumentException("There is no " + resource + " on the class path");
            }
            return compile(resource, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Schema compile(String name, String text) {
        List<Schema> imports =
                IMPORT.matcher(text).results().map(line -> of(line.group(1))).toList();
        Map<String, String> sources = new HashMap<>(Map.of(name, text));
        imports.forEach(imported -> sources.putAll(imported.sources));
        FileDescriptor[] dependencies = imports.stream().map(Schema::file).toArray(FileDescriptor[]::new);
        try {
            return new Schema(FileDescriptor.buildFrom(Protoc.compile(name, sources), dependencies), sources);
        } catch (DescriptorValidationException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }

    FileDescriptor file() {
        return file;
    }

    /// @param name without the package
    public Descriptor message(String name) {
        Descriptor found = file.findMessageTypeByName(name);
        if (found == null) {
            throw new IllegalArgumentException("%s has no message %s".formatted(file.getName(), name));
        }
        return found;
    }

    /// The style violations. Each message, enum, field and value requires a comment above or beside it, and a name in
    /// the form that code generators expect.
    public List<String> objections() {
        List<String> all = new ArrayList<>();
        if (!file.getName().startsWith(file.getPackage().replace('.', '/') + "/")
                || !file.getPackage().matches("[a-z.]+\\.v\\d+")) {
            all.add("%s: package %s does not match its directory, or has no version"
                    .formatted(file.getName(), file.getPackage()));
        }
        for (Location location : file.toProto().getSourceCodeInfo().getLocationList()) {
            String name = declaration(location.getPathList());
            if (name.isEmpty()) {
                continue;
            }
            String where = "%s:%d: %s".formatted(file.getName(), location.getSpan(0) + 1, name);
            if (!location.hasLeadingComments() && !location.hasTrailingComments()) {
                all.add(where + " has no comment");
            }
            String own = name.substring(name.lastIndexOf('.') + 1);
            if (!own.matches("[A-Z][A-Za-z0-9]*|[a-z][a-z0-9]*(_[a-z0-9]+)*|[A-Z0-9]+(_[A-Z0-9]+)+")) {
                all.add(where + " has another form than Message, field_name or ENUM_VALUE");
            }
        }
        return all;
    }

    /// The dotted name of the declaration at a source location, or empty if the location is something else.
    ///
    /// @param path pairs of a field number and an index, from the file's descriptor downwards
    private String declaration(List<Integer> path) {
        if (path.size() % 2 != 0) {
            return "";
        }
        List<String> names = new ArrayList<>();
        Message at = file.toProto();
        for (int i = 0; i < path.size(); i += 2) {
            FieldDescriptor children = at.getDescriptorForType().findFieldByNumber(path.get(i));
            if (!children.getName().matches("message_type|nested_type|enum_type|field|value")) {
                return "";
            }
            at = (Message) at.getRepeatedField(children, path.get(i + 1));
            names.add((String) at.getField(at.getDescriptorForType().findFieldByName("name")));
        }
        return String.join(".", names);
    }
}
