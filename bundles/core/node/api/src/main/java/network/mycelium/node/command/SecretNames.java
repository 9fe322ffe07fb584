package network.mycelium.node.command;

import java.util.regex.Pattern;

/// Which settings and options are secret, by their names: what they are set to is not shown, not recorded, and not said
/// to a network.
public final class SecretNames {
    /// A part of a name that says so, as a regular expression for any case.
    public static final String PART = "(?:pass(?:word|wd|phrase)?|pwd|secret|token|ticket|credentials?|recovery"
            + "|(?:private|api|access|signing)[-_.]?key)";

    private static final Pattern SECRET = Pattern.compile("(?is)(?:--?)?(?:\\.[\\w.-]+|[\\w.-]*" + PART + "[\\w.-]*)");

    private SecretNames() {}

    /// Whether a setting is secret: it says so, or it is private, which by the Metatype convention begins with a dot.
    public static boolean isSecret(String name) {
        return SECRET.matcher(name).matches();
    }
}
