package network.mycelium.containers.core.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Port;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each rule for a user's file: the values at its limits are accepted, and the next ones are refused by field.
class DocumentValidationTest {
    /// @param fields in JSON with single quotes; they replace the name or the image if they have one
    private static Document document(String fields) {
        Map<String, Object> all = new LinkedHashMap<>(Map.of("name", "web", "image", "nginx"));
        all.putAll(Document.fieldsOf("{%s}".formatted(fields.replace('\'', '"'))));
        return Document.of(all);
    }

    private static Deployment read(String fields) {
        Document document = document(fields);
        assertThat(document.unknown()).isEmpty();
        return document.deployment();
    }

    private static void assertRefused(String fields, String path) {
        assertThatThrownBy(() -> document(fields))
                .as(fields)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(path + ": ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            replicas                     | 'replicas': %d                              | 0 | 1000
            stopSeconds                  | 'stopSeconds': %d                           | 0 | 3600
            ports[0].port                | 'ports': [{'port': %d}]                     | 1 | 65535
            ports[0].target              | 'ports': [{'port': 1, 'target': %d}]        | 1 | 65535
            resources.memoryMiB          | 'resources': {'memoryMiB': %d}              | 4 | 1073741824
            resources.processors         | 'resources': {'processors': %d}             | 0 | 4096
            resources.processes          | 'resources': {'processes': %d}              | 1 | 4194304
            health.port                  | 'health': {'port': %d}                      | 1 | 65535
            health.failures              | 'health': {'port': 1, 'failures': %d}       | 1 | 1000
            health.startSeconds          | 'health': {'port': 1, 'startSeconds': %d}   | 0 | 86400
            update.canaries              | 'update': {'canaries': %d}                  | 0 | 1000
            update.wavePercent           | 'update': {'wavePercent': %d}               | 1 | 100
            update.windowSeconds         | 'update': {'windowSeconds': %d}             | 0 | 86400
            endpoint.retries             | 'endpoint': {'retries': %d}                 | 0 | 100
            endpoint.replicas[0].number  | 'endpoint': {'replicas': [{'number': %d}]}  | 1 | 1000
            placement.most               | 'placement': {'most': %d}                   | 0 | 1000
            machine.diskGiB              | 'machine': {'diskGiB': %d}                  | 0 | 512
            """)
    void a_number_has_a_range(String path, String fields, long least, long most) {
        assertThat(read(fields.formatted(least))).isNotEqualTo(read(fields.formatted(most)));
        assertRefused(fields.formatted(least - 1), path);
        assertRefused(fields.formatted(most + 1), path);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            name                        | 'name': ''
            name                        | 'name': 'web-'
            name                        | 'name': 'web.shop'
            namespace                   | 'namespace': 'a_b'
            image                       | 'image': ''
            image                       | 'image': '-nginx'
            image                       | 'image': 'nginx latest'
            directory                   | 'directory': 'srv'
            user                        | 'user': 'a:b:c'
            stopSignal                  | 'stopSignal': 'term'
            environment                 | 'environment': {'A=B': 'c'}
            command                     | 'command': 'sh'
            restart                     | 'restart': 'sometimes'
            ports                       | 'ports': [{'name': 'a', 'port': 1}, {'name': 'a', 'port': 2}]
            ports[0]                    | 'ports': ['80/sctp']
            ports[0].port               | 'ports': [{'target': 80}]
            ports[0].name               | 'ports': [{'name': 'sixteen-letters-x', 'port': 1}]
            volumes[0].source           | 'volumes': [{'kind': 'local', 'target': '/a'}]
            volumes[0].source           | 'volumes': [{'kind': 'memory', 'source': '/', 'target': '/a'}]
            volumes[0].source           | 'volumes': [{'kind': 'host', 'source': '/a/../etc', 'target': '/a'}]
            volumes[0].source           | 'volumes': [{'source': '../a', 'target': '/a'}]
            volumes[0].target           | 'volumes': [{'target': '/'}]
            volumes[0].target           | 'volumes': [{'source': 'a'}]
            secrets[0].name             | 'secrets': [{'variable': 'A'}]
            secrets[0].variable         | 'secrets': [{'name': 'a', 'variable': '1A'}]
            secrets[0].file             | 'secrets': [{'name': 'a', 'variable': 'A', 'file': '/a'}]
            config[0].signal            | 'config': [{'name': 'a', 'signal': 'hup'}]
            health                      | 'health': {'kind': 'command'}
            health.path                 | 'health': {'port': 1, 'path': 'ready'}
            health.intervalSeconds      | 'health': {'port': 1, 'intervalSeconds': 0}
            placement.prefer[0].members | 'placement': {'prefer': [{'weight': 1}]}
            endpoint.replicas[0].number | 'endpoint': {'replicas': [{'weight': 2}]}
            endpoint.replicas[0].ports  | 'endpoint': {'replicas': [{'number': 1, 'ports': ['a']}]}
            access.services             | 'access': {'services': ['a.b.c']}
            replicas                    | 'singleton': true, 'replicas': 'all'
            volumes                     | 'machine': {}, 'volumes': []
            machine.userDataSecret      | 'machine': {'userDataSecret': 'db-password'}
            assigned.diskOrder          | 'machine': {}, 'assigned': {'diskOrder': '../a:1'}
            driver                      | 'driver': 'Wasm'
            driver                      | 'driver': 'vm'
            driver                      | 'driver': 'container', 'machine': {}
            driverOptions               | 'driverOptions': {'a': 'b'}
            machine                     | 'driver': 'wasm', 'machine': {}
            volumes                     | 'driver': 'wasm', 'volumes': [{'source': 'a', 'target': '/a'}]
            secrets                     | 'driver': 'wasm', 'secrets': ['a']
            config                      | 'driver': 'wasm', 'config': ['a']
            health                      | 'driver': 'wasm', 'health': {'port': 80}
            singleton                   | 'driver': 'wasm', 'singleton': true
            """)
    void an_invalid_value_is_refused_with_its_path(String path, String fields) {
        assertRefused(fields, path);
    }

    @Test
    void name_and_namespace_share_one_limit() {
        String fields = "'name': '%s', 'namespace': 'ab'";
        assertThat(read(fields.formatted("a".repeat(60))).replicaName(1000))
                .hasSize(63)
                .endsWith("-1000");
        assertRefused(fields.formatted("a".repeat(61)), "name");
    }

    @Test
    void one_number_may_be_a_tcp_and_a_udp_port() {
        assertThat(read("'ports': ['53/udp', '53:5353']").ports())
                .containsExactly(new Port("", 53, 53, Port.Protocol.UDP), new Port("", 53, 5353, Port.Protocol.TCP));
    }

    @Test
    void the_default_health_check_is_the_images_and_then_the_first_tcp_port() {
        String ports = "'ports': ['53/udp', '80:8080']";
        String image = ", 'imageHealth': {'command': ['ok']}";
        assertThat(read("'ports': ['53/udp']").health()).isEmpty();
        assertThat(read(ports).health().orElseThrow().port()).isEqualTo(8080);
        assertThat(read(ports + image).health().orElseThrow().command()).containsExactly("ok");
        assertThat(read(ports + image + ", 'health': {'path': '/up'}")
                        .health()
                        .orElseThrow()
                        .path())
                .isEqualTo("/up");
    }

    @Test
    void only_a_writer_of_a_network_volume_is_a_singleton() {
        String volume = "'volumes': [{'kind': 'network', 'source': 'a', 'target': '/a', 'readOnly': %b}]";
        assertThat(read(volume.formatted(false)).singleton()).isTrue();
        assertThat(read(volume.formatted(true) + ", 'replicas': 3").singleton()).isFalse();
    }

    @Test
    void a_secret_and_a_volume_cannot_share_a_path() {
        assertThatThrownBy(() -> document("'secrets': ['a'], 'volumes': [{'target': '/run/secrets/a'}]"))
                .hasMessageContaining("/run/secrets/a");
    }

    @Test
    void a_built_in_driver_does_not_change_the_identity_of_a_container() {
        assertThat(read("").driver().name()).isEqualTo("container");
        assertThat(read("'machine': {}").driver().name()).isEqualTo("vm");
        assertThat(read("'driver': 'container'").container())
                .isEqualTo(read("").container())
                .doesNotContain(read("").driver());
    }

    @Test
    void another_driver_or_other_options_replace_the_replicas() {
        assertThat(Stream.of("", "'driver': 'wasm'", "'driver': 'wasm', 'driverOptions': {'fuel': '9'}")
                        .map(fields -> read(fields).container()))
                .doesNotHaveDuplicates();
    }
}
