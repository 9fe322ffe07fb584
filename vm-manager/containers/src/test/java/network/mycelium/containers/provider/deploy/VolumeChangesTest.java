package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.Candidate;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A volume changes its kind only where its data is.
class VolumeChangesTest {
    private static final String KEY = "containers/db";

    private final List<Directive> directives = new ArrayList<>();
    private final List<Located> copies = new ArrayList<>();
    private final List<Running> running = new ArrayList<>();
    private final List<StateBinding> bindings = new ArrayList<>();
    private String chosen = "A";
    private final Director director = Fakes.of(
            Director.class,
            Map.of(
                    "directives", given -> directives,
                    "explain", given -> List.of(new Candidate(chosen, chosen, true, "")),
                    "nodes",
                            given -> List.of(new NodeReport(
                                    "A", "oak", true, Optional.empty(), Set.of(), Map.of(), running, 0))));
    private final DeploymentDirectives directing =
            new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director);
    private final MachineChanges changes = new MachineChanges(
            director,
            directing,
            Fakes.of(InstanceStates.class, Map.of("copies", given -> copies, "bindings", given -> bindings)),
            new Sealed());

    private Directive check(String kind, String source) throws Exception {
        Map<String, Object> fields = Map.of(
                "name",
                "db",
                "image",
                "redis",
                "volumes",
                List.of(Map.of("kind", kind, "source", source, "target", "/data")));
        return directing.directive(
                changes.check(directing.changed(fields, true), Optional.empty()).document());
    }

    private void stored(Use use, Role role) {
        copies.add(
                new Located("A", "oak", true, new StateCopy(KEY, "volume", "db_data", 1, 2, Instant.EPOCH, use), role));
    }

    @Test
    void a_local_volume_becomes_a_network_volume_only_if_its_node_continues() throws Exception {
        directives.add(check("local", "data"));
        stored(Use.PRIMARY, Role.CURRENT);
        bindings.add(new StateBinding(KEY, 0, "A", List.of(), "", StateBinding.Start.EXISTING));
        assertThatThrownBy(() -> check("network", "data"))
                .hasMessageContaining("db_data cannot become a network volume");

        running.add(new Running(KEY, "1", "ACTIVE", ""));
        assertThatCode(() -> check("network", "data")).doesNotThrowAnyException();

        // As when its node is in maintenance.
        chosen = "B";
        assertThatThrownBy(() -> check("network", "data")).hasMessageContaining("would start without its data");
        assertThatCode(() -> check("network", "other")).doesNotThrowAnyException();
        assertThatCode(() -> check("local", "data")).doesNotThrowAnyException();
    }

    @Test
    void the_volume_of_an_undeployed_container_does_not_become_an_empty_shared_one() {
        stored(Use.PRIMARY, Role.CURRENT);
        Map<String, Object> volume = Map.of("kind", "local", "source", "data", "target", "/data", "shared", true);
        Map<String, Object> fields = Map.of("name", "db", "image", "redis", "volumes", List.of(volume));
        assertThatThrownBy(() -> changes.check(directing.changed(fields, true), Optional.empty()))
                .hasMessageContaining("without the data of db_data");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_shared_volume_that_nobody_mounts_does_not_become_an_empty_own_one(boolean isMounted) {
        String name = Volume.sharedOwner("default") + "_data";
        copies.add(new Located(
                "A", "oak", true, new StateCopy(KEY, "volume", name, 1, 2, Instant.EPOCH, Use.PRIMARY), Role.CURRENT));
        if (isMounted) {
            Map<String, Object> volume = Map.of("kind", "local", "source", "data", "target", "/data", "shared", true);
            Map<String, Object> fields = Map.of("name", "other", "image", "redis", "volumes", List.of(volume));
            directives.add(directing.directive(directing.changed(fields, true)));
            assertThatCode(() -> check("local", "data")).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(() -> check("local", "data")).hasMessageContaining("without the data of " + name);
        }
    }

    @ParameterizedTest
    @CsvSource({"db_data, true, true", "db.0_data, false, true", "db.1_data, true, false", "db_data, false, false"})
    void an_undeployed_container_does_not_leave_its_data_by_becoming_stateful_or_the_reverse(
            String stored, boolean stateful, boolean isRefused) {
        var copy = new StateCopy(KEY, "volume", stored, 1, 2, Instant.EPOCH, Use.PRIMARY);
        copies.add(new Located("A", "oak", true, copy, Role.CURRENT));
        var volumes = List.of(Map.of("kind", "local", "source", "data", "target", "/data"));
        Map<String, Object> fields = Map.of("name", "db", "image", "redis", "stateful", stateful, "volumes", volumes);
        var verdict = assertThatCode(() -> changes.check(directing.changed(fields, true), Optional.empty()));
        if (isRefused) {
            verdict.hasMessageContaining("without the data of " + stored);
        } else {
            verdict.doesNotThrowAnyException();
        }
    }

    @Test
    void the_network_volume_of_an_undeployed_container_does_not_become_local() {
        stored(Use.CACHE, Role.CACHE);
        assertThatThrownBy(() -> check("local", "data")).hasMessageContaining("cannot become a local volume");
        assertThatCode(() -> check("network", "data")).doesNotThrowAnyException();
    }

    @Test
    void the_working_copy_of_an_older_version_is_no_local_volume() {
        stored(Use.PRIMARY, Role.CURRENT);
        assertThatCode(() -> check("network", "data")).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stored as       | use     | role    | wanted     | GiB | refusal
            replicated volume | IN_SYNC | CURRENT | local      |     | is a replicated volume
            replicated volume | IN_SYNC | CURRENT | network    |     | is a replicated volume
            replicated volume | IN_SYNC | CURRENT | replicated | 2   | set sizeGiB to 3 or more
            volume            | PRIMARY | CURRENT | replicated | 2   | set sizeGiB to 3 or more
            volume            | CACHE   | CACHE   | replicated | 3   | Make it a local volume first
            """)
    void a_replicated_volume_neither_shrinks_nor_leaves_its_data(
            String storedAs, Use use, Role role, String kind, Integer size, String refusal) {
        var copy = new StateCopy(KEY, storedAs, "db_data", 1, (2L << 30) + 1, Instant.EPOCH, use);
        copies.add(new Located("A", "oak", true, copy, role));
        String volume = "{'name': 'db', 'image': 'a', 'volumes': [{'source': 'data', 'target': '/d', 'kind': '%s'%s}]}"
                .formatted(kind, size == null ? "" : ", 'sizeGiB': " + size);
        Document wanted = directing.changed(Document.fieldsOf(volume.replace('\'', '"')), true);

        assertThatThrownBy(() -> changes.check(wanted, Optional.empty())).hasMessageContaining(refusal);
    }
}
