package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import network.mycelium.node.command.Secrets;
import network.mycelium.node.command.UsageException;
import network.mycelium.support.json.Fields;

/// A restic repository, and what opens it.
///
/// @param location as restic's `--repo`
/// @param environment the credentials of its backend
record Target(String location, Map<String, String> environment, String password) {
    static final String KEY_HINT = "RESTIC_KEY_HINT";

    /// Variables of restic's backends. Others could change which program runs, or which repository it opens.
    private static final Pattern VARIABLE = Pattern.compile(
            "(AWS|B2|AZURE|GOOGLE|OS|ST|RCLONE|RESTIC_REST)_\\w+|RESTIC_CACERT|SSL_CERT_FILE|(HTTPS?|NO)_PROXY");

    private static final Pattern LINE = Pattern.compile("(?:export\\s+)?(\\w+)=(?:\"(.*)\"|'(.*)'|(.*))");
    private static final int ROUNDS = 600_000;

    /// Reads the lines `NAME=VALUE` of a file. No error shows a value.
    static Map<String, String> environment(String text) {
        Map<String, String> variables = new TreeMap<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
                continue;
            }
            Matcher line = LINE.matcher(lines.get(i));
            if (line.matches() && line.group(1).matches("RESTIC_(REPOSITORY|PASSWORD)\\w*")) {
                throw new UsageException(
                        "Remove %s from line %d of --env-file: TARGET and --passphrase-file take its place."
                                .formatted(line.group(1), i + 1));
            }
            if (!line.matches() || !VARIABLE.matcher(line.group(1)).matches()) {
                throw new UsageException(
                        ("Invalid line %d of --env-file: expected NAME=VALUE with a variable of a restic backend,"
                                        + " such as AWS_ACCESS_KEY_ID.")
                                .formatted(i + 1));
            }
            String quoted = line.group(2) == null ? line.group(3) : line.group(2);
            variables.put(line.group(1), quoted == null ? line.group(4) : quoted);
        }
        return variables;
    }

    /// The environment as the operator gave it.
    Map<String, String> credentials() {
        Map<String, String> given = new TreeMap<>(environment);
        given.remove(KEY_HINT);
        return given;
    }

    /// Empty unless the repository is in this host's file system.
    Optional<Path> directory() {
        return Optional.of(location).filter(one -> one.startsWith("/")).map(Path::of);
    }

    /// With the password that the nodes use. It does not reveal the passphrase, which encrypts the operators' homes.
    Target forNodes() {
        var spec = new PBEKeySpec(password.toCharArray(), "mycelium-backup-nodes".getBytes(UTF_8), ROUNDS, 256);
        try {
            byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
            return new Target(location, environment, HexFormat.of().formatHex(key));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java has PBKDF2", e);
        }
    }

    Map<String, Object> fields() {
        return Map.of("location", location, "environment", environment, "password", password);
    }

    static Target of(Fields fields) {
        return new Target(fields.text("location", ""), fields.pairs("environment", 1000), fields.text("password", ""));
    }

    /// Without credentials.
    @Override
    public String toString() {
        return Secrets.hide(location);
    }
}
