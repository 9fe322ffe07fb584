package network.mycelium.containers.provider.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.containers.core.Dependency;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.namespace.NamespaceScope;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.Quota.Resource;
import network.mycelium.containers.provider.namespace.QuotaLedger;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private static final Quota QUOTA = new Quota(
            Map.of(Resource.MEMORY, 1L << 30, Resource.REPLICAS, 6L, Resource.VOLUMES, 3L << 30), 1L << 30, List.of());

    private static Deployment tenant(String name, String more) {
        Map<String, Object> fields = new HashMap<>(
                Map.of("name", name, "namespace", "shop", "image", "app", "security", Map.of("userNamespace", true)));
        fields.putAll(Document.fieldsOf("{" + more.replace('\'', '"') + "}"));
        return Document.of(fields).deployment();
    }

    private static DependencyGraph graph(Deployment... all) {
        return new DependencyGraph(Stream.of(all).collect(Collectors.toMap(Deployment::instance, each -> each)));
    }

    @Test
    void a_change_beyond_the_quota_is_refused_with_the_numbers() {
        List<Deployment> members = List.of(tenant("web", "'replicas': 3"));
        assertThat(Admission.refusal(QUOTA, members, tenant("web", "'replicas': 4")))
                .isEmpty();
        assertThat(Admission.refusal(QUOTA, members, tenant("db", "'replicas': 2"))
                        .orElseThrow())
                .startsWith("the memory quota of the namespace shop permits 1 of 2 replicas");
        assertThat(Admission.refusal(
                                QUOTA,
                                members,
                                tenant("sum", "'job': {'parallelism': 4}, 'resources': {'memoryMiB': 8}"))
                        .orElseThrow())
                .startsWith("the replica quota of the namespace shop permits 3 of 4");
        assertThat(Admission.refusal(
                                QUOTA,
                                List.of(),
                                tenant("db", "'replicas': 4, 'volumes': [{'source': 'd', 'target': '/d'}]"))
                        .orElseThrow())
                .startsWith("the volume quota of the namespace shop permits 3 of 4");
        assertThat(Admission.refusal(
                        QUOTA,
                        members,
                        tenant("db", "'sidecars': [{'name': 's', 'image': 'app', 'resources': {'memoryMiB': 8}}]")))
                .isPresent();
    }

    @Test
    void a_replicated_volume_counts_once_for_each_copy() {
        String volume = "'volumes': [{'kind': 'replicated', 'source': 'd', 'target': '/d', 'sizeGiB': %d}]";
        assertThat(Admission.refusal(QUOTA, List.of(), tenant("db", volume.formatted(1))))
                .isEmpty();
        assertThat(Admission.refusal(QUOTA, List.of(), tenant("db", volume.formatted(2)))
                        .orElseThrow())
                .startsWith("the volume quota");
    }

    @Test
    void a_namespace_above_its_quota_can_shrink() {
        List<Deployment> members = List.of(tenant("a", "'replicas': 4"), tenant("b", "'replicas': 3"));
        assertThat(Admission.refusal(QUOTA, members, tenant("b", "'replicas': 2")))
                .isEmpty();
        assertThat(Admission.refusal(QUOTA, members, tenant("b", "'replicas': 4")))
                .isPresent();
    }

    @Test
    void concurrent_writers_never_get_more_than_the_quota() {
        Seeds.each(50, seed -> {
            var random = new Random(seed);
            List<Deployment> signed = IntStream.range(0, 5)
                    .mapToObj(i -> tenant(
                            "d" + i,
                            "'replicas': %d, 'resources': {'memoryMiB': %d}"
                                    .formatted(random.nextInt(1, 4), random.nextInt(4, 340))))
                    .toList();
            var ledger = new QuotaLedger(QUOTA, signed);
            ToLongFunction<Deployment> granted =
                    each -> ledger.grant(each).orElseThrow().replicas();
            assertThat(signed)
                    .allMatch(each -> Admission.refusal(QUOTA, List.of(), each).isEmpty());
            assertThat(signed.stream().mapToLong(granted).sum()).isLessThanOrEqualTo(6);
            assertThat(signed.stream()
                            .mapToLong(each ->
                                    granted.applyAsLong(each) * each.resources().memoryMiB())
                            .sum())
                    .isLessThanOrEqualTo(1024);
            assertThat(granted.applyAsLong(signed.getFirst()))
                    .isEqualTo(signed.getFirst().replicas());
        });
    }

    @Test
    void a_tenant_gets_no_access_to_its_node() {
        Map.of(
                        "volumes", "'volumes': [{'kind': 'host', 'source': '/srv', 'target': '/srv'}]",
                        "resources.devices", "'resources': {'devices': ['gpu']}",
                        "security.capabilities", "'security': {'userNamespace': true, 'capabilities': ['CAP_NET_RAW']}",
                        "security.seccomp", "'security': {'userNamespace': true, 'seccomp': false}",
                        "security.appArmor", "'security': {'userNamespace': true, 'appArmor': false}",
                        "security.userNamespace", "'security': {}",
                        "ulimits", "'ulimits': {'rtprio': {'soft': 99, 'hard': 99}}",
                        "class", "'class': 'critical-infrastructure'",
                        "replicas", "'replicas': 'all'",
                        "resources.memoryMiB", "'resources': {'memoryMiB': 'unlimited'}")
                .forEach((field, text) -> assertThat(Admission.refusal(QUOTA, List.of(), tenant("web", text))
                                .orElseThrow())
                        .startsWith(field + ": "));
    }

    @Test
    void a_cycle_is_found_with_its_path() {
        Deployment web = tenant("web", "'dependsOn': {'app': 'healthy', 'absent': 'started'}");
        Deployment app = tenant("app", "'dependsOn': {'db.shop': 'started'}");
        assertThat(graph(web, app, tenant("db", "")).cycle("web.shop")).isEmpty();
        assertThat(graph(web, app, tenant("db", "'dependsOn': {'web': 'started'}"))
                        .cycle("db.shop"))
                .contains("the dependencies form a cycle: db.shop -> web.shop -> app.shop -> db.shop");
        assertThatThrownBy(() -> tenant("web", "'dependsOn': {'web': 'started'}"))
                .hasMessageContaining("cannot depend on itself");
    }

    @Test
    void only_a_job_completes() {
        DependencyGraph graph = graph(tenant("db", ""), tenant("migrate", "'job': {}"));
        assertThat(graph.mismatch(new Dependency("db.shop", Dependency.Condition.COMPLETED)))
                .isPresent();
        assertThat(graph.mismatch(new Dependency("migrate.shop", Dependency.Condition.HEALTHY)))
                .isPresent();
        assertThat(graph.mismatch(new Dependency("migrate.shop", Dependency.Condition.COMPLETED)))
                .isEmpty();
    }

    @Test
    void a_scope_includes_only_its_namespaces() {
        var scope = new NamespaceScope(List.of("shop"));
        assertThat(List.of("web.shop", "web.shop/2")).allMatch(scope::includesDeployment);
        assertThat(List.of("web", "shop", "web.blog", "web/x.shop", "web.blog.shop"))
                .noneMatch(scope::includesDeployment);
    }
}
