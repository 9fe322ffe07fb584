package network.mycelium.repository.delta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.files.Sha256;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeltaComponentTest {
    @TempDir
    Path cache;

    @TempDir
    Path work;

    private final Map<String, byte[]> entries = TestJars.entries(new Random(1), 10, 2000);
    private final byte[] base = TestJars.zip(entries, 6);
    private final byte[] target = TestJars.zip(TestJars.changed(entries), 6);
    private final List<BundleDelta> listed = new ArrayList<>();
    private DeltaComponent component;

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @BeforeEach
    void publish() throws IOException {
        BundleStore store = proxy(BundleStore.class, (_, method, args) -> switch (method.getName()) {
            case "contains" -> Files.exists(cache.resolve((String) args[0]));
            case "open" -> Optional.of(Files.newByteChannel(cache.resolve((String) args[0])));
            default -> load((BundleDelta) args[1]);
        });
        component = new DeltaComponent(work, proxy(RepositoryIndex.class, (_, _, _) -> listed), store);
        Path delta = cache.resolve("delta");
        assertThat(component.encode(put(base), Files.write(cache.resolve("target"), target), delta))
                .isTrue();
        list(base, Files.readAllBytes(delta));
    }

    private BundleStore.Loaded load(BundleDelta delta) throws RepositoryException {
        Path file = cache.resolve(delta.sha256());
        if (Files.notExists(file)) {
            throw new RepositoryException(RepositoryException.Kind.UNAVAILABLE, "no source has it");
        }
        return new BundleStore.Loaded("peers", () -> Files.newInputStream(file));
    }

    private Path put(byte[] bytes) throws IOException {
        return Files.write(cache.resolve(Sha256.of(bytes)), bytes);
    }

    private void list(byte[] from, byte[] delta) throws IOException {
        listed.addFirst(new BundleDelta(
                Sha256.of(from), Sha256.of(delta), delta.length, put(delta).toUri()));
    }

    private static BundleRef ref(String sha256, long size) {
        return new BundleRef("example", "2.0.0", sha256, size, URI.create("a"), Optional.empty(), "", "", List.of());
    }

    private BundleRef wanted() {
        return ref(Sha256.of(target), target.length);
    }

    private void assertFails(BundleRef bundle, String message) {
        assertThatThrownBy(() -> component.open(bundle))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message);
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void it_builds_the_bundle_from_the_smallest_delta_whose_base_is_cached() throws IOException {
        list(new byte[] {1}, new byte[] {2});
        list(base, new byte[5000]);

        assertThat(component.mayHave(wanted())).isTrue();
        try (InputStream in = component.open(wanted())) {
            assertThat(in.readAllBytes()).isEqualTo(target);
        }
        assertThat(component.look().detail())
                .isEqualTo(
                        "1 applied, %d bytes saved",
                        target.length - listed.getLast().size());
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void without_the_base_it_is_not_asked() throws IOException {
        Files.delete(put(base));

        assertThat(component.mayHave(wanted())).isFalse();
        assertFails(wanted(), "no earlier version is cached");
    }

    @Test
    void a_damaged_base_is_named() throws IOException {
        Files.write(put(base), target);

        assertFails(wanted(), "earlier version is damaged");
    }

    @Test
    void a_delta_for_another_base_fails() throws IOException {
        byte[] other = TestJars.zip(TestJars.entries(new Random(2), 10, 2000), 6);
        put(other);
        list(other, Files.readAllBytes(cache.resolve("delta")));

        assertFails(wanted(), "base");
    }

    @Test
    void a_delta_that_gives_other_bytes_or_too_many_fails() {
        assertFails(ref(Sha256.of(base), target.length), "does not have the digest");
        assertFails(ref(Sha256.of(target), 100), "exceeds its limit of 100 bytes");
    }

    @Test
    void a_delta_that_is_no_delta_fails() throws IOException {
        list(base, new byte[] {1, 2, 3});

        assertFails(wanted(), "GZIP");
    }

    @Test
    void health_reports_three_failures_in_a_row_but_no_unavailable_deltas() throws IOException {
        for (int i = 0; i < 3; i++) {
            assertThat(component.look().problems()).isEmpty();
            assertFails(ref(Sha256.of(base), target.length), "digest");
        }
        assertThat(component.look().problems()).hasSize(1);

        Files.delete(cache.resolve(listed.getFirst().sha256()));
        assertFails(wanted(), "no source has it");
        assertThat(component.look().problems()).isEmpty();
    }

    @Test
    void unrelated_versions_get_no_delta() throws IOException {
        byte[] noise = new byte[50_000];
        new Random(1).nextBytes(noise);

        assertThat(component.encode(put(base), put(TestJars.zip(Map.of("noise", noise), 6)), cache.resolve("other")))
                .isFalse();
    }
}
