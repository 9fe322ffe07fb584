package network.mycelium.capsules.provider.capsule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Capsule;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.Quota;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Versions of real files, in a real content store.
class VersionCommandsTest {
    private final MemoryNetwork links = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);

    @TempDir
    private Path directory;

    private TestMembers members;
    private TestStores contentStores;
    private IpfsNode content;
    private CapsuleNode oak;
    private TestCommands commands;
    /// The method of the capsule store that finds the disk full.
    private volatile String failing = "";

    @BeforeEach
    void open() throws Exception {
        members = new TestMembers(directory);
        oak = members.open("oak", this::disk);
        contentStores = TestStores.in(directory.resolve("content"), "ipfs");
        content = new IpfsNode(
                links.host(oak.signers.self()),
                Fakes.of(ContentRouting.class, Map.of("findProviders", _ -> null, "provide", _ -> null)),
                contentStores.stores(),
                new Quota(1 << 30),
                Duration.ofSeconds(3));
        content.activate();
        commands = new TestCommands(new VersionCommands(oak, content));
    }

    @AfterEach
    void close() throws Exception {
        content.deactivate();
        contentStores.close();
        links.close();
        members.close();
    }

    private Stores disk(Stores real) {
        return Fakes.of(Stores.class, Map.of("close", a -> real.close((String) a.getFirst()), "blocks", a -> {
            Blocks blocks = real.blocks((String) a.getFirst(), (Blocks.Options) a.getLast());
            return Proxy.newProxyInstance(
                    Blocks.class.getClassLoader(), new Class<?>[] {Blocks.class}, (_, method, arguments) -> {
                        if (method.getName().equals(failing) && method.getReturnType() != Optional.class) {
                            throw new StorageException("the disk is full", new IOException());
                        }
                        return method.invoke(blocks, arguments);
                    });
        }));
    }

    private TestCommands.Answer commit(String name, Path file) {
        return commands.run("lineage", "commit", name, file.toString());
    }

    private Path restore(String name, String target) {
        Path file = directory.resolve(target);
        assertThat(commands.run("lineage", "restore", name, file.toString()).out())
                .contains("Restored");
        return file;
    }

    @Test
    void names_with_spaces_and_unicode_and_empty_directories_are_restored() throws Exception {
        Path tree = directory.resolve("my bücher");
        Files.createDirectories(tree.resolve("leer 😀"));
        Files.writeString(tree.resolve("第 1 章.txt"), "text");
        assertThat(commit("Größe 😀", tree).out()).contains("of Größe 😀 (create)");
        Path copy = restore("Größe 😀", "the cöpy");
        assertThat(copy.resolve("第 1 章.txt")).hasContent("text");
        assertThat(copy.resolve("leer 😀")).isEmptyDirectory();

        assertThat(commit("empty", tree.resolve("leer 😀")).out()).contains("(create)");
        assertThat(restore("empty", "nothing")).isEmptyDirectory();
        assertThat(commands.run("lineage", "restore", "empty", copy.toString()).err())
                .contains("exists already");
    }

    @Test
    void a_file_that_changes_while_it_is_added_gets_no_version_and_no_pin() throws Exception {
        Path file = Files.write(directory.resolve("growing"), new byte[3 << 20]);
        try (var _ = content.store()
                .listen(_ -> assertThat(file.toFile().setLastModified(1000)).isTrue())) {
            assertThat(commit("notes", file).err()).contains("changed while it was added");
        }
        assertThat(oak.store.count()).isZero();
        assertThat(content.holders("")).isEmpty();
    }

    @Test
    void a_version_that_does_not_fit_on_the_disk_leaves_no_pin_but_keeps_earlier_ones() throws Exception {
        Path first = Files.writeString(directory.resolve("first"), "first");
        failing = "putHashed";
        assertThat(commit("notes", first).err()).contains("the disk is full");
        assertThat(content.holders("")).isEmpty();

        failing = "";
        commit("notes", first);
        commit("notes", Files.writeString(directory.resolve("second"), "second"));
        failing = "putHashed";
        assertThat(commit("notes", first).err()).contains("the disk is full");
        assertThat(content.holder(content.holders("").getFirst()).unpin(content.cidOf(first)))
                .isTrue();
    }

    @Test
    void a_repeated_command_succeeds_only_once_its_version_is_on_the_disk() throws Exception {
        Path file = Files.writeString(directory.resolve("notes"), "text");
        failing = "note";
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(commit("notes", file).err()).contains("the disk is full");
        }
        assertThat(commands.run("lineage", "mark", "notes", "active").err()).contains("the disk is full");
        failing = "";
        assertThat(commit("notes", file).out()).contains("Unchanged");

        failing = "note";
        members.stop("oak");
        assertThat(members.open("oak").lineage.heads("notes")).hasSize(1);
    }

    @Test
    void an_output_that_repeats_one_directory_ends_an_in_toto_export() throws Exception {
        ContentHolder holder = content.holder("test");
        Cid tree = holder.addDirectory(Map.of());
        for (int level = 0; level < 40; level++) {
            tree = holder.addDirectory(Map.of("a", tree, "b", tree));
        }
        Capsule job = oak.capsules.sign(TestMembers.job(TestMembers.ACTION, 1), List.of());
        var exports = new Exports(oak, content, oak.capsules.sign(TestMembers.result(job, tree), List.of()));
        assertThatThrownBy(exports::inToto).hasMessageContaining("10000 files and directories");
    }
}
