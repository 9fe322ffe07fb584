package network.mycelium.containers.core.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Health.Kind;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.Port.Protocol;
import network.mycelium.containers.core.ServiceClass;
import network.mycelium.containers.core.Update.Strategy;
import network.mycelium.containers.core.Volume;
import network.mycelium.support.json.FieldException;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What people write is understood, and what makes no sense is told with the field that it stands in.
class DocumentTest {
    private static final String WHOLE = """
            {"name": "web", "namespace": "shop", "revision": 7, "address": "10.96.0.16",
             "image": "registry.example/web:1.2@sha256:%s", "replicas": 3, "class": "critical-infrastructure",
             "command": ["/web"], "arguments": ["-v"], "environment": {"LANG": "C"}, "directory": "/srv", "user": "7:7",
             "ports": [80, "443:8443", "53/udp", {"name": "admin", "port": 81, "target": 8081}],
             "resources": {"memoryMiB": 64, "processors": 0.5, "devices": ["gpu"]},
             "volumes": [{"target": "/tmp"}, {"kind": "host", "source": "/srv/web", "target": "/data", "readOnly": true}],
             "config": ["site"], "secrets": [{"name": "key", "variable": "KEY"}],
             "health": {"path": "/ready"}, "restart": "on-failure", "placement": {"labels": {"zone": "a"}},
             "update": {"strategy": "blue-green"}, "endpoint": {"balance": "round-robin"},
             "access": {"services": ["shop"]}, "security": {"readOnly": true}, "labels": {"team": "shop"}}
            """.formatted("ab".repeat(32));

    @Test
    void a_vm_has_longer_to_start_than_a_container() {
        var document = "{\"name\": \"web\", \"image\": \"web\", \"ports\": [80]%s}";
        Deployment container = Document.parse(document.formatted("")).deployment();
        Deployment vm = Document.parse(document.formatted(", \"machine\": {}")).deployment();
        assertThat(container.health().orElseThrow().startSeconds()).isEqualTo(60);
        assertThat(vm.health().orElseThrow().startSeconds()).isEqualTo(600);
    }

    @Test
    void what_a_replica_takes_must_be_able_to_hold() {
        Map.of(
                        "\"replicas\": [{\"weight\": 2}]", "endpoint.replicas[0].number",
                        "\"replicas\": [{\"number\": 1, \"ports\": [\"write\"]}]",
                                "requires the selection operation-specific",
                        "\"selection\": \"operation-specific\", \"replicas\": [{\"number\": 1, \"ports\": [\"write\"]}]",
                                "no port has the name")
                .forEach((endpoint, fault) -> assertThatThrownBy(() -> Document.parse(
                                "{\"name\": \"a\", \"image\": \"a\", \"endpoint\": {%s}}".formatted(endpoint)))
                        .hasMessageContaining(fault));
    }

    @Test
    void a_name_and_an_image_are_enough() {
        Deployment deployment =
                Document.parse("{\"name\": \"nginx\", \"image\": \"nginx\"}").deployment();
        assertThat(deployment.replicas()).isEqualTo(1);
        assertThat(deployment.instance()).isEqualTo("nginx");
        assertThat(deployment.key()).isEqualTo("nginx.default");
        assertThat(deployment.serviceClass()).isEqualTo(ServiceClass.USER_APPLICATION);
        assertThat(deployment.health()).isEmpty();
        assertThat(deployment.resources().memoryMiB()).isPositive();
    }

    @Test
    void all_that_can_be_said_is_read() {
        Document document = Document.parse(WHOLE);
        Deployment web = document.deployment();
        assertThat(document.unknown()).isEmpty();
        assertThat(web.instance()).isEqualTo("web.shop");
        assertThat(web.ports())
                .containsExactly(
                        new Port("", 80, 80, Protocol.TCP),
                        new Port("", 443, 8443, Protocol.TCP),
                        new Port("", 53, 53, Protocol.UDP),
                        new Port("admin", 81, 8081, Protocol.TCP));
        assertThat(web.health()).hasValueSatisfying(health -> {
            assertThat(health.kind()).isEqualTo(Kind.HTTP);
            assertThat(health.port()).isEqualTo(80);
        });
        assertThat(web.config().getFirst().file()).isEqualTo("/run/config/site");
        assertThat(web.access().services()).containsExactly("shop.default");
        assertThat(web.update().strategy()).isEqualTo(Strategy.BLUE_GREEN);
        assertThat(Document.parse(document.text())).isEqualTo(document);
    }

    @Test
    void a_virtual_machine_runs_once_and_has_memory_for_a_system() {
        Deployment web = Document.parse(
                        "{\"name\": \"web\", \"image\": \"debian\", \"machine\": {\"userData\": \"#!/bin/sh\"}}")
                .deployment();
        assertThat(web.singleton()).isTrue();
        assertThat(web.hasCopy()).isFalse();
        assertThat(web.resources().memoryMiB()).isEqualTo(512);
        assertThat(web.machine())
                .hasValueSatisfying(machine -> assertThat(machine.userData()).isEqualTo("#!/bin/sh"));
    }

    @Test
    void what_is_not_known_is_named_and_kept() {
        Document document = Document.parse("""
                {"name": "a", "image": "b", "replica": 3, "ports": [{"port": 80, "speed": 1}], "x-kubernetes": {"kind": "Pod"}}
                """);
        assertThat(document.unknown()).containsExactly("ports[0].speed", "replica (replicas is known)");
        Document changed = document.with("replicas", 5);
        assertThat(changed.deployment().replicas()).isEqualTo(5);
        assertThat(changed.fields()).containsEntry("replica", 3L).containsEntry("x-kubernetes", Map.of("kind", "Pod"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'name': 'Web'                                             | name: \"Web\" is not a DNS label",
                "'replicas': 1001                                          | replicas: 1001 is not a whole number from 0",
                "'replicas': 'some'                                        | replicas: some is not a whole number",
                "'singleton': true, 'replicas': 2                          | replicas: a singleton has one replica",
                "'replicas': 2, 'volumes': [{'kind': 'network', 'source': 'a', 'target': '/a'}] | replicas: only one container",
                "'ports': [80, 70000]                                      | ports[1].port: 70000 is not a whole number",
                "'ports': [80, '80:81']                                    | ports: port 80, or its name, is listed twice",
                "'ports': ['http']                                         | ports[0]: http is not a port, such as 80",
                "'ports': 80                                               | ports: this must be a list",
                "'class': 'vital'                                          | class: \"vital\" is none of critical-infra",
                "'environment': {'DB_PASSWORD': 'x'}                       | environment.DB_PASSWORD: this looks secret",
                "'environment': {'A': 1}                                   | environment.A: this must be text",
                "'volumes': [{'source': '/', 'target': '/a'}]              | volumes[0].source: \"/\" is not a name",
                "'volumes': [{'target': '/a/../b'}]                        | volumes[0].target: \"/a/../b\" is not an abs",
                "'volumes': [{'target': '/a'}, {'target': '/a'}]           | Two mounts have the target /a",
                "'resources': {'memoryMiB': 1}                             | resources.memoryMiB: 1 is not a whole number",
                "'resources': {'devices': ['/dev/../etc/passwd']}          | resources.devices: /dev/../etc/passwd is",
                "'health': {'kind': 'http'}                                | health: this needs a command, or a port",
                "'address': '10.96.0.300'                                  | address: \"10.96.0.300\" is not an IPv4",
                "'security': {'capabilities': ['root']}                    | security.capabilities: root is not a cap",
                "'machine': {}, 'replicas': 2                              | replicas: a VM has one disk",
                "'machine': {}, 'command': ['sh']                          | command: a VM does not support",
                "'machine': {'keys': ['mine']}                             | machine.keys: mine is not an SSH public key",
                "'machine': {'diskGiB': 513}                               | machine.diskGiB: 513 is not a whole number",
                "'update': 'now'                                           | update: this must be an object",
            })
    void a_fault_is_told_with_its_place(String fields, String said) {
        String name = fields.contains("'name'") ? "" : "'name': 'web', ";
        String json = "{%s'image': 'nginx', %s}".formatted(name, fields).replace('\'', '"');
        assertThatThrownBy(() -> Document.parse(json))
                .isInstanceOf(FieldException.class)
                .hasMessageStartingWith(said);
    }

    @Test
    void a_document_that_no_directive_could_carry_is_refused() {
        String long_ = "x".repeat(4000);
        Document document = Document.parse("{\"name\": \"a\", \"image\": \"b\"}");
        assertThatThrownBy(() -> document.with("arguments", List.of(long_, long_, long_, long_)))
                .hasMessageContaining("at most 15360 bytes");
    }

    @Test
    void whatever_is_thrown_at_it_is_a_document_or_refused() {
        var random = new Random(Seeds.first());
        String alphabet = "{}[]\",:0123456789-.eE\\u truefalsnx/'@\u0000é";
        int documents = 0;
        for (int i = 0; i < Seeds.rounds("mutations", 20_000); i++) {
            var text = new StringBuilder(WHOLE);
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                int at = random.nextInt(text.length());
                switch (random.nextInt(3)) {
                    case 0 -> text.setCharAt(at, alphabet.charAt(random.nextInt(alphabet.length())));
                    case 1 -> text.delete(at, Math.min(text.length(), at + 1 + random.nextInt(20)));
                    default -> text.insert(at, text.substring(at, Math.min(text.length(), at + random.nextInt(40))));
                }
            }
            try {
                Document read = Document.parse(text.toString());
                assertThat(Document.parse(read.text())).isEqualTo(read);
                documents++;
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
        assertThat(documents).isPositive();
    }

    @Test
    void a_path_that_the_image_declares_gets_a_volume_unless_one_is_mounted_there() {
        Deployment deployment = Document.parse("""
                {"name": "db", "image": "a", "security": {"readOnly": true}, "volumes": [{"target": "/tmp"}],
                 "imageVolumes": ["/tmp/", "var/lib/db", "/var/lib-db"]}""").deployment();
        assertThat(deployment.volumes())
                .extracting(Volume::target)
                .containsExactly("/tmp", "/var/lib/db", "/var/lib-db");
        assertThat(deployment.volumes())
                .extracting(Volume::source)
                .contains("image-var-lib-db")
                .doesNotHaveDuplicates();
        assertThat(deployment.hasLocalVolume()).isTrue();
    }
}
