package network.mycelium.kubernetes.core.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import network.mycelium.files.Sha256;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;

/// The names of the native deployments and secrets that objects are compiled to. Volumes are found by these names, so
/// they can never change.
public final class NativeNames {
    /// No tenant can mount such a secret itself, because no namespace has an underscore.
    public static final String VALUE_PREFIX = "k8s_";

    /// The limits of a native name and its namespace together.
    private static final int LONGEST = 62;

    private static final int LONGEST_STATEFUL = 58;
    private static final int SUFFIX = 5;
    private static final int VALUE_PART = 20;
    /// A longer namespace leaves no room for a name, or for its shared volumes.
    public static final int LONGEST_NAMESPACE = 48;

    private NativeNames() {}

    /// A Service keeps its name, which is its DNS name. A workload gets a suffix, because it often has the same name.
    public static String name(ObjectKey key) {
        int room = (key.kind() == Kind.STATEFUL_SET ? LONGEST_STATEFUL : LONGEST)
                - key.namespace().length();
        if (key.kind() == Kind.SERVICE && key.name().length() <= room) {
            return key.name();
        }
        return shortened(key.name(), room - SUFFIX - 1) + "-" + hash(workload(key), SUFFIX);
    }

    /// The start of a name, as a DNS label.
    public static String shortened(String name, int length) {
        return name.substring(0, Math.clamp(length, 1, name.length()))
                .replace('.', '-')
                .replaceFirst("-+$", "");
    }

    /// `NAME`, or `NAME.NAMESPACE` outside the default namespace.
    public static String instance(ObjectKey key) {
        return key.namespace().equals("default") ? name(key) : name(key) + "." + key.namespace();
    }

    /// Such as `Deployment/web`.
    public static String workload(ObjectKey key) {
        return key.kind().kindName() + "/" + key.name();
    }

    /// What the names of all secrets of a deployment begin with.
    public static String valuePrefix(String instance) {
        return VALUE_PREFIX + hash(instance, VALUE_PART) + "_";
    }

    /// @param purpose differs for each secret of the deployment
    public static String value(String instance, String purpose) {
        return valuePrefix(instance) + hash(purpose, VALUE_PART);
    }

    /// The first hexadecimal digits of a text's SHA-256.
    public static String hash(Object text, int digits) {
        return Sha256.of(text.toString().getBytes(UTF_8)).substring(0, digits);
    }
}
