package network.mycelium.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSearchTest {
    @TempDir
    Path directory;

    @Test
    void files_that_vanish_during_the_search_hide_no_other() throws IOException {
        List<Path> temporary = List.of(directory.resolve("a.tmp"), directory.resolve("z.tmp"));
        for (Path file : temporary) {
            Files.createFile(file);
        }
        Path wanted =
                Files.createFile(Files.createDirectory(directory.resolve("m")).resolve("b.config"));

        List<Path> found = FileSearch.find(directory, 2, (file, _) -> {
            if (temporary.contains(file)) {
                temporary.forEach(one -> assertThat(one.toFile().delete()).isTrue());
            }
            return file.toString().endsWith(".config");
        });

        assertThat(found).containsExactly(wanted);
    }

    @Test
    void a_missing_directory_has_no_files() throws IOException {
        assertThat(FileSearch.find(directory.resolve("absent"), 2, (_, _) -> true))
                .isEmpty();
    }
}
