package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the fields of a pod's containers mean, by the API reference and `docs/kubernetes-fields.md`.
class ContainerFieldsTest {
    private final Compiled compiled = new Compiled();

    private Object field(String pod, String container, String path) {
        return at(compiled.deployment(pod, container).document(), path);
    }

    /// "Define a Command and Arguments for a Container": `command` replaces the entry point, and `args` the command.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            command: [a, b]                              | command                  | [a, b]
            command: [a, b]                              | arguments                | null
            args: ['', b]                                | arguments                | ['', b]
            args: [b]                                    | command                  | null
            command: []                                  | command                  | null
            workingDir: /srv                             | directory                | /srv
            stdin: true                                  | input                    | true
            lifecycle: {preStop: {exec: {command: [a]}}} | preStop                  | [a]
            ``                                           | stopSeconds              | 30
            ``                                           | probes                   | {}
            ``                                           | setup.ignoreImageVolumes | true
            """)
    void a_container_overrides_only_what_it_states_of_its_image(String container, String path, String expected) {
        assertThat(field("", container, path)).isEqualTo(value(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                           | memoryMiB           | unlimited
            ``                                           | requests.memoryMiB  | 0
            limits: {memory: 1Gi}                        | memoryMiB           | 1024
            limits: {memory: 1Gi}                        | requests.memoryMiB  | 1024
            limits: {memory: 1Gi}, requests: {memory: 0} | requests.memoryMiB  | 0
            requests: {memory: 1Gi}                      | memoryMiB           | unlimited
            limits: {memory: 134217728}                  | memoryMiB           | 128
            limits: {memory: 134217729}                  | memoryMiB           | 129
            limits: {memory: 129M}                       | memoryMiB           | 124
            limits: {memory: '129e6'}                    | memoryMiB           | 124
            limits: {cpu: 1500m}                         | processors          | 1.5
            limits: {cpu: 0.5}                           | requests.processors | 0.5
            limits: {cpu: 2}, requests: {cpu: 10m}       | requests.processors | 0.01
            """)
    void a_request_defaults_to_its_limit_and_memory_is_rounded_up(String resources, String path, String expected) {
        assertThat(field("", "resources: {" + resources + "}", "resources." + path))
                .isEqualTo(value(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            exec: {command: [a, b]}                  | command         | [a, b]
            tcpSocket: {port: 81}                    | port            | 81
            tcpSocket: {port: http}                  | port            | 8080
            tcpSocket: {port: 81}                    | path            | null
            httpGet: {port: 81}                      | path            | /
            httpGet: {port: 81, path: up}            | path            | /up
            httpGet: {port: 81, path: '/up?full=1'}  | path            | '/up?full=1'
            httpGet: {port: 81, scheme: HTTPS}       | path            | null
            grpc: {port: 81}                         | port            | 81
            grpc: {port: 81}                         | intervalSeconds | 10
            grpc: {port: 81}                         | timeoutSeconds  | 1
            grpc: {port: 81}                         | failures        | 3
            grpc: {port: 81}, periodSeconds: 0       | intervalSeconds | 10
            grpc: {port: 81}, initialDelaySeconds: 7 | startSeconds    | 7
            """)
    void a_probe_has_the_target_and_the_timing_of_kubernetes(String probe, String path, String expected) {
        String container = "ports: [{name: http, containerPort: 8080}], livenessProbe: {" + probe + "}";

        assertThat(field("", container, "probes.liveness." + path)).isEqualTo(value(expected));
    }

    @Test
    void a_probe_cannot_name_the_port_of_another_container() {
        String sidecar =
                "initContainers: [{name: b, image: b, restartPolicy: Always, ports: [{name: http, containerPort: 1}]}]";

        assertRefused(
                422,
                "livenessProbe.tcpSocket.port",
                () -> compiled.deployment(sidecar, "livenessProbe: {tcpSocket: {port: http}}"));
    }

    @Test
    void a_slow_pod_has_the_whole_progress_deadline_to_become_ready() {
        JsonObject slow = Compiled.workload(Kind.DEPLOYMENT, "", "readinessProbe: {tcpSocket: {port: 1}}");

        JsonObject document = compiled.of(compiled.create(changed(slow, "spec: {progressDeadlineSeconds: 900}")))
                .document();

        assertThat(document.number("probes", "readiness", "startSeconds")).isEqualTo(900);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {containerPort: 80}                                                  | tcp/80
            {containerPort: 53}, {containerPort: 53, protocol: UDP}              | tcp/53 udp/53
            {containerPort: 80, name: a}, {containerPort: 80, name: b}           | tcp/80
            {containerPort: 80, hostPort: 81}                                    | tcp/80:81
            {containerPort: 80}, {containerPort: 80, hostPort: 81}               | tcp/80:81
            {containerPort: 80, hostPort: 81}, {containerPort: 80}               | tcp/80:81
            {containerPort: 80, hostPort: 81}, {containerPort: 80, hostPort: 82} | tcp/80:81 tcp/80:82
            {containerPort: 80, hostPort: 81, hostIP: 127.0.0.1}                 | tcp/80:81:127.0.0.1
            """)
    void every_port_is_declared_and_every_host_port_published(String ports, String expected) {
        assertThat(compiled.deployment("", "ports: [" + ports + "]").document().children("ports"))
                .map(port -> port.text("protocol") + "/"
                        + Stream.of("port", "published", "publishedAddress")
                                .filter(port::has)
                                .map(name -> port.get(name).toString())
                                .collect(Collectors.joining(":")))
                .containsExactly(expected.split(" "));
    }

    @Test
    void init_containers_keep_their_order_and_sidecars_are_not_among_them() {
        JsonObject document = compiled.deployment("""
                containers: [{name: main, image: main}, {name: log, image: a}],
                  initContainers: [{name: z, image: a}, {name: b, image: a}, {name: proxy, image: a, restartPolicy: Always}]\
                """, "").document();

        assertThat(document.text("image")).isEqualTo("main");
        assertThat(document.children("initContainers"))
                .map(each -> each.text("name"))
                .containsExactly("z", "b");
        assertThat(document.children("sidecars")).map(each -> each.text("name")).containsExactly("proxy", "log");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            terminationGracePeriodSeconds: 0 | stopSeconds | 0
            terminationGracePeriodSeconds: 9, initContainers: [{name: b, image: b}] | initContainers.0.stopSeconds | 9
            hostname: db | hostname | db
            hostAliases: [{ip: 192.0.2.1, hostnames: [a, b.c]}] | extraHosts | {a: 192.0.2.1, b.c: 192.0.2.1}
            securityContext: {sysctls: [{name: net/core/somaxconn, value: '9'}]} | sysctls | {net.core.somaxconn: '9'}
            """)
    void the_settings_of_the_pod_reach_its_containers(String pod, String path, String expected) {
        assertThat(field(pod, "", path)).isEqualTo(value(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            hostAliases: [{ip: 192.0.2.1, hostnames: [a]}, {ip: '::1', hostnames: [a]}] | `` | hostAliases
            initContainers: [{name: b, image: b, restartPolicy: Always}, {name: c, image: c}] | `` | initContainers[1]
            imagePullSecrets: [{name: a}] | `` | imagePullSecrets
            dnsPolicy: Default | `` | dnsPolicy
            priorityClassName: high | `` | priorityClassName
            `` | tty: true | containers[0].tty
            `` | readinessProbe: {grpc: {port: 1}} | containers[0].readinessProbe.grpc
            `` | readinessProbe: {tcpSocket: {port: 1}, successThreshold: 2} | containers[0].readinessProbe.successThreshold
            `` | lifecycle: {preStop: {sleep: {seconds: 9}}} | containers[0].lifecycle.preStop.sleep
            `` | resources: {limits: {ephemeral-storage: 1Gi}} | containers[0].resources.limits.ephemeral-storage
            `` | resources: {requests: {memory: 512}} | containers[0].resources.requests.memory
            """)
    void a_difference_from_kubernetes_is_warned_of_at_its_path(String pod, String container, String path) {
        assertThat(compiled.deployment(pod, container).findings().warnings())
                .singleElement()
                .asString()
                .startsWith("spec.template.spec." + path + ": ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `` | lifecycle: {postStart: {exec: {command: [a]}}} | lifecycle.postStart
            `` | lifecycle: {preStop: {httpGet: {port: 1}}} | lifecycle.preStop.httpGet
            `` | livenessProbe: {httpGet: {port: 1, host: a}} | livenessProbe.httpGet.host
            `` | ports: [{containerPort: 1, protocol: SCTP}] | ports[0].protocol
            `` | resources: {limits: {hugepages-2Mi: 2Mi}} | resources.limits.hugepages-2Mi
            `` | securityContext: {procMount: Unmasked} | securityContext.procMount
            `` | securityContext: {seLinuxOptions: {type: spc_t}} | securityContext.seLinuxOptions
            `` | securityContext: {seccompProfile: {type: Localhost, localhostProfile: a}} | seccompProfile.type
            volumes: [{name: v}] | volumeMounts: [{name: v, mountPath: /a, subPathExpr: $(A)}] | subPathExpr
            volumes: [{name: v}] | volumeMounts: [{name: v, mountPath: /a, mountPropagation: HostToContainer}] | Propagation
            hostPID: true | `` | hostPID
            hostIPC: true | `` | hostIPC
            shareProcessNamespace: true | `` | shareProcessNamespace
            runtimeClassName: gvisor | `` | runtimeClassName
            nodeName: ash | `` | nodeName
            schedulingGates: [{name: a}] | `` | schedulingGates
            os: {name: windows} | `` | os.name
            containers: [{name: a, image: a}, {name: b, image: b, lifecycle: {preStop: {exec: {command: [a]}}}}] | `` | preStop
            """)
    void a_field_that_cannot_take_effect_is_refused_at_its_path(String pod, String container, String path) {
        assertRefused(422, path + ": Forbidden", () -> compiled.deployment(pod, container));
    }
}
