package network.mycelium.mycorrhiza.provider.mesh.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.MeshProfile;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Capacities;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources.Usage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeshSettingsTest {
    private static final PeerId SELF = PeerId.ofPublicKey(new byte[] {1});
    private static final Capacities HOST = new Capacities(8_000, 0, 4L << 30, 1L << 40, 0, 0, 0, "ssd", 0);

    private static MeshSettings settings(Map<String, Object> values, Map<String, String> labels) {
        var config = (MeshConfig) Proxy.newProxyInstance(
                MeshConfig.class.getClassLoader(),
                new Class<?>[] {MeshConfig.class},
                (_, method, _) -> values.getOrDefault(method.getName(), method.getDefaultValue()));
        return new MeshSettings(SELF, config, labels);
    }

    @Test
    void the_type_alone_gives_its_presets() {
        for (NodeType type : NodeType.values()) {
            assertThat(settings(Map.of("type", type.text()), Map.of()).profile(HOST, List.of()))
                    .isEqualTo(MeshProfile.of(NodeCard.of(SELF, type).withCapacities(HOST)));
        }
    }

    @Test
    void settings_override_presets_and_labels_but_never_raise_a_capacity() {
        MeshProfile profile = settings(
                        Map.of(
                                "region",
                                "eu",
                                "links",
                                1,
                                "max_connections",
                                3,
                                "link_bandwidth",
                                "1MiB",
                                "cpu_capacity",
                                2,
                                "memory_capacity",
                                "64GiB",
                                "card_seconds",
                                5,
                                "specializations",
                                new String[] {" gpu", ""},
                                "interests",
                                new String[] {"vision"}),
                        Map.of("region", "us", "datacenter", "fra1"))
                .profile(HOST, List.of("audio"));
        var card = new NodeCard(
                SELF,
                NodeType.GENESIS_HIVE,
                new NodeCard.Location("eu", "fra1"),
                new Capacities(2_000, 0, 4L << 30, 1L << 40, 0, 0, 0, "ssd", 0),
                3,
                List.of("gpu"),
                List.of("audio", "vision"),
                List.of());
        assertThat(profile).isEqualTo(new MeshProfile(card, 1, 1 << 20, Duration.ofSeconds(5)));
    }

    @Test
    void each_invalid_setting_is_reported_and_its_preset_applies() {
        MeshSettings settings = settings(
                Map.of(
                        "type",
                        "hive",
                        "region",
                        "two words",
                        "links",
                        5,
                        "max_connections",
                        -1,
                        "link_bandwidth",
                        "fast",
                        "interests",
                        new String[] {"a b"}),
                Map.of());
        assertThat(settings.problems().keySet().stream().map(key -> key.replace(MeshSettings.PID + "/", "")))
                .containsExactlyInAnyOrder("type", "region", "links", "max.connections", "link.bandwidth", "interests");
        assertThat(settings.profile(HOST, List.of()))
                .isEqualTo(settings(Map.of(), Map.of()).profile(HOST, List.of()));
    }

    @Test
    void followed_interests_stay_when_those_of_the_settings_do_not_fit() {
        List<String> followed = IntStream.range(0, NodeCard.MAX_INTERESTS)
                .mapToObj(i -> "subject" + i)
                .toList();
        MeshSettings settings = settings(Map.of("interests", new String[] {"vision"}), Map.of());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings.profile(HOST, followed))
                .withMessageContaining("64");
        assertThat(settings.fitted(HOST, followed).card().interests()).containsExactlyInAnyOrderElementsOf(followed);
        assertThat(settings.problems()).containsOnlyKeys(MeshSettings.PID + "/interests");
    }

    @Test
    void reserved_capacity_counts_as_used_and_the_disk_is_measured(@TempDir Path temp) {
        var capacities = new HostCapacities(() -> Map.of(Resource.MEMORY, new Usage(1_000, 1_000)), temp);
        capacities.measureStorage();
        Capacities read = capacities.read();
        assertThat(read.memoryBytes()).isEqualTo(1_000);
        assertThat(read.memoryUsage()).isOne();
        assertThat(read.storageSpeed()).isPositive();
        assertThat(temp).isEmptyDirectory();
    }
}
