package network.mycelium.containers.provider.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.node.login.LoginPlace.Screen;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// What nodes say when one reads a log on another, or runs a program there.
class FramesTest {
    @Test
    void output_of_any_length_arrives_whole() throws IOException {
        byte[] much = new byte[200_000];
        new Random(1).nextBytes(much);
        var wire = new ByteArrayOutputStream();
        Frames.of(Frames.OUT, wire).write(much);
        Frames.exit(wire, 300);
        var in = new ByteArrayInputStream(wire.toByteArray());
        var read = new ByteArrayOutputStream();
        Frames.Frame frame;
        while ((frame = Frames.read(in)).kind() == Frames.OUT) {
            read.write(frame.data());
        }
        assertThat(read.toByteArray()).isEqualTo(much);
        assertThat(frame.kind()).isEqualTo(Frames.EXIT);
        assertThat(frame.number()).isEqualTo(300);
        assertThatThrownBy(() -> Frames.read(in)).isInstanceOf(EOFException.class);
    }

    @Test
    void a_request_is_read_as_it_was_written() {
        var logs = ContainerRequest.logs("web.shop", 10, Optional.of(Instant.parse("2026-01-02T03:04:05Z")), true);
        assertThat(ContainerRequest.parse(logs.toBytes())).isEqualTo(logs);
        var exec = ContainerRequest.exec(
                "web", List.of("sh", "-c", "echo \"é\"\n"), Optional.of(new Screen("xterm", 120, 40)));
        assertThat(ContainerRequest.parse(exec.toBytes())).isEqualTo(exec);
    }

    @Test
    void the_page_has_these_bytes() throws IOException {
        var wire = new ByteArrayOutputStream();
        Frames.of(Frames.OUT, wire).write("index.html\n".getBytes(StandardCharsets.UTF_8));
        String line = HexFormat.of().formatHex(wire.toByteArray());
        wire.reset();
        Frames.exit(wire, 0);
        assertThat(Path.of("../../docs/protocols/containers-work.md"))
                .content()
                .contains(new String(
                        ContainerRequest.exec("web", List.of("ls", "/srv"), Optional.empty())
                                .toBytes(),
                        StandardCharsets.UTF_8))
                .contains("`" + line + "`", "`" + HexFormat.of().formatHex(wire.toByteArray()) + "`");
    }

    @Test
    void whatever_comes_is_a_request_or_refused() {
        var random = new Random(Seeds.first());
        byte[] good =
                ContainerRequest.exec("web", List.of("ls"), Optional.empty()).toBytes();
        for (int i = 0; i < 20_000; i++) {
            byte[] bad = good.clone();
            bad[random.nextInt(bad.length)] = (byte) random.nextInt(128);
            try {
                assertThat(ContainerRequest.parse(bad)).isNotNull();
            } catch (IllegalArgumentException e) {
                assertThat(new String(bad, StandardCharsets.UTF_8)).isNotEmpty();
            }
        }
    }
}
