package network.mycelium.telemetry.models.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.telemetry.models.MemoryCapsules.cid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.files.Sha256;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.telemetry.models.runner.RuntimeStore.Search;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeStoreTest {
    private static final String JAR = "the jar";

    @TempDir
    private Path directory;

    private final List<String> requests = new ArrayList<>();
    private String stored = "";
    private String onMembers = "";
    private String inMaven = JAR;

    private final RuntimeStore store = new RuntimeStore(
            new RuntimeRelease("1.0", Sha256.of(JAR.getBytes(UTF_8)), cid(JAR)),
            Fakes.of(
                    ContentStore.class,
                    Map.of(
                            "has", _ -> !stored.isEmpty(),
                            "pin", _ -> pin(),
                            "add", a -> add((InputStream) a.getFirst()),
                            "open", _ -> new ByteArrayInputStream(stored.getBytes(UTF_8)))),
            _ -> !onMembers.isEmpty(),
            this::download);

    private Object pin() throws IOException {
        if (stored.isEmpty()) {
            requests.add("members");
            stored = onMembers;
        }
        if (stored.isEmpty()) {
            throw new IOException("No peer sent it.");
        }
        return null;
    }

    private Cid add(InputStream in) throws IOException {
        stored = new String(in.readAllBytes(), UTF_8);
        return cid(stored);
    }

    private Path download(String coordinates) throws IOException {
        requests.add(coordinates);
        return Files.writeString(directory.resolve("downloaded.jar"), inMaven);
    }

    private void obtain(Search search) throws IOException {
        store.copyTo(directory.resolve("copy"), search);
        assertThat(directory.resolve("copy")).hasContent(JAR);
    }

    @Test
    void the_first_node_downloads_the_jar_once_and_waits_for_no_member() throws Exception {
        obtain(Search.HOLDERS_THEN_MAVEN);
        obtain(Search.HOLDERS_THEN_MAVEN);
        assertThat(requests).containsExactly("com.microsoft.onnxruntime:onnxruntime:1.0");
    }

    @Test
    void a_member_that_has_the_jar_is_preferred() throws Exception {
        onMembers = JAR;
        obtain(Search.HOLDERS_THEN_MAVEN);
        assertThat(requests).containsExactly("members");
    }

    @Test
    void only_this_nodes_own_job_falls_back_to_maven() throws Exception {
        assertThatThrownBy(() -> obtain(Search.MEMBERS))
                .hasMessageContainingAll("model runtime install onnxruntime-1.0.jar", "No peer sent it.");
        assertThat(requests).containsExactly("members");
        obtain(Search.MEMBERS_THEN_MAVEN);
    }

    @Test
    void another_jar_is_refused_from_every_source() throws Exception {
        inMaven = "another jar";
        assertThatThrownBy(() -> obtain(Search.HOLDERS_THEN_MAVEN)).hasMessageContaining("its SHA-256 is");
        assertThatThrownBy(() -> store.add(directory.resolve("downloaded.jar"))).hasMessageContaining("its SHA-256 is");
        assertThatThrownBy(() -> store.add(directory)).hasMessageContaining("is not a file");
        assertThat(store.isStored()).isFalse();
        onMembers = "another jar";
        assertThatThrownBy(() -> obtain(Search.MEMBERS)).hasMessageContaining("its SHA-256 is");
    }
}
