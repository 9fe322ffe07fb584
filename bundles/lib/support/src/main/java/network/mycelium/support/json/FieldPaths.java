package network.mycelium.support.json;

/// Paths of the values in a document, such as `directives.weather.on` or `ports[0]`. The root has the empty path.
public final class FieldPaths {
    private FieldPaths() {}

    public static String field(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    public static String item(String path, int index) {
        return path + "[" + index + "]";
    }

    /// The path of the enclosing object or list.
    public static String parent(String path) {
        return path.substring(0, Math.max(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['))));
    }
}
