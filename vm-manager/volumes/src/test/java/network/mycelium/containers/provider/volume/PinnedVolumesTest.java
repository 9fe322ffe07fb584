package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A local volume is used as its binding says. Requires root and loop devices.
class PinnedVolumesTest {
    private static final Deployment DATABASE = Document.parse(
                    "{\"name\": \"db\", \"image\": \"a\", \"volumes\": [{\"source\": \"data\", \"target\": \"/data\"}]}")
            .deployment();

    @TempDir
    Path temp;

    private final Sealed sealed = new Sealed();
    private Start start = Start.NEW;
    private Volumes volumes;
    private PinnedVolumes pinned;

    @BeforeEach
    void volumes() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        volumes = new Volumes(temp, 16 << 20, Duration.ofHours(1), sealed, () -> "A oak");
        InstanceStates states = Fakes.of(
                InstanceStates.class,
                Map.of(
                        "acquire",
                        given -> new StateBinding("containers/db", 0, "A", List.of(), "", start),
                        "bindings",
                        given -> List.of(),
                        "commit",
                        Fakes.doing(given -> start = Start.EXISTING)));
        pinned = new PinnedVolumes(volumes, states, Fakes.of(Director.class, Map.of("directives", given -> List.of())));
    }

    /// @return the files that the volume had before
    private List<String> write(String file) throws IOException {
        try (Held held = pinned.hold(DATABASE, List.of())) {
            Path data = held.mounts().getFirst().source();
            List<String> before = List.of(data.toFile().list());
            Files.writeString(data.resolve(file), "1");
            return before;
        }
    }

    @Test
    void a_volume_that_should_exist_is_not_created() throws IOException {
        start = Start.EXISTING;
        assertThatThrownBy(() -> write("a")).isInstanceOf(StateUnavailableException.class);
        assertThat(pinned.copies()).isEmpty();
        assertThat(pinned.look().problems())
                .singleElement()
                .matches(one -> one.problem().contains("missing"));
    }

    @Test
    void an_empty_start_keeps_the_old_data_which_can_be_exported_and_imported() throws IOException {
        write("old");
        assertThat(start).isEqualTo(Start.EXISTING);
        start = Start.EMPTY;
        assertThat(write("new")).isEmpty();
        assertThat(pinned.copies()).extracting(StateCopy::use).containsExactly(Use.PRIMARY, Use.RETAINED);

        var archives = new VolumeArchives(volumes.store(), sealed);
        Path file = temp.resolve("old.tar");
        archives.export(VolumeName.parse(pinned.copies().getLast().name()).orElseThrow(), false, file);
        var name = new VolumeName("db", "data");
        var loader = new ArchiveLoader(volumes.store(), sealed);
        Path junk = Files.writeString(temp.resolve("junk"), "not an archive");
        assertThatThrownBy(() -> loader.load(name, false, ArchiveSource.of(junk)))
                .hasMessageContaining("was not imported");
        assertThat(write("new")).containsExactly("new");
        assertThat(loader.load(name, false, ArchiveSource.of(file))).isPresent();
        assertThat(write("more")).containsExactly("old");
        assertThat(pinned.copies()).hasSize(3);
    }
}
