package network.mycelium.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarCacheTest {
    @TempDir
    Path temp;

    /// Builds two jars, and returns the contents that were not in the cache.
    private List<String> build(String code, String first, String second) throws IOException {
        var cache = new JarCache(temp.resolve("cache"), Files.writeString(temp.resolve("code"), code));
        Path one = Files.writeString(temp.resolve("one.jar"), first);
        Path two = Files.writeString(temp.resolve("two.jar"), second);
        List<String> rewritten = new CopyOnWriteArrayList<>();
        cache.rewrite(List.of(one, two), jar -> {
            rewritten.add(Files.readString(jar));
            Files.writeString(jar, code + Files.readString(jar));
        });
        cache.prune();
        assertThat(one).hasContent(code + first);
        assertThat(two).hasContent(code + second);
        assertThat(temp.resolve("cache").toFile().list()).hasSize(2);
        return rewritten;
    }

    @Test
    void a_jar_is_rewritten_again_only_if_it_or_the_code_has_changed() throws IOException {
        assertThat(build("v1", "a", "b")).containsExactlyInAnyOrder("a", "b");
        assertThat(build("v1", "a", "b")).isEmpty();
        assertThat(build("v1", "a", "c")).containsExactly("c");
        assertThat(build("v2", "a", "c")).containsExactlyInAnyOrder("a", "c");
    }

    @Test
    void a_failed_rewrite_names_its_jar_and_is_not_kept() throws IOException {
        Path jar = Files.writeString(temp.resolve("broken.jar"), "no zip");
        var cache = new JarCache(temp.resolve("cache"), jar);

        assertThatIOException()
                .isThrownBy(() -> cache.rewrite(List.of(jar), _ -> {
                    throw new IOException("damaged");
                }))
                .withMessageContaining("Cannot rewrite " + jar);
        assertThat(temp.resolve("cache")).isEmptyDirectory();
    }
}
