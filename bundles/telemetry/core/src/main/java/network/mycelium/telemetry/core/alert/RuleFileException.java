package network.mycelium.telemetry.core.alert;

/// A field of a rule file is invalid. The message starts with its path, such as `groups[0].rules[1].expr`.
public final class RuleFileException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String path;

    RuleFileException(String path, String problem) {
        this(path, problem, null);
    }

    RuleFileException(String path, String problem, Throwable cause) {
        super(path.isEmpty() ? problem : path + ": " + problem, cause);
        this.path = path;
    }

    /// Empty for the whole file.
    public String path() {
        return path;
    }
}
