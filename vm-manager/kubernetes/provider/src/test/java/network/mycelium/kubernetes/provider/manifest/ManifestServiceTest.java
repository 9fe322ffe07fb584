package network.mycelium.kubernetes.provider.manifest;

import static network.mycelium.kubernetes.core.object.JsonObject.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.containers.manifest.ManifestDeployer.Outcome;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.MemoryStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestServiceTest {
    private static final String SHOP = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: shop}
            spec:
              replicas: 2
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx}]}
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: web, namespace: shop}
            ---
            apiVersion: v1
            kind: Namespace
            metadata: {name: shop}
            """;
    private static final String CLAIM = """
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data, namespace: shop}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;
    private static final ObjectKey WEB = new ObjectKey(Kind.DEPLOYMENT, "shop", "web");

    private final MemoryStore store = new MemoryStore();
    private final ControllerWrites writes = new ControllerWrites(store, Clock.systemUTC(), UUID::randomUUID);
    private final List<String> lines = new ArrayList<>();
    private WritePolicy policy = WritePolicy.NONE;
    private final ManifestService service = new ManifestService(
            new ObjectApi(store, (write, view) -> policy.admit(write, view), Clock.systemUTC(), UUID::randomUUID),
            new FileDocumentReader());

    @BeforeEach
    void createNamespace() {
        writes.ensure(Kind.NAMESPACE.newObject("", "default"));
    }

    private List<Outcome> apply(String text, boolean dryRun) {
        return service.apply(Map.of("shop.yaml", text), "", dryRun, lines::add);
    }

    private static List<String> shown(List<Outcome> outcomes) {
        return outcomes.stream()
                .map(each -> each.resource() + " " + each.action())
                .toList();
    }

    @Test
    void objects_are_applied_after_their_namespace_and_a_dry_run_predicts_it() {
        long revision = store.revision();
        List<Outcome> predicted = apply(SHOP, true);
        assertThat(store.revision()).isEqualTo(revision);
        assertThat(lines).singleElement().asString().startsWith("shop.yaml, line 11: ServiceAccount");

        assertThat(apply(SHOP, false)).isEqualTo(predicted);
        assertThat(shown(predicted))
                .containsExactly("namespace created", "serviceaccount created", "deployment.apps created");

        revision = store.revision();
        assertThat(apply("\uFEFF" + SHOP.replace("\n", "\r\n"), false))
                .extracting(Outcome::action)
                .containsOnly("unchanged");
        assertThat(store.revision()).isEqualTo(revision);

        assertThat(shown(apply(SHOP.replace("replicas: 2", "replicas: 3"), false)))
                .endsWith("deployment.apps configured");
        assertThat(store.get(WEB).orElseThrow().number("spec", "replicas")).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apiVersion: v1;kind: Widget;metadata: {name: a}                        | line 19: no matches for kind "Widget" in version "v1"
            apiVersion: v1;kind: ConfigMap;metadata: {name: a                      | shop.yaml
            apiVersion: v1;kind: ConfigMap;metadata: {name: a};kind: Secret        | line 22
            apiVersion: v1;kind: ConfigMap;metadata: {name: a};datta: {}           | unknown field "datta"
            apiVersion: v1;kind: ConfigMap;metadata: {name: A_}                    | metadata.name: Invalid value
            apiVersion: v1;kind: ConfigMap;metadata: {generateName: a}             | metadata.name is not set
            apiVersion: v1;kind: ConfigMap;metadata: {name: a, namespace: absent}  | namespaces "absent" not found
            apiVersion: v1;kind: Namespace;metadata: {name: shop}                  | already defined in shop.yaml, line 15
            apiVersion: v1;kind: Node;metadata: {name: a}                          | read-only
            kind: ConfigMap                                                        | apiVersion is not set
            """)
    void one_bad_document_among_good_ones_changes_nothing(String document, String message) {
        long revision = store.revision();

        assertThatThrownBy(() -> apply(SHOP + "---\n" + document.replace(';', '\n'), false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("shop.yaml", message, "Nothing was changed.");
        assertThat(store.revision()).isEqualTo(revision);
    }

    @Test
    void the_option_sets_the_namespace_and_may_not_contradict_an_object() {
        Map<String, String> anywhere = Map.of("a.yaml", SHOP.replace(", namespace: shop", ""));
        assertThat(service.apply(anywhere, "shop", true, lines::add))
                .extracting(Outcome::namespace)
                .containsExactly("", "shop", "shop");
        assertThatThrownBy(() -> service.apply(Map.of("a.yaml", SHOP), "default", true, lines::add))
                .hasMessageContainingAll("line 1: the object's namespace", "line 11: the object's namespace");
        assertThatThrownBy(() -> apply("# nothing", false)).hasMessageContaining("There is no object in shop.yaml");
    }

    @Test
    void a_write_that_fails_after_the_check_says_how_far_the_command_got() {
        policy = (write, view) -> {
            if (view == store && write.key().equals(WEB)) {
                throw StatusException.unavailable("no majority");
            }
            return write.object();
        };

        assertThatThrownBy(() -> apply(SHOP, false))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("shop.yaml, line 1: no majority", "after 2 of 3 objects");
    }

    @Test
    void deleting_retains_claims_and_namespaces_with_other_objects() {
        Map<String, String> files = Map.of("shop.yaml", SHOP);
        assertThatThrownBy(() -> service.delete(files, "")).hasMessage("No object of shop.yaml exists.");
        apply(SHOP + CLAIM, false);

        assertThat(shown(service.delete(Map.of("shop.yaml", SHOP + CLAIM), "")))
                .containsExactly(
                        "deployment.apps deleted",
                        "persistentvolumeclaim retained",
                        "serviceaccount deleted",
                        "namespace retained");
        assertThat(store.get(WEB)).isEmpty();

        JsonObject claim = store.list(Kind.PERSISTENT_VOLUME_CLAIM, "shop").getFirst();
        writes.delete(ObjectKey.of(claim), claim.text("metadata", "uid"));
        JsonObject other = writes.upsert(Kind.SECRET.newObject("shop", "other"));
        assertThat(shown(service.delete(files, ""))).containsExactly("namespace retained");

        writes.delete(ObjectKey.of(other), other.text("metadata", "uid"));
        assertThat(shown(service.delete(files, ""))).containsExactly("namespace deleted");
    }

    @Test
    void the_wait_follows_the_rollout_and_names_what_is_missing() throws InterruptedException {
        List<Outcome> applied = apply(SHOP, false);
        JsonObject half = object("observedGeneration", 1, "replicas", 2, "updatedReplicas", 2, "availableReplicas", 1);
        writes.modify(WEB, web -> web.with("status", half));
        assertThatThrownBy(() -> service.awaitReady(applied, Duration.ZERO, lines::add))
                .hasMessageStartingWith("deployment.apps/web is not ready in time: 1 of 2 replicas are ready.");

        lines.clear();
        service.awaitReady(applied, Duration.ofMinutes(1), line -> {
            lines.add(line);
            writes.modify(WEB, web -> web.with("status", half.with("availableReplicas", 2)));
        });
        assertThat(lines).containsExactly("deployment.apps/web: 1 of 2 replicas are ready");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DEPLOYMENT   | WAITING | {"metadata": {"generation": 2}, "status": {"observedGeneration": 1}}
            DEPLOYMENT   | WAITING | {"spec": {"replicas": 1}, "status": {"replicas": 2, "updatedReplicas": 1, "availableReplicas": 1}}
            DEPLOYMENT   | FAILED  | {"status": {"conditions": [{"reason": "ProgressDeadlineExceeded"}]}}
            STATEFUL_SET | READY   | {"spec": {"replicas": 2, "updateStrategy": {"type": "OnDelete"}}, "status": {"readyReplicas": 2}}
            DAEMON_SET   | WAITING | {"status": {"desiredNumberScheduled": 2, "updatedNumberScheduled": 2, "numberAvailable": 1}}
            JOB          | WAITING | {"status": {"conditions": [{"type": "Complete", "status": "False"}]}}
            JOB          | FAILED  | {"status": {"conditions": [{"type": "Failed", "status": "True"}]}}
            POD          | READY   | {"status": {"phase": "Succeeded"}}
            CRON_JOB     | READY   | {}
            """)
    void each_kind_has_its_own_readiness(Kind kind, Readiness.State expected, String object) {
        assertThat(Readiness.of(kind, JsonObject.parse(object)).state()).isEqualTo(expected);
    }
}
