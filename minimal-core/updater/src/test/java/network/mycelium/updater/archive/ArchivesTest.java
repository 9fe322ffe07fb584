package network.mycelium.updater.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarFile;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.testkit.images.TarMaker;
import network.mycelium.updater.TestRelease;
import network.mycelium.updater.archive.ArchiveBundles.Release;
import network.mycelium.updater.slot.Disk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchivesTest {
    @TempDir
    Path temp;

    private final List<BundleRef> index = new ArrayList<>();

    private static SignedArchive signed(TarMaker tar) throws IOException {
        return TestRelease.sign(tar.bytes(), TestRelease.KEY);
    }

    private static SignedArchive release(String top, String version) throws IOException {
        return signed(new TarMaker().file(top + "/core/00-core/version", version + "\n"));
    }

    private static byte[] bytes(SignedArchive archive) throws IOException {
        try (InputStream in = archive.content().open()) {
            return in.readAllBytes();
        }
    }

    private void publish(SignedArchive archive) throws IOException {
        for (Path part : ArchiveBundles.writeParts(archive, ArchiveBundles.identify(archive), temp, 10)) {
            try (var jar = new JarFile(part.toFile())) {
                String name = jar.getManifest().getMainAttributes().getValue("Bundle-SymbolicName");
                index.addFirst(
                        new BundleRef(name, "2.0.0", name, 1, part.toUri(), Optional.empty(), "", "", List.of()));
            }
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private SignedArchive fetch(String platform) throws IOException {
        BundleStore store = proxy(BundleStore.class, (_, method, args) -> switch (method.getName()) {
            case "load" ->
                new BundleStore.Loaded("peers", () -> Files.newInputStream(Path.of(((BundleRef) args[0]).location())));
            case "contains" -> false;
            default -> null;
        });
        return new PublishedArchives(
                        proxy(RepositoryIndex.class, (_, _, _) -> index), store, platform, temp, new Disk())
                .fetch("2.0.0", _ -> {});
    }

    @Test
    void a_node_joins_the_parts_for_its_platform_or_else_those_without_java() throws IOException {
        SignedArchive arm = release("mycelium-2.0.0-linux-aarch64", "2.0.0");
        SignedArchive portable = release("mycelium-2.0.0", "2.0.0");
        publish(arm);
        assertThat(index).hasSizeGreaterThan(10);
        assertThatThrownBy(() -> fetch("linux-riscv64"))
                .isInstanceOf(RefusedArchiveException.class)
                .hasMessageContaining("no archive for linux-riscv64 is published, only for linux-aarch64");
        publish(portable);

        assertThat(bytes(fetch("linux-aarch64"))).isEqualTo(bytes(arm));
        assertThat(bytes(fetch("linux-riscv64"))).isEqualTo(bytes(portable));
        fetch("linux-aarch64").verify(TestRelease.publicKey());
    }

    @Test
    void a_missing_part_is_refused() throws IOException {
        publish(release("mycelium-2.0.0", "2.0.0"));

        index.removeFirst();
        assertThatThrownBy(() -> fetch("any").verify(TestRelease.publicKey())).hasMessageContaining("is damaged");
        index.removeLast();
        assertThatThrownBy(() -> fetch("any")).hasMessageContaining("a part of the archive is not published");
    }

    @Test
    void only_an_archive_of_a_release_is_identified() throws IOException {
        assertThat(ArchiveBundles.identify(release("mycelium-1.2.3.rc1-linux-x86_64", "1.2.3.rc1")))
                .isEqualTo(new Release("1.2.3.rc1", "linux-x86_64"));
        assertThatThrownBy(() -> ArchiveBundles.identify(release("mycelium-1-SNAPSHOT", "1-SNAPSHOT")))
                .hasMessageContaining("is invalid");
        assertThatThrownBy(() -> ArchiveBundles.identify(release("other", "1.2.3")))
                .hasMessageContaining("expected mycelium-1.2.3-PLATFORM");
        assertThatThrownBy(() -> ArchiveBundles.identify(signed(new TarMaker().file("a/b", ""))))
                .hasMessageContaining("has no file");
        assertThatThrownBy(
                        () -> ArchiveBundles.identify(new SignedArchive(InputStream::nullInputStream, 0, new byte[0])))
                .hasMessageContaining("not a .tgz file");
    }

    @Test
    void a_signature_file_may_have_any_line_ends() throws IOException {
        String blob = Base64.getMimeEncoder().encodeToString(("SSHSIG" + "x".repeat(99)).getBytes(US_ASCII));

        assertThat(SignedArchive.parseSignature(
                        "-----BEGIN SSH SIGNATURE-----\r\n" + blob + "\r\n-----END SSH SIGNATURE-----"))
                .isEqualTo("x".repeat(64).getBytes(US_ASCII));
        for (String invalid : List.of("", "not a signature!", "QUJD".repeat(40), blob.substring(0, 41))) {
            assertThatThrownBy(() -> SignedArchive.parseSignature(invalid))
                    .hasMessage("its signature file is truncated, or is not an SSH signature");
        }
    }

    private Path extract(SignedArchive archive) throws IOException {
        Path target = Files.createTempDirectory(temp, "slot");
        ArchiveExtractor.extract(archive, target, new Disk());
        return target;
    }

    @Test
    void links_within_the_archive_are_kept() throws IOException {
        Path slot = extract(signed(new TarMaker()
                .file("top/a/licence", "text")
                .symlink("top/b/soft", "../a/licence")
                .link("top/hard", "top/a/licence")));

        assertThat(slot.resolve("b/soft")).isSymbolicLink().hasContent("text");
        assertThat(slot.resolve("hard")).hasContent("text");
    }

    @Test
    void nothing_is_written_outside_the_slot() {
        for (TarMaker tar : List.of(
                new TarMaker().file("top/../escaped", ""),
                new TarMaker().file("top/" + temp.resolve("escaped"), ""),
                new TarMaker().file("escaped", ""),
                new TarMaker().symlink("top/up", "..").file("top/up/escaped", ""),
                new TarMaker().symlink("top/self", ".").file("top/self/file", ""),
                new TarMaker().link("top/copy", "top/../other"),
                new TarMaker().link("top/copy", "top/missing"),
                new TarMaker().file("top/twice", "").file("top/twice", ""),
                new TarMaker().device("top/device"))) {
            assertThatThrownBy(() -> extract(signed(tar))).isInstanceOf(RefusedArchiveException.class);
        }
        assertThat(temp.resolve("escaped")).doesNotExist();
    }

    @Test
    void a_truncated_or_huge_archive_is_refused() throws IOException {
        byte[] whole = bytes(release("mycelium-2.0.0", "2.0.0"));
        byte[] cut = Arrays.copyOf(whole, whole.length - 1);
        TarMaker huge = new TarMaker().pax("size=2000000000").file("top/huge", "");

        assertThatThrownBy(() -> extract(new SignedArchive(() -> new ByteArrayInputStream(cut), 1, new byte[0])))
                .isInstanceOf(RefusedArchiveException.class);
        assertThatThrownBy(() -> extract(signed(huge))).hasMessageContaining("unpacks to more than");
    }
}
