package network.mycelium.containers.provider.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.ReplicaSetup;
import network.mycelium.containers.core.ReplicaSetup.Projection;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.secrets.ProjectedFolder;
import network.mycelium.files.Sha256;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.node.command.JsonText;

/// The projections of one replica. Each is a JSON object of texts; a file may also be an object with `text` or
/// `base64`, and a `mode`. Not thread-safe.
final class ProjectedValues {
    private static final long USUAL_MODE = 0644;

    private final ReplicaSetup setup;
    private final LargeValues values;
    private final Path folder;
    private final Map<Projection, Map<String, String>> variables = new HashMap<>();
    private final Map<Projection, Mount> mounts = new HashMap<>();
    /// The hash of the value that each directory has.
    private final Map<Projection, String> written = new HashMap<>();

    ProjectedValues(ReplicaSetup setup, LargeValues values, Path folder) {
        this.setup = setup;
        this.values = values;
        this.folder = folder;
    }

    boolean uses(String secret) {
        return setup.projections().stream().anyMatch(each -> each.secret().equals(secret));
    }

    /// Reads all values, and updates the mounted directories.
    void take() throws IOException, IdentityException {
        for (int i = 0; i < setup.projections().size(); i++) {
            Projection projection = setup.projections().get(i);
            // A new version would empty a subdirectory that is mounted on its own.
            if (!projection.entry().isEmpty() && mounts.containsKey(projection)) {
                continue;
            }
            byte[] value = values.read(SealedStatements.SECRET, projection.secret());
            String hash = Sha256.of(value);
            if (!hash.equals(written.get(projection))) {
                take(projection, entries(projection, value), folder.resolve("..projection-" + i));
                written.put(projection, hash);
            }
        }
    }

    private void take(Projection projection, Map<?, ?> entries, Path directory) throws IOException {
        if (projection.target().isEmpty()) {
            Map<String, String> texts = new HashMap<>();
            entries.forEach((name, text) -> texts.put(name.toString(), String.valueOf(text)));
            variables.put(projection, texts);
            return;
        }
        Map<String, ProjectedFolder.File> files = new HashMap<>();
        for (var entry : entries.entrySet()) {
            files.put(entry.getKey().toString(), file(projection, entry.getValue()));
        }
        var tree = new ProjectedFolder(directory, setup.fsGroup());
        // After a restart of the node, a running container still has the entry mounted.
        if (projection.entry().isEmpty() || !tree.has(projection.entry())) {
            tree.replace(files);
        }
        mounts.put(projection, new Mount(tree.source(projection.entry()), projection.target(), true, false));
    }

    private static Map<?, ?> entries(Projection projection, byte[] value) throws IOException {
        try {
            if (JsonText.parse(new String(value, UTF_8)) instanceof Map<?, ?> entries) {
                return entries;
            }
        } catch (IllegalArgumentException _) {
            // The parser's message could quote the secret.
            throw invalid(projection);
        }
        throw invalid(projection);
    }

    private static ProjectedFolder.File file(Projection projection, Object entry) throws IOException {
        Map<?, ?> parts = entry instanceof Map<?, ?> map ? map : Map.of("text", String.valueOf(entry));
        int mode = (int) (parts.get("mode") instanceof Long given ? given : USUAL_MODE);
        if (parts.get("text") instanceof String text) {
            return new ProjectedFolder.File(text.getBytes(UTF_8), mode);
        }
        if (!(parts.get("base64") instanceof String encoded)) {
            throw invalid(projection);
        }
        try {
            return new ProjectedFolder.File(Base64.getDecoder().decode(encoded), mode);
        } catch (IllegalArgumentException _) {
            throw invalid(projection);
        }
    }

    private static IOException invalid(Projection projection) {
        return new IOException("The secret %s cannot be projected: expected a JSON object of variables or files"
                .formatted(projection.secret()));
    }

    Handed.Projected of(String container) {
        Map<String, String> environment = new HashMap<>();
        List<Mount> mounted = new ArrayList<>();
        for (Projection projection : setup.projections()) {
            if (projection.container().equals(container) && projection.target().isEmpty()) {
                environment.putAll(variables.get(projection));
            } else if (projection.container().equals(container)) {
                mounted.add(mounts.get(projection));
            }
        }
        return new Handed.Projected(environment, mounted);
    }
}
