package network.mycelium.containers.core.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mycelium.containers.core.Companion.VolumeMount;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Health;
import network.mycelium.containers.core.Requests;
import network.mycelium.containers.core.Volume;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodReaderTest {
    private static Deployment read(String fields) {
        Document document = Document.parse(
                "{'name': 'web', 'image': 'a', %s}".formatted(fields).replace('\'', '"'));
        assertThat(document.unknown()).isEmpty();
        return document.deployment();
    }

    @Test
    void a_replica_reserves_its_running_containers_or_its_largest_init_container() {
        Deployment pod = read("""
                'resources': {'memoryMiB': 'unlimited', 'requests': {'memoryMiB': 100, 'processors': 0.5}},
                'sidecars': [{'name': 's', 'image': 'b', 'resources': {'memoryMiB': 32, 'processors': 0.25}}],
                'initContainers': [{'name': 'i', 'image': 'a', 'resources': {'memoryMiB': 64, 'processors': 2}}]
                """);
        assertThat(pod.resources().memoryMiB()).isZero();
        assertThat(pod.requests()).isEqualTo(new Requests(132, 2));
        assertThat(pod.images()).containsExactly("a", "b");
        assertThat(read("'resources': {'memoryMiB': 512}").requests()).isEqualTo(new Requests(512, 0));
    }

    @Test
    void containers_share_a_volume_by_its_name_and_all_volumes_belong_to_the_deployment() {
        Deployment pod = read("""
                'volumes': [{'kind': 'memory', 'source': 'site', 'target': '/www', 'readOnly': true},
                            {'kind': 'host', 'source': '/srv', 'target': '/srv', 'readOnly': true}],
                'sidecars': [{'name': 's', 'image': 'b', 'volumes': [
                  {'kind': 'memory', 'source': 'site', 'target': '/out'},
                  {'kind': 'host', 'source': '/srv', 'target': '/srv'},
                  {'source': 'data', 'target': '/data'}]}]
                """);
        assertThat(pod.pod().sidecars().getFirst().mounts())
                .containsExactly(
                        new VolumeMount("/www", "/out", false),
                        new VolumeMount("/.companions/s/srv", "/srv", false),
                        new VolumeMount("/.companions/s/data", "/data", false));
        assertThat(pod.volumes()).extracting(Volume::readOnly).containsExactly(true, true, false, false);
        assertThat(pod.hasLocalVolume()).isTrue();
    }

    @Test
    void probes_replace_every_implied_check() {
        Deployment pod = read("'ports': [80], 'imageHealth': {'command': ['x']}, 'probes': {'readiness': {}}");
        assertThat(pod.health()).isEmpty();
        assertThat(pod.pod().probes().readiness().map(Health::port)).contains(80);
        assertThat(pod.pod().probes().liveness()).isEmpty();
    }

    @Test
    void any_port_proves_health_only_if_the_ports_are_those_of_the_image() {
        String exposed = "'x-image-ports': ['53/udp', '80/tcp', '443/tcp'], ";
        Health hinted = read(exposed + "'ports': ['53/udp', '80/tcp', '443/tcp']")
                .health()
                .orElseThrow();
        assertThat(hinted.port()).isEqualTo(80);
        assertThat(hinted.otherPorts()).containsExactly(443);
        assertThat(read(exposed + "'ports': [80, 443]").health().orElseThrow().otherPorts())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            probes                       | 'health': {'port': 1}, 'probes': {}
            probes.liveness              | 'probes': {'liveness': {}}
            initContainers[0].probes     | 'initContainers': [{'name': 'i', 'image': 'a', 'probes': {}}]
            sidecars[1].name             | 'sidecars': [{'name': 's', 'image': 'a'}, {'name': 's', 'image': 'a'}]
            sidecars[0].image            | 'sidecars': [{'name': 's'}]
            resources.requests.memoryMiB | 'resources': {'requests': {'memoryMiB': 257}}
            resources.memoryMiB          | 'machine': {}, 'resources': {'memoryMiB': 'unlimited'}
            init                         | 'machine': {}, 'init': true
            sysctls                      | 'sysctls': {'vm.swappiness': '1'}
            ulimits                      | 'ulimits': {'files': {'soft': 1, 'hard': 1}}
            ulimits.nofile.soft          | 'ulimits': {'nofile': {'soft': -1, 'hard': 1}}
            extraHosts.db                | 'extraHosts': {'db': '10.0.0.256'}
            security.dropCapabilities    | 'security': {'dropCapabilities': ['chown']}
            """)
    void an_invalid_field_is_refused_by_its_path(String path, String fields) {
        assertThatThrownBy(() -> read(fields)).hasMessageStartingWith(path + ":");
    }
}
