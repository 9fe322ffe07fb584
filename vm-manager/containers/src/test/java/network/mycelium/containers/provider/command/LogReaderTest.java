package network.mycelium.containers.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.provider.deploy.ReplicaLocator.Place;
import network.mycelium.containers.provider.remote.ContainerRequest;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.log.Logs;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lines of several containers come whole, each with its name.
class LogReaderTest {
    private static final PeerId NODE = PeerId.ofPublicKey(new byte[36]);

    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final LogReader reader = new LogReader(
            new Reach(Fakes.of(Host.class, Map.of("id", given -> NODE)), this::find, (machine, order) -> ""),
            new PrintStream(out, true, StandardCharsets.UTF_8));

    private Optional<Container> find(String name) {
        Path log = folder.resolve(name);
        return Files.exists(log)
                ? Optional.of(Fakes.of(
                        Container.class,
                        Map.of("logs", given -> new Logs(log, log, (LogQuery) given.getFirst(), () -> false))))
                : Optional.empty();
    }

    private void writes(String name, String text) throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve(name)).resolve("log"), text);
    }

    @Test
    void lines_of_a_console_end_as_others_do() throws Exception {
        try (var lines = LogReader.lines(reader.out(), () -> "")) {
            lines.write("login:\r\n\r\n1\r2\n".getBytes(StandardCharsets.UTF_8));
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("login:\n\n1\r2\n");
    }

    private List<String> read(boolean named, String... names) throws Exception {
        reader.read(
                List.of(names).stream()
                        .map(name -> new Place(name, NODE.toString(), name))
                        .toList(),
                place -> ContainerRequest.logs(place.container(), -1, Optional.empty(), false),
                named);
        return out.toString(StandardCharsets.UTF_8).lines().sorted().toList();
    }

    @Test
    void one_alone_is_shown_as_it_is() throws Exception {
        writes("web-1", "first\nlast without an end");
        assertThat(read(false, "web-1")).containsExactly("first", "last without an end");
    }

    @Test
    void one_that_has_no_log_keeps_nobody_from_the_others() throws Exception {
        writes("web-1", "a\nb\n");
        assertThat(read(true, "web-1", "web-2"))
                .containsExactly(
                        "web-1  a",
                        "web-1  b",
                        "web-2  (no log: web-2 has no running container. `container services` says why)");
        assertThatThrownBy(() -> read(false, "web-2")).isInstanceOf(RuntimeFault.class);
    }
}
