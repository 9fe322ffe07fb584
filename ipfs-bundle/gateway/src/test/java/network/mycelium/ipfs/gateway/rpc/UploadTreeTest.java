package network.mycelium.ipfs.gateway.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.content.AddListener;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Adding;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.gateway.TestContent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadTreeTest {
    @TempDir
    Path folder;

    private static Entry upload(TestContent content, long budget, String... paths) throws IOException {
        try (Adding adding = content.content.add(AddOptions.DEFAULT, AddListener.NONE)) {
            var tree = new UploadTree(adding, true, budget, (path, entry) -> {});
            for (String path : paths) {
                tree.file(List.of(path.split("/")), content.file("x"));
            }
            return tree.wrap();
        }
    }

    @Test
    void any_order_works_within_the_budget_and_depth_first_order_beyond_it() throws IOException {
        try (var content = new TestContent(folder)) {
            Entry x = content.file("x");
            Entry expected = content.directory(
                    Map.of("a", content.directory(Map.of("1", x, "3", x)), "b", content.directory(Map.of("2", x))));
            assertThat(upload(content, 1 << 20, "a/1", "b/2", "a/3")).isEqualTo(expected);
            assertThat(upload(content, 0, "a/1", "a/3", "b/2")).isEqualTo(expected);
            assertThatThrownBy(() -> upload(content, 0, "a/1", "b/2", "a/3")).hasMessageContaining("depth-first");
            assertThatThrownBy(() -> upload(content, 1 << 20, "a/1", "a")).hasMessageContaining("two entries");
        }
    }
}
