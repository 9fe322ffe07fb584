package network.mycelium.containers.provider.compose.translate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.compose.TestProject;
import network.mycelium.node.command.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the keys of a service mean, by the Compose specification and `docs/compose.md`.
class ServiceKeysTest {
    private static TestProject project(String keys) {
        return new TestProject("""
                services:
                  web: {image: a, %s}
                  db: {image: a}
                  debug: {image: a, profiles: [dev]}
                """.formatted(keys));
    }

    private static void assertField(String keys, String path, String json) {
        Object value = project(keys).document("web").fields();
        for (String key : path.split("\\.", -1)) {
            value = ((Map<?, ?>) value).get(key);
        }
        assertThat(value).isEqualTo(JsonText.parse(json.replace('\'', '"')));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            command: a "" 'b"c' d\\ e             | arguments             | ['a', '', 'b\\"c', 'd e']
            command: sh -c 'a && b'               | arguments             | ['sh', '-c', 'a && b']
            command: [sleep, 1]                   | arguments             | ['sleep', '1']
            command: []                           | arguments             | []
            command: null                         | arguments             | null
            entrypoint: a -b, command: c          | command               | ['a', '-b']
            entrypoint: '', command: c            | command               | ['c']
            user: 1000:1000                       | user                  | '1000:1000'
            user: 0                               | user                  | '0'
            environment: [A=b=c, B=]              | environment           | {'A': 'b=c', 'B': ''}
            stop_grace_period: 1s500ms            | stopSeconds           | 2
            stop_grace_period: 0s                 | stopSeconds           | 0
            stop_signal: SIGUSR1                  | stopSignal            | 'SIGUSR1'
            cap_add: [net_admin, CAP_CHOWN]       | security.capabilities | ['CAP_NET_ADMIN', 'CAP_CHOWN']
            security_opt: [seccomp=unconfined]    | security.seccomp      | false
            security_opt: ['label:disable']       | security              | null
            sysctls: [net.core.somaxconn=1024]    | sysctls               | {'net.core.somaxconn': '1024'}
            ulimits: {nofile: {soft: 1, hard: 2}} | ulimits.nofile        | {'soft': 1, 'hard': 2}
            extra_hosts: ['a=[::1]', 'b:::2']     | extraHosts            | {'a': '::1', 'b': '::2'}
            extra_hosts: {a: 192.0.2.1}           | extraHosts            | {'a': '192.0.2.1'}
            """)
    void the_program_runs_as_in_docker(String keys, String field, String value) {
        assertField(keys, field, value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            test: [CMD, a, b]          | command         | ['a', 'b']
            test: [CMD-SHELL, a b]     | command         | ['/bin/sh', '-c', 'a b']
            test: a                    | intervalSeconds | 30.0
            test: a                    | timeoutSeconds  | 30.0
            test: a, interval: 0s      | intervalSeconds | 30.0
            test: a, interval: 1m30s   | intervalSeconds | 90.0
            test: a, start_period: 40s | startSeconds    | 40
            test: a, retries: 5        | failures        | 5
            """)
    void a_health_check_has_the_timing_of_docker(String keys, String field, String value) {
        assertField("healthcheck: {" + keys + "}", "probes.readiness." + field, value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            mem_limit: 300m                                               | memoryMiB           | 300
            mem_limit: 1.5g                                               | memoryMiB           | 1536
            mem_limit: 8192kb                                             | memoryMiB           | 8
            mem_limit: 67108864                                           | memoryMiB           | 64
            mem_limit: 0                                                  | memoryMiB           | 'unlimited'
            mem_limit: 1g, deploy: {resources: {limits: {memory: 1024M}}} | memoryMiB           | 1024
            mem_reservation: 64m                                          | requests.memoryMiB  | 64
            cpu_quota: 50000                                              | processors          | 0.5
            cpu_quota: 50000, cpu_period: 25000                           | processors          | 2.0
            cpu_quota: -1                                                 | processors          | null
            deploy: {resources: {reservations: {cpus: '0.25'}}}           | requests.processors | 0.25
            pids_limit: 10                                                | processes           | 10
            devices: ['/dev/fuse:/dev/fuse:rwm']                          | devices             | ['/dev/fuse']
            """)
    void resources_have_the_units_of_docker(String keys, String field, String value) {
        assertField(keys, "resources." + field, value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cpus: 0",
                "pids_limit: -1",
                "mem_limit: -1",
                "shm_size: 0",
                "working_dir: ''",
                "user: ''",
                "hostname: ''",
                "stop_signal: ''",
                "privileged: no",
                "privileged: 'False'",
                "network_mode: bridge",
                "healthcheck: {test: [NONE]}",
                "x-other: {a: b}",
                "deploy: {placement: {max_replicas_per_node: 0}}"
            })
    void a_value_that_asks_for_nothing_changes_nothing(String keys) {
        Deployment bare = project("").document("web").deployment();

        assertThat(project(keys).document("web").deployment()).isEqualTo(bare);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            restart: unless-stopped | restart | 'always'
            restart: always, deploy: {restart_policy: {condition: none}} | restart | 'never'
            deploy: {restart_policy: {condition: any}} | restart | 'always'
            deploy: {mode: replicated-job, restart_policy: {max_attempts: 3}} | job.retries | 3
            deploy: {replicas: 0} | replicas | 0
            deploy: {placement: {max_replicas_per_node: 2}} | placement.perNode | 2
            deploy: {placement: {preferences: [spread: node.labels.zone]}} | placement.spread | 'zone'
            deploy: {replicas: 4, update_config: {parallelism: 0}} | update.wavePercent | 100
            deploy: {update_config: {delay: 10s, monitor: 1m}} | update.windowSeconds | 60
            deploy: {replicas: 10, update_config: {max_failure_ratio: 0.25}} | update.failures | 2
            deploy: {replicas: 50, update_config: {max_failure_ratio: 0.58}} | update.failures | 29
            links: ['db:database'] | dependsOn | {'db': 'started'}
            depends_on: {debug: {condition: service_started, required: false}} | dependsOn | null
            """)
    void replicas_are_scheduled_as_the_deploy_specification_says(String keys, String field, String value) {
        assertField(keys, field, value);
    }

    @Test
    void a_link_gives_its_target_an_alias() {
        assertThat(project("links: ['db:database']").document("db").fields())
                .containsEntry("aliases", List.of("database"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ports: ['80']                                    | ports[0]: not published
            ports: ['8000-9000:80']                          | ports[0]: not published
            ports: [{target: 80, published: 81, mode: host}] | ports[0].mode: ignored
            restart: 'on-failure:3'                          | restart: ignored
            command: a && b                                  | command: as in Docker, no shell runs this
            tmpfs: '/run:size=1m'                            | tmpfs: ignored
            extra_hosts: {a: [192.0.2.1, 192.0.2.2]}         | extra_hosts.a[1]: ignored
            deploy: {update_config: {order: stop-first}}     | deploy.update_config.order: ignored
            deploy: {update_config: {failure_action: pause}} | deploy.update_config.failure_action: ignored
            deploy: {mode: replicated-job}, ports: ['80:80'] | ports: ignored
            volumes: ['/srv/data:/data']                     | volumes[0]: the service stays with this path
            volumes: ['/srv/data:/data:ro']                  | volumes[0]: this is a path of each node
            """)
    void a_difference_from_docker_is_warned_of(String keys, String warning) {
        TestProject project = project(keys);

        project.translate();

        assertThat(project.warnings).singleElement().asString().contains("line 2, services.web." + warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            scale: 2, deploy: {replicas: 3}                                          | scale: this differs
            cpus: 1, deploy: {resources: {limits: {cpus: 2}}}                        | cpus: this differs
            deploy: {mode: global, replicas: 2}                                      | deploy.replicas:
            deploy: {mode: global-job}                                               | deploy.mode: not supported
            deploy: {mode: replicated-job}, restart: always                          | restart:
            deploy: {endpoint_mode: round}                                           | deploy.endpoint_mode:
            deploy: {placement: {constraints: [node.role == manager]}}               | deploy.placement.constraints[0]:
            deploy: {placement: {constraints: [node.labels.a != b]}}                 | deploy.placement.constraints[0]:
            deploy: {placement: {constraints: [node.labels.a==b, node.labels.a==c]}} | deploy.placement.constraints[1]:
            restart: sometimes                                                       | restart:
            restart: 'on-failure:x'                                                  | restart:
            depends_on: {db: {condition: ready}}                                     | depends_on.db.condition:
            healthcheck: {test: [curl, x]}                                           | healthcheck.test:
            entrypoint: []                                                           | entrypoint:
            read_only: maybe                                                         | read_only:
            networks: [back]                                                         | networks[0]:
            network_mode: 'service:db'                                               | network_mode: not supported
            ports: ['80:80/sctp']                                                    | ports[0]:
            ports: [{target: 80, published: 70000}]                                  | ports[0]
            devices: ['/dev/a:/dev/b']                                               | devices[0]: not supported
            devices: ['/dev/a:/dev/a:r']                                             | devices[0]: not supported
            security_opt: ['seccomp=profile.json']                                   | security_opt[0]: not supported
            volumes: ['/var/run/docker.sock:/docker.sock']                           | volumes[0]: not supported
            volumes: [{type: npipe, source: a, target: /a}]                          | volumes[0].type: not supported
            secrets: [key]                                                           | secrets[0]:
            pre_stop: [command: a, command: b]                                       | pre_stop:
            x-mycelium: {namespace: other}                                           | x-mycelium.namespace:
            """)
    void a_contradiction_or_an_unsupported_value_is_refused_at_its_key(String keys, String fault) {
        assertThatThrownBy(project(keys)::translate).hasMessageContaining("line 2, services.web." + fault);
    }
}
