package network.mycelium.support.json;

/// A field of a document is invalid. The message starts with its path, such as `ports[0].port`.
public final class FieldException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /// @param path empty for the whole document
    public FieldException(String path, String message) {
        super(path.isEmpty() ? message : path + ": " + message);
    }
}
