package network.mycelium.containers.provider.compose.translate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.compose.TestProject;
import network.mycelium.containers.provider.compose.translate.ComposeKeys.Treatment;
import network.mycelium.node.command.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TranslatorTest {
    private static Object json(String text) {
        return JsonText.parse(text.replace('\'', '"'));
    }

    @Test
    void a_bare_service_has_the_defaults_of_docker() {
        assertThat(TestProject.web("").document("web").fields()).isEqualTo(json("""
                {'name': 'web', 'namespace': 'shop', 'image': 'nginx', 'access': {'namespaces': ['shop']},
                 'restart': 'on-failure', 'probes': {}, 'labels': {'com.docker.compose.project': 'shop'},
                 'resources': {'memoryMiB': 'unlimited', 'processes': 4194304,
                               'requests': {'memoryMiB': 0, 'processors': 0.0}}}"""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            command: a 'b c' | arguments | ['a', 'b c']
            {entrypoint: [], command: a} | command | ['a']
            restart: no | restart | 'never'
            stop_grace_period: 1m30s | stopSeconds | 90
            scale: 3 | replicas | 3
            deploy: {mode: global} | replicas | 'all'
            deploy: {mode: replicated-job, replicas: 2} | job | {'parallelism': 2}
            deploy: {endpoint_mode: dnsrr} | headless | true
            {container_name: My_Web, hostname: h.example} | aliases | ['my_web', 'h.example']
            {ports: ['8080:80'], expose: [80, 81]} | ports | [{'port': 80, 'published': 8080}, {'port': 81}]
            ports: ['127.0.0.1:5:53'] | ports | [{'port': 53, 'published': 5, 'publishedAddress': '127.0.0.1'}]
            volumes: ['/a:/b:ro'] | volumes | [{'kind': 'host', 'source': '/a', 'target': '/b', 'readOnly': true}]
            tmpfs: /run | volumes | [{'kind': 'memory', 'target': '/run'}]
            {cap_drop: [all], read_only: yes} | security | {'dropCapabilities': ['ALL'], 'readOnly': true}
            security_opt: ['no-new-privileges:true'] | security | {'noNewPrivileges': true}
            security_opt: ['apparmor:unconfined'] | security | {'appArmor': false}
            ulimits: {memlock: -1} | ulimits | {'memlock': {'soft': -1, 'hard': -1}}
            extra_hosts: ['h:host-gateway'] | extraHosts | {'h': 'host-gateway'}
            shm_size: 1gb | shmMiB | 1024
            pre_stop: [command: nginx -s quit] | preStop | ['nginx', '-s', 'quit']
            deploy: {placement: {constraints: [node.labels.a.b == c]}} | placement | {'labels': {'a.b': 'c'}}
            deploy: {replicas: 4, update_config: {parallelism: 2}} | update | {'canaries': 2, 'wavePercent': 50}
            x-mycelium: {class: client-service} | class | 'client-service'
            """)
    void a_key_becomes_its_field(String keys, String field, String value) {
        Document web =
                TestProject.web(keys.startsWith("{") ? "<<: " + keys : keys).document("web");

        assertThat(web.fields().get(field)).isEqualTo(json(value));
    }

    @Test
    void limits_cap_and_only_reservations_reserve() {
        Deployment web = TestProject.web(
                        "deploy: {resources: {limits: {memory: 1g, cpus: '0.5'}, reservations: {memory: 64m}}}")
                .document("web")
                .deployment();

        assertThat(web.resources().memoryMiB()).isEqualTo(1024);
        assertThat(web.resources().processors()).isEqualTo(0.5);
        assertThat(web.requests().memoryMiB()).isEqualTo(64);
        assertThat(web.requests().processors()).isZero();
    }

    @Test
    void a_health_check_is_a_readiness_probe_and_that_of_the_image_applies_without_one() {
        Document pinned = Document.of(Map.of(
                "name", "web", "image", "nginx:1", "imageHealth", Map.of("command", List.of("check"), "failures", 3)));
        Function<String, Object> probes = keys -> TestProject.web(keys)
                .translate()
                .getFirst()
                .withImage(pinned)
                .fields()
                .get("probes");

        assertThat(probes.apply("healthcheck: {test: a || b, interval: 1500ms, timeout: 2500ms}"))
                .isEqualTo(json("""
                {'readiness': {'command': ['/bin/sh', '-c', 'a || b'],
                               'intervalSeconds': 1.5, 'timeoutSeconds': 2.5}}"""));
        assertThat(probes.apply("healthcheck: {retries: 9}"))
                .isEqualTo(json("{'readiness': {'command': ['check'], 'failures': 9}}"));
        assertThat(probes.apply("healthcheck: {disable: true}")).isEqualTo(Map.of());
    }

    @Test
    void dependencies_come_first_and_networks_decide_who_connects() {
        var project = new TestProject("""
                services:
                  proxy: {image: a, networks: [front], depends_on: [my_app]}
                  my_app:
                    image: a
                    networks: [front, back]
                    depends_on: {db: {condition: service_healthy}, migrate: {condition: service_completed_successfully}}
                  migrate: {image: a, networks: [back], restart: 'on-failure:2'}
                  db: {image: a, networks: [back]}
                networks: {front: , back: }
                """);

        assertThat(project.translate())
                .extracting(one -> one.document().deployment().name())
                .containsExactly("db", "migrate", "my-app", "proxy");
        assertThat(project.document("my-app").fields())
                .containsEntry("dependsOn", Map.of("db", "healthy", "migrate", "completed"))
                .containsEntry("aliases", List.of("my_app"));
        assertThat(project.document("migrate").fields()).containsEntry("job", Map.of("retries", 2L));
        assertThat(project.document("db").deployment().access().services())
                .containsExactly("db.shop", "migrate.shop", "my-app.shop");
    }

    @Test
    void a_named_volume_belongs_to_the_project_unless_each_replica_requires_its_own() {
        var project = new TestProject("""
                services:
                  db: {image: a, volumes: ['data:/data']}
                  agent: {image: a, volumes: ['data:/data'], deploy: {mode: global}}
                  moving: {image: a, volumes: ['files:/data']}
                volumes: {data: , files: {x-mycelium: {kind: network}}}
                """);

        assertThat(project.document("db").fields().get("volumes"))
                .isEqualTo(json("[{'kind': 'local', 'source': 'data', 'target': '/data', 'shared': true}]"));
        assertThat(project.document("agent").deployment().hasSharedVolume()).isFalse();
        assertThat(project.document("moving").fields().get("volumes"))
                .isEqualTo(json("[{'kind': 'network', 'source': 'files', 'target': '/data'}]"));
    }

    @Test
    void the_driver_replicated_makes_a_volume_that_one_service_mounts() {
        String file = """
                services:
                  db: {image: a, volumes: ['data:/data']}
                  %s
                volumes:
                  data: {driver: replicated, x-mycelium: {sizeGiB: 20}}
                """;

        assertThat(new TestProject(file.formatted("")).document("db").fields().get("volumes"))
                .isEqualTo(json("[{'kind': 'replicated', 'source': 'data', 'target': '/data', 'sizeGiB': 20}]"));
        assertThatThrownBy(
                        () -> new TestProject(file.formatted("other: {image: a, volumes: ['data:/data']}")).translate())
                .hasMessageContaining("only one service can mount the replicated volume data");
    }

    @Test
    void secret_variables_and_files_of_the_caller_are_stored_outside_of_the_document() {
        TestProject project = new TestProject("""
                services:
                  web:
                    image: a
                    environment:
                      DB_PASSWORD: hunter2
                      URL: postgres://u:hunter2@db
                      DB_PASSWORD_FILE: /run/secrets/key
                    volumes: ['./site.conf:/etc/site.conf:ro', './init:/init:ro']
                    secrets: [key]
                secrets: {key: {file: key.txt}}
                """)
                .file("site.conf", "gzip on;")
                .file("init/sql/a.sql", "select 1")
                .file("key.txt", "hunter3");
        Document web = project.document("web");

        assertThat(web.text()).doesNotContain("hunter");
        assertThat(web.deployment().program().environment()).containsOnlyKeys("DB_PASSWORD_FILE");
        assertThat(web.deployment().secrets())
                .extracting(one -> one.file() + one.variable() + "=" + project.stored.get(one.name()))
                .containsExactly("/run/secrets/key=hunter3", "DB_PASSWORD=hunter2", "URL=postgres://u:hunter2@db");
        assertThat(web.deployment().config())
                .extracting(one -> one.file() + "=" + project.stored.get(one.name()))
                .containsExactly("/etc/site.conf=gzip on;", "/init/sql/a.sql=select 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            privileged: true                  | privileged: not supported: name what the container requires in cap_add
            network_mode: host                | network_mode: not supported: a service has its own network; publish
            volumes: ['./src:/src']           | volumes[0]: containers cannot write to your files: add :ro
            volumes: ['./none:/a:ro']         | volumes[0]: there is no file /shop/none
            volumes: ['data:/data']           | volumes[0]: the top-level key volumes does not define "data"
            enviroment: {A: b}                | enviroment: unknown key. Did you mean environment?
            deploy: {resources: {limit: {}}}  | deploy.resources.limit: unknown key. Did you mean limits?
            mem_limit: much                   | mem_limit: expected a size
            working_dir: relative             | working_dir: directory:
            sysctls: {vm.swappiness: 1}       | sysctls.vm.swappiness: sysctls: vm.swappiness would change the host
            x-mycelium: {clas: a}             | x-mycelium.clas: a deployment has no field clas
            """)
    void what_cannot_be_honoured_is_refused_with_its_line(String key, String message) {
        assertThatThrownBy(TestProject.web(key)::translate)
                .hasMessageStartingWith("/shop/compose.yaml line 4, services.web." + message);
    }

    @Test
    void disabling_the_selinux_label_warns_of_the_option_that_does_it() {
        var project = TestProject.web("security_opt: ['label=disable']");

        project.translate();

        assertThat(project.warnings).anyMatch(line -> line.endsWith("apparmor=unconfined lifts the label"));
    }

    @Test
    void one_run_reports_the_faults_of_all_files_and_services() {
        var project = new TestProject("""
                services:
                  a_b: {image: a, ports: ['80:80'], privileged: false, tty: true}
                  a-b: {image: a}
                  c: {build: .}
                  d: {image: a, ports: ['80:80']}
                """, "services:\n  a_b:\n    pid: host\n");

        assertThatThrownBy(project::translate)
                .satisfies(fault -> assertThat(fault.getMessage().lines())
                        .extracting(line -> line.split(": ", 2)[0])
                        .containsExactly(
                                "/shop/2.yaml line 3, services.a_b.pid",
                                "/shop/compose.yaml line 4, services.c.build",
                                "/shop/compose.yaml line 3, services.a-b",
                                "/shop/compose.yaml line 5, services.d.ports"));
        assertThat(project.warnings)
                .contains("/shop/compose.yaml line 2, services.a_b.tty: ignored: the container gets no terminal");
    }

    @Test
    void the_manual_lists_each_key_with_its_treatment() throws IOException {
        List<String> page = Files.readAllLines(Path.of("../../docs/compose.md"));
        for (Treatment treatment : Treatment.values()) {
            String start = "| " + treatment.name().toLowerCase(Locale.ROOT) + " | ";
            String[] cells = page.stream()
                    .filter(line -> line.startsWith(start))
                    .findFirst()
                    .orElseThrow()
                    .replace("`", "")
                    .split("\\|", -1);

            assertThat(ComposeKeys.expand(cells[2]))
                    .containsExactlyInAnyOrderElementsOf(ComposeKeys.SERVICE.keys(treatment));
            assertThat(ComposeKeys.expand(cells[3]))
                    .containsExactlyInAnyOrderElementsOf(ComposeKeys.TOP.keys(treatment));
        }
    }
}
