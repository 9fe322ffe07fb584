package network.mycelium.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreesTest {
    @TempDir
    Path temp;

    private Path file(String name) throws IOException {
        Path file = temp.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, name);
    }

    private void fill() throws IOException {
        for (int i = 0; i < 200; i++) {
            file("tree/%d/%d".formatted(i % 20, i));
        }
    }

    @Test
    void a_tree_a_file_and_a_missing_path_are_deleted_and_their_neighbours_stay() throws IOException {
        fill();
        Path neighbour = file("tree2/file");

        FileTrees.delete(temp.resolve("tree"));
        FileTrees.delete(file("single"));
        FileTrees.delete(temp.resolve("missing/below"));

        assertThat(temp.toFile().list()).containsExactly("tree2");
        assertThat(neighbour).exists();
    }

    @Test
    void links_are_deleted_and_their_targets_keep_content_and_permissions() throws IOException {
        Path outside = file("outside/file").getParent();
        Files.setPosixFilePermissions(outside, PosixFilePermissions.fromString("r-xr-xr-x"));
        Path tree = file("tree/file").getParent();
        Files.createSymbolicLink(tree.resolve("link"), outside);

        FileTrees.delete(tree);
        FileTrees.delete(Files.createSymbolicLink(temp.resolve("root"), outside));
        FileTrees.delete(Files.createSymbolicLink(temp.resolve("dangling"), temp.resolve("missing")));

        assertThat(temp.toFile().list()).containsExactly("outside");
        assertThat(outside.resolve("file")).exists();
        assertThat(Files.getPosixFilePermissions(outside)).isEqualTo(PosixFilePermissions.fromString("r-xr-xr-x"));
    }

    @Test
    void directories_without_permissions_are_deleted() throws IOException {
        for (String mode : List.of("r-x------", "-wx------", "rw-------", "---------")) {
            Path directory = file("tree/" + mode + "/inner/file").getParent();
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(mode));
            Files.setPosixFilePermissions(directory.getParent(), PosixFilePermissions.fromString(mode));
        }

        FileTrees.delete(temp.resolve("tree"));

        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void a_tree_beyond_the_longest_path_is_deleted() throws IOException {
        Path tree = file("tree/file").getParent();
        for (int i = 0; i < 60; i++) {
            Path parent = Files.createDirectory(temp.resolve("parent"));
            Files.move(tree, parent.resolve("n".repeat(250)));
            Files.move(parent, tree);
        }

        FileTrees.delete(tree);

        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void a_mount_fails_the_deletion_and_keeps_its_files() throws Exception {
        Path outside = file("outside/file");
        String mount = Files.createDirectories(temp.resolve("tree/mount")).toString();
        assumeTrue(runs("mount", "--bind", outside.getParent().toString(), mount), "mounting requires root");
        try {
            assertThatIOException().isThrownBy(() -> FileTrees.delete(temp.resolve("tree")));
        } finally {
            assertThat(runs("umount", mount)).isTrue();
        }

        assertThat(outside).exists();
    }

    private static boolean runs(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }

    @Test
    void others_may_add_and_delete_files_meanwhile() throws Exception {
        Path tree = temp.resolve("tree");
        Callable<Object> deleter = () -> {
            FileTrees.delete(tree);
            return tree;
        };
        Callable<Object> writer = () -> {
            try {
                return Files.writeString(tree.resolve("late"), "late");
            } catch (NoSuchFileException alreadyDeleted) {
                return alreadyDeleted;
            }
        };
        try (var threads = Executors.newFixedThreadPool(3)) {
            for (int round = 0; round < 20; round++) {
                fill();
                for (Future<Object> done : threads.invokeAll(List.of(deleter, deleter, writer))) {
                    done.get();
                }
                assertThat(temp).isEmptyDirectory();
            }
        }
    }
}
