package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.object.JsonObject.object;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.condition;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.instance;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.containers.core.ReplicaSetup.SubPath;
import network.mycelium.containers.core.document.Document;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What objects are compiled to. The native reader checks each document.
class CompilationTest {
    private final SimulatedCluster cluster = new SimulatedCluster();

    private JsonObject compile(String pod, String container) {
        cluster.apply(workload("Deployment", "web", "", pod, container));
        cluster.settle();
        return cluster.signed(Kind.DEPLOYMENT, "web");
    }

    private JsonObject projected(JsonObject document, int index) {
        return JsonObject.parse(cluster.natives.values.get(
                document.children("setup", "projections").get(index).text("secret")));
    }

    @Test
    void a_plain_workload_of_each_kind_causes_no_warning() {
        cluster.apply(workload("Deployment", "a", "", "", ""));
        cluster.apply(workload("StatefulSet", "a", "", "", ""));
        cluster.apply(workload("DaemonSet", "a", "", "", ""));
        cluster.apply(workload("Job", "a", "", "restartPolicy: Never", ""));
        cluster.apply("""
                kind: Pod
                metadata: {name: a}
                spec: {containers: [{name: a, image: nginx}]}
                ---
                kind: CronJob
                metadata: {name: a}
                spec: {schedule: "@daily", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: \
                [{name: a, image: a}]}}}}}
                ---
                kind: Service
                metadata: {name: a}
                spec: {selector: {app: a}, ports: [{port: 80}], type: LoadBalancer}
                """);
        cluster.settle();

        assertThat(cluster.warnings).isEmpty();
        assertThat(cluster.problems).isEmpty();
        assertThat(cluster.natives.signed).hasSize(7).containsKey("a");
        assertThat(cluster.get(Kind.DAEMON_SET, "a").number("status", "numberAvailable"))
                .isEqualTo(2);
    }

    /// Volumes are found by these names.
    @Test
    void native_names_never_change_and_fit_their_limits() {
        assertThat(instance(Kind.STATEFUL_SET, "db")).isEqualTo("db-fe668");
        String name = "a.b-" + "c".repeat(59);
        String namespace = "n".repeat(48);
        cluster.apply("kind: Namespace\nmetadata: {name: %s}\n".formatted(namespace));
        for (String kind : List.of("Deployment", "StatefulSet")) {
            cluster.apply(workload(kind, kind.equals("Deployment") ? name : "c".repeat(52), "", "", "")
                    .replaceFirst("metadata: \\{", "metadata: {namespace: %s, ".formatted(namespace)));
        }
        cluster.settle();

        assertThat(cluster.natives.signed).hasSize(2);
    }

    @Test
    void variables_are_sealed_and_expanded_in_order() {
        cluster.apply("""
                kind: Secret
                metadata: {name: db}
                stringData: {password: "pa$(A)$$"}
                ---
                kind: ConfigMap
                metadata: {name: all}
                data: {A: from-map, B: b}
                """);
        JsonObject document = compile("", """
                resources: {limits: {memory: 1Gi}}, envFrom: [{prefix: X_, configMapRef: {name: all}}, {secretRef: \
                {name: no-such, optional: true}}], \
                env: [{name: A, value: "$(X_A) $(LATER) $$(X_B) $"}, {name: LATER, value: hunter2}, \
                {name: PW, valueFrom: {secretKeyRef: {name: db, key: password}}}, \
                {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: URL, value: "$(POD):$(PW)"}, \
                {name: MB, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}]""");

        assertThat(projected(document, 0).pairs())
                .containsEntry("X_B", "b")
                .containsEntry("A", "from-map $$(LATER) $$(X_B) $$")
                .containsEntry("URL", "$(MYCELIUM_REPLICA):pa$$(A)$$$$")
                .containsEntry("MB", "1024");
        assertThat(document.toString()).doesNotContain("hunter2", "from-map");
    }

    @Test
    void a_mounted_value_of_a_mebibyte_changes_without_a_restart() {
        String data = Base64.getEncoder().encodeToString(new byte[1 << 20]);
        cluster.api.create(
                Kind.SECRET,
                "default",
                Kind.SECRET.newObject("default", "big").with("data", Map.of("k", data)),
                cluster.options());
        JsonObject document = compile(
                "volumes: [{name: v, secret: {secretName: big, defaultMode: 0400}}]",
                "volumeMounts: [{name: v, mountPath: /etc/v/}]");
        assertThat(projected(document, 0)).isEqualTo(object("k", object("base64", data, "mode", 0400)));

        cluster.patch(Kind.SECRET, "big", "{\"data\": {\"k\": null, \"other\": \"eA==\"}}");
        cluster.settle();

        assertThat(cluster.signed(Kind.DEPLOYMENT, "web")).isEqualTo(document);
        assertThat(projected(document, 0)).containsOnlyKeys("other");
    }

    @Test
    void probes_resources_and_placement_become_native_fields() {
        JsonObject document = compile("""
                nodeSelector: {disk: ssd, kubernetes.io/os: linux}, securityContext: {runAsUser: 5, runAsGroup: 6, \
                fsGroup: 7}, \
                affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: \
                [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}, \
                initContainers: [{name: proxy, image: envoy, restartPolicy: Always}, {name: setup, image: \
                busybox}]""", """
                ports: [{name: http, containerPort: 8080}], livenessProbe: {httpGet: {port: http, path: /up}, \
                initialDelaySeconds: 5}, \
                resources: {requests: {cpu: 100m, memory: 100M}}, securityContext: {capabilities: {drop: [ALL]}, \
                readOnlyRootFilesystem: true}""");

        var deployment = Document.parse(document.toString()).deployment();
        assertThat(deployment.pod().probes().liveness().orElseThrow())
                .extracting("port", "path", "startSeconds", "intervalSeconds")
                .containsExactly(8080, "/up", 5, 10.0);
        assertThat(deployment.resources())
                .extracting("memoryMiB", "requests.memoryMiB", "requests.processors")
                .containsExactly(0L, 96L, 0.1);
        assertThat(deployment.placement().labels()).isEqualTo(Map.of("disk", "ssd"));
        assertThat(deployment.perNode()).isEqualTo(1);
        assertThat(deployment.program().user()).isEqualTo("5:6");
        assertThat(deployment.setup().fsGroup()).contains(7L);
        assertThat(deployment.pod().sidecars()).extracting("name").containsExactly("proxy");
        assertThat(deployment.security().readOnly()).isTrue();
        assertThat(deployment.pod().sandbox().dropCapabilities()).containsExactly("ALL");
        assertThat(cluster.warnings)
                .anyMatch(warning -> warning.contains("initContainers[0].securityContext.readOnlyRootFilesystem"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            hostNetwork: true | | spec.template.spec.hostNetwork
            nodeSelector: {kubernetes.io/hostname: ash} | | spec.template.spec.nodeSelector
            initContainers: [{name: i, image: a}] | securityContext: {capabilities: {add: [NET_ADMIN]}} | \
            initContainers[0].securityContext.capabilities.add
            volumes: [{name: v, hostPath: {path: /srv}}] | volumeMounts: [{name: v, mountPath: /v, \
            subPath: a}] | volumeMounts[0].subPath
            securityContext: {sysctls: [{name: vm.swappiness, value: "1"}]} | | vm.swappiness would change the host
            | env: [{name: A, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}] | env[0].valueFrom.fieldRef.fieldPath
            | readinessProbe: {tcpSocket: {port: nope}} | readinessProbe.tcpSocket.port
            | securityContext: {runAsGroup: 5} | securityContext.runAsUser
            """)
    void what_cannot_be_honoured_is_refused_with_its_path(String pod, String container, String expected) {
        assertThatThrownBy(() -> compile(Objects.toString(pod, ""), Objects.toString(container, "")))
                .isInstanceOfSatisfying(
                        StatusException.class, e -> assertThat(e.code()).isEqualTo(422))
                .hasMessageContaining(expected);
        assertThat(cluster.names(Kind.DEPLOYMENT)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        ",,,true",
        "Unconfined,,,false",
        "Unconfined,RuntimeDefault,,true",
        ",Unconfined,,false",
        "RuntimeDefault,,unconfined,false",
        "Unconfined,,runtime/default,true"
    })
    void the_nearest_app_armor_setting_counts(String pod, String container, String annotation, boolean isConfined) {
        String context = "securityContext: {appArmorProfile: {type: %s}},";
        cluster.apply("""
                kind: Pod
                metadata: {name: a, annotations: {%s}}
                spec: {%s containers: [{name: b, %s image: a}]}
                """.formatted(
                        annotation == null ? "" : "container.apparmor.security.beta.kubernetes.io/b: " + annotation,
                        pod == null ? "" : context.formatted(pod),
                        container == null ? "" : context.formatted(container)));
        cluster.settle();

        var document = Document.parse(cluster.signed(Kind.POD, "a").toString());
        assertThat(document.deployment().pod().sandbox().appArmor()).isEqualTo(isConfined);
    }

    @Test
    void variables_that_double_again_and_again_are_refused() {
        String env = IntStream.range(1, 60)
                .mapToObj(i -> ", {name: V%d, value: \"$(V%2$d)$(V%2$d)\"}".formatted(i, i - 1))
                .collect(Collectors.joining());

        assertThatThrownBy(() -> compile("", "env: [{name: V0, value: x}%s]".formatted(env)))
                .hasMessageContaining("a variable has at most");
    }

    @Test
    void a_service_gets_an_address_node_ports_and_endpoints() {
        String service = """
                kind: Service
                metadata: {name: %s}
                spec: {type: LoadBalancer, selector: {app: web}, ports: [{name: http, port: 80, targetPort: http}]}
                """;
        cluster.apply(service.formatted("web"));
        JsonObject created = cluster.get(Kind.SERVICE, "web").child("spec");
        compile("", "ports: [{name: http, containerPort: 8080}]");
        cluster.apply(service.formatted("late"));
        cluster.apply(service.formatted("web"));
        cluster.settle();

        long nodePort = created.children("ports").getFirst().number("nodePort");
        assertThat(cluster.get(Kind.SERVICE, "web").child("spec")).isEqualTo(created);
        assertThat(cluster.signed(Kind.SERVICE, "web").text("address")).isEqualTo(created.text("clusterIP"));
        assertThat(cluster.signed(Kind.SERVICE, "web").children("ports"))
                .extracting(port -> port.number("published") + ">" + port.number("target"))
                .containsExactly(nodePort + ">8080", "80>8080");
        assertThat(cluster.get(Kind.SERVICE, "web").children("status", "loadBalancer", "ingress"))
                .contains(object("ip", "192.0.2.1"));
        assertThat(cluster.get(Kind.SERVICE, "late").child("status", "loadBalancer"))
                .isEmpty();
        assertThat(cluster.events()).anyMatch(event -> event.contains("another load balancer has the port 80"));
        assertThat(cluster.get(Kind.ENDPOINTS, "web")
                        .children("subsets")
                        .getFirst()
                        .list("addresses"))
                .hasSize(1);
        assertThatThrownBy(() -> cluster.apply(
                        service.formatted("third").replace("port: 80", "port: 81, nodePort: " + nodePort)))
                .hasMessageContaining("already allocated");
    }

    @Test
    void a_network_policy_becomes_access_and_closes_node_ports() {
        cluster.apply("""
                kind: Service
                metadata: {name: web}
                spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
                ---
                kind: NetworkPolicy
                metadata: {name: web}
                spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: \
                client}}}]}]}
                """);
        assertThat(compile("", "").texts("access", "services")).containsExactly("-.-");
        assertThat(cluster.signed(Kind.SERVICE, "web").toString()).doesNotContain("published");

        cluster.apply(workload("Deployment", "client", "", "", ""));
        cluster.settle();
        assertThat(cluster.signed(Kind.DEPLOYMENT, "web").texts("access", "services"))
                .containsExactly(instance(Kind.DEPLOYMENT, "client") + ".default");

        for (String spec :
                List.of("{\"ingress\": [{\"ports\": [{\"port\": 80}]}]}", "{\"policyTypes\": [\"Egress\"]}")) {
            assertThatThrownBy(() -> cluster.patch(Kind.NETWORK_POLICY, "web", "{\"spec\": %s}".formatted(spec)))
                    .hasMessageContaining("Forbidden");
        }
        cluster.delete(Kind.NETWORK_POLICY, "web");
        cluster.settle();
        assertThat(cluster.signed(Kind.DEPLOYMENT, "web").texts("access", "services"))
                .isEmpty();
        assertThat(cluster.signed(Kind.DEPLOYMENT, "web").number("revision")).isEqualTo(1);
        assertThat(cluster.signed(Kind.SERVICE, "web").toString()).contains("published");
    }

    @Test
    void a_quota_refuses_growth_and_holds_back_what_concurrent_writers_added() {
        cluster.apply("kind: ResourceQuota\nmetadata: {name: q}\nspec: {hard: {limits.memory: 1Gi, pods: \"10\"}}\n");
        assertThatThrownBy(() -> compile("", "")).hasMessageContaining("must specify limits.memory for: main");
        compile("", "resources: {limits: {memory: 600Mi}}");
        assertThatThrownBy(() -> cluster.patch(Kind.DEPLOYMENT, "web", "{\"spec\": {\"replicas\": 2}}"))
                .hasMessageContaining(
                        "exceeded quota: q, requested: limits.memory=600Mi, used: limits.memory=600Mi, limited: "
                                + "limits.memory=1Gi");
        assertThat(cluster.get(Kind.RESOURCE_QUOTA, "q").pairs("status", "used"))
                .isEqualTo(Map.of("limits.memory", "600Mi", "pods", "1"));

        cluster.writes.ensure(
                cluster.get(Kind.DEPLOYMENT, "web").with("metadata", object("name", "rival", "namespace", "default")));
        cluster.settle();

        assertThat(cluster.signed(Kind.DEPLOYMENT, "rival")).isEmpty();
        assertThat(condition(cluster.get(Kind.DEPLOYMENT, "rival"), "ReplicaFailure")
                        .text("message"))
                .startsWith("exceeded quota");
    }

    @Test
    void a_tenant_gets_a_user_namespace_and_nothing_of_the_host() {
        cluster.asTenant = true;
        assertThatThrownBy(() -> compile(
                        "volumes: [{name: v, hostPath: {path: /srv}}]", "volumeMounts: [{name: v, mountPath: /v}]"))
                .hasMessageContaining("cannot mount host paths");
        assertThatThrownBy(() -> compile("", "securityContext: {capabilities: {add: [SYS_ADMIN]}}"))
                .hasMessageContaining("cannot add capabilities");
        assertThatThrownBy(() -> compile("securityContext: {appArmorProfile: {type: Unconfined}}", ""))
                .hasMessageContaining("cannot disable AppArmor");
        assertThatThrownBy(() -> compile("", "ports: [{containerPort: 1, hostPort: 22}]"))
                .hasMessageContaining("cannot open ports");
        compile("", "");
        cluster.patch(Kind.DEPLOYMENT, "web", "{\"metadata\": {\"annotations\": null}}");
        cluster.apply("""
                kind: Pod
                metadata: {name: spy, annotations: {mycelium.network/replica: db.bank/1}}
                spec: {containers: [{name: a, image: a}]}
                """);

        assertThat(PodReplicas.selector(cluster.get(Kind.POD, "spy"))).isEmpty();
        cluster.settle();
        assertThat(cluster.signed(Kind.DEPLOYMENT, "web").isTrue("security", "userNamespace"))
                .isTrue();
    }

    @Test
    void pods_stay_isolated_while_a_template_with_other_labels_waits() {
        cluster.apply("kind: NetworkPolicy\nmetadata: {name: web}\nspec: {podSelector: {matchLabels: {tier: a}}}\n");
        String labels = "template: {metadata: {labels: {";
        cluster.apply(workload("Deployment", "web", "", "", "").replace(labels, labels + "tier: a, "));
        cluster.settle();

        JsonObject document = compile("", "envFrom: [{secretRef: {name: absent}}]");

        assertThat(document.pairs("labels")).containsKey("tier");
        assertThat(document.texts("access", "services")).containsExactly("-.-");
    }

    @Test
    void a_sub_path_narrows_the_mount_of_one_container() {
        JsonObject document = compile(
                "volumes: [{name: v, emptyDir: {}}], initContainers: [{name: i, image: a, volumeMounts: "
                        + "[{name: v, mountPath: /all}, {name: v, mountPath: /a, subPath: other}]}]",
                "volumeMounts: [{name: v, mountPath: /a/, subPath: ./x//y/}]");
        assertThat(Document.parse(document.toString()).deployment().setup().subPaths())
                .containsExactly(new SubPath("i", "/a", "other"), new SubPath("", "/a", "x/y"));
    }
}
