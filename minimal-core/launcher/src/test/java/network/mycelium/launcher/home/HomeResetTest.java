package network.mycelium.launcher.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.launcher.cli.LaunchException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeResetTest {
    private static final String REQUEST = "old\nstate/node.key*\nstate/network\n";
    private static final List<String> STAYING =
            List.of("config/a.conf", "log/node.0.log", "state/network/audit.log", "state/node.key");
    private static final List<String> GOING = List.of("cache/bundles", "data/stores", "state/move", "state/peers");

    @TempDir
    Path temp;

    private Path home(String name, String request) throws IOException {
        Path home = temp.resolve(name);
        for (String file : Stream.concat(STAYING.stream(), GOING.stream()).toList()) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.writeString(home.resolve(file), file);
        }
        Files.writeString(home.resolve("state/reset"), request);
        return home;
    }

    private static List<String> files(Path home) throws IOException {
        try (Stream<Path> all = Files.walk(home)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> home.relativize(file).toString())
                    .toList();
        }
    }

    @Test
    void a_reset_that_was_killed_after_any_rename_ends_like_a_whole_one() throws Exception {
        for (int done = 0; done <= GOING.size(); done++) {
            Path home = home("home" + done, REQUEST);
            for (String entry : GOING.subList(0, done)) {
                Path target = home.resolve("former/old").resolve(entry);
                Files.createDirectories(target.getParent());
                Files.move(home.resolve(entry), target);
            }

            HomeReset.run(home);
            Files.writeString(home.resolve("state/peers"), "of the new network");
            HomeReset.run(home);

            assertThat(files(home.resolve("former/old"))).containsExactlyInAnyOrderElementsOf(GOING);
            assertThat(files(home)).containsAll(STAYING).hasSize(STAYING.size() + GOING.size() + 1);
            assertThat(home.resolve("former/old/state/peers")).hasContent("state/peers");
        }
    }

    @Test
    void a_damaged_request_moves_nothing_and_stops_the_start() throws Exception {
        List<String> damaged = List.of("", "old\n", "../old\nstate/node.key\n", "old\nstate/[\n");
        for (int i = 0; i < damaged.size(); i++) {
            Path home = home("home" + i, damaged.get(i));

            assertThatThrownBy(() -> HomeReset.run(home))
                    .isInstanceOf(LaunchException.class)
                    .hasMessageContaining("former network cannot be moved");

            assertThat(files(home)).containsAll(STAYING).containsAll(GOING);
        }
    }
}
