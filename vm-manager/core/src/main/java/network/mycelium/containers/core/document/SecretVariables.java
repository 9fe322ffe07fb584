package network.mycelium.containers.core.document;

import java.util.Locale;
import java.util.regex.Pattern;
import network.mycelium.node.command.SecretNames;
import network.mycelium.node.command.Secrets;

/// Guesses which environment variables are secret. Every member can read a deployment, so they must not be in one.
public final class SecretVariables {
    /// The field that lists variables which only look secret.
    public static final String EXEMPT = "publicVariables";

    /// The name of a secret or configuration value that `deploy` has made of a variable or a file.
    public static final Pattern GENERATED = Pattern.compile("(?<![\\w.-])[\\w.-]{1,49}\\.auto-[0-9a-f]{8}(?![\\w.-])");

    /// The name of a secret that has the other variables of one container.
    public static final Pattern SEALED = Pattern.compile(".+\\.variables-[0-9a-f]{8}");

    private static final Pattern SECRET =
            Pattern.compile("(?s)(.*_)?([a-z0-9]*(password|passwd|passphrase|secret|token)"
                    + "|pass|pwd|credentials?|(private|api|access|signing)_?key)s?(_.*)?");
    /// Names of something about a secret, and others with one of its words.
    private static final Pattern HARMLESS = Pattern.compile("(?s)pwd|(.*_)?(proxy|fastcgi|uwsgi|grpc)_pass"
            + "|.*_(file|path|dir|name|id|url|uri|ttl|timeout|lifetime|expiry|expiration|length|enabled|required)");
    private static final Pattern KEY = Pattern.compile("(?s).*(?<!public)_(key|salt)");

    private SecretVariables() {}

    /// Whether a deployment with a value for this variable is refused. This is never so for a name that
    /// [SecretNames] accepts, so deployments that earlier versions signed stay valid.
    public static boolean isSecret(String name) {
        String words = words(name);
        return SecretNames.isSecret(name)
                && SECRET.matcher(words).matches()
                && !HARMLESS.matcher(words).matches();
    }

    /// Whether `deploy` stores the value as a secret. A wrong guess costs little here, so it includes doubtful names,
    /// and values such as a URL with a password.
    public static boolean deservesSealing(String name, String value) {
        String words = words(name);
        boolean hasSecretName = SecretNames.isSecret(name) && !words.matches("(?s)pwd|.*_(file|path|dir)");
        return !value.isEmpty()
                && (hasSecretName
                        || KEY.matcher(words).matches()
                        || !Secrets.hide(value).equals(value));
    }

    private static String words(String name) {
        return name.replaceAll("[.-]|(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }
}
