package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// How many pods a workload runs, where, and how they are replaced.
class SchedulingTest {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    private final Compiled compiled = new Compiled();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POD          | ``             | replicas: 1, hostname: web
            DEPLOYMENT   | replicas: 0    | replicas: 0
            DEPLOYMENT   | replicas: 1000 | replicas: 1000
            DAEMON_SET   | ``             | replicas: all
            STATEFUL_SET | replicas: 3    | replicas: 3, stateful: true
            JOB          | suspend: true  | replicas: 0
            JOB          | parallelism: 0 | replicas: 0
            CRON_JOB     | suspend: true  | replicas: 0
            """)
    void each_kind_runs_its_number_of_pods(Kind kind, String spec, String expected) {
        assertThat(compiled.spec(kind, spec).document()).containsAllEntriesOf(fields(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            JOB | `` | parallelism: 1, completions: 1, retries: 6
            JOB | completions: 5, parallelism: 2 | parallelism: 2, completions: 5
            JOB | completions: 2, parallelism: 5 | completions: 2
            JOB | parallelism: 3 | parallelism: 3, completions: 3
            JOB | backoffLimit: 0, activeDeadlineSeconds: 9 | retries: 0, deadlineSeconds: 9
            POD | restartPolicy: Never, activeDeadlineSeconds: 9 | retries: 0, deadlineSeconds: 9
            POD | restartPolicy: OnFailure | retries: 100
            CRON_JOB | schedule: '0 3 * * 1', timeZone: Asia/Tokyo | schedule: '0 3 * * 1', timeZone: Asia/Tokyo
            CRON_JOB | `` | parallelism: 1, completions: 1, retries: 6
            CRON_JOB | jobTemplate: {spec: {completions: 4, backoffLimit: 1}} | completions: 4, retries: 1
            """)
    void what_runs_to_completion_becomes_a_job_with_its_limits(Kind kind, String spec, String expected) {
        assertThat(compiled.spec(kind, spec).document().child("job")).containsAllEntriesOf(fields(expected));
    }

    @Test
    void the_pods_of_an_indexed_job_know_their_index_in_both_ways() {
        JsonObject job = Compiled.workload(Kind.JOB, "", """
                env: [{name: V, valueFrom: {fieldRef:
                  {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}}]""");

        assertThat(Compiled.projected(compiled.of(compiled.create(changed(job, "spec: {completionMode: Indexed}"))), 0))
                .isEqualTo(Map.of("JOB_COMPLETION_INDEX", "$(MYCELIUM_JOB_INDEX)", "V", "$(MYCELIUM_JOB_INDEX)"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            replicas: 8                                                                | 25
            replicas: 8, strategy: {rollingUpdate: {maxSurge: 4, maxUnavailable: 0}}   | 50
            replicas: 8, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 10%}} | 10
            replicas: 8, strategy: {rollingUpdate: {maxSurge: 200%}}                   | 100
            replicas: 500, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}} | 1
            replicas: 0, strategy: {rollingUpdate: {maxSurge: 1}}                      | 100
            """)
    void the_strategy_sets_the_size_of_a_wave(String spec, long percent) {
        assertThat(compiled.spec(Kind.DEPLOYMENT, spec).document().number("update", "wavePercent"))
                .isEqualTo(percent);
    }

    /// "Updating a Deployment": a rollout is triggered if and only if the pod template changes.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            spec: {replicas: 3}                                                  | false
            spec: {minReadySeconds: 9, strategy: {rollingUpdate: {maxSurge: 1}}} | false
            spec: {revisionHistoryLimit: 1}                                      | false
            metadata: {labels: {a: b}, annotations: {a: b}}                      | false
            spec: {template: {metadata: {labels: {a: b}}}}                       | true
            spec: {template: {metadata: {annotations: {a: b}}}}                  | true
            spec: {template: {spec: {dnsPolicy: Default}}}                       | true
            """)
    void only_a_change_of_the_template_replaces_the_pods(String change, boolean replaces) {
        JsonObject signed = compiled.spec(Kind.DEPLOYMENT, "").document();

        assertThat(compiled.of(compiled.patch(Kind.DEPLOYMENT, change)).hasProgramOf(signed))
                .isEqualTo(!replaces);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DEPLOYMENT | replicas: 1001 | replicas
            JOB | parallelism: 101 | parallelism
            JOB | completions: 1001 | completions
            JOB | backoffLimit: 101 | retries
            JOB | template: {spec: {activeDeadlineSeconds: 1}} | spec.template.spec.activeDeadlineSeconds
            JOB | template: {spec: {containers: [{name: a, image: a}, {name: b, image: b}]}} | spec.template.spec.containers[1]
            JOB | template: {spec: {containers: [{name: a, image: a, ports: [{containerPort: 1, hostPort: 1}]}]}} | hostPort
            POD | activeDeadlineSeconds: 1 | spec.activeDeadlineSeconds
            CRON_JOB | concurrencyPolicy: Replace | spec.concurrencyPolicy
            STATEFUL_SET | updateStrategy: {type: OnDelete} | spec.updateStrategy.type
            STATEFUL_SET | updateStrategy: {rollingUpdate: {partition: 1}} | rollingUpdate.partition
            STATEFUL_SET | ordinals: {start: 1} | spec.ordinals.start
            STATEFUL_SET | persistentVolumeClaimRetentionPolicy: {whenScaled: Delete} | whenScaled
            DAEMON_SET | updateStrategy: {type: OnDelete} | spec.updateStrategy.type
            """)
    void a_limit_or_a_policy_that_nodes_do_not_have_is_refused(Kind kind, String spec, String part) {
        assertRefused(422, part, () -> compiled.spec(kind, spec));
    }

    private static String apart(String... terms) {
        return "affinity: {podAntiAffinity: {%s: [{%s}]}}".formatted(REQUIRED, String.join("}, {", terms));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            topologyKey: kubernetes.io/hostname                        | perNode: 1
            topologyKey: kubernetes.io/hostname, namespaces: [default] | perNode: 1
            topologyKey: topology.kubernetes.io/zone                   | spread: topology.kubernetes.io/zone, most: 1
            """)
    void an_anti_affinity_keeps_the_pods_of_a_workload_apart(String term, String expected) {
        String pod = apart(term + ", labelSelector: {matchExpressions: [{key: app, operator: In, values: [web]}]}");

        assertThat(compiled.deployment(pod, "").document().child("placement")).containsAllEntriesOf(fields(expected));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labelSelector: {matchLabels: {app: db}}",
                "labelSelector: {matchLabels: {app: web}}, namespaces: [other]",
                "labelSelector: {matchLabels: {app: web}}, namespaceSelector: {}"
            })
    void an_anti_affinity_to_other_pods_is_refused(String term) {
        assertRefused(422, "podAntiAffinity", () -> compiled.deployment(apart("topologyKey: zone, " + term), ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `` | {matchExpressions: [{key: a, operator: Exists}]}
            `` | {matchExpressions: [{key: a, operator: NotIn, values: [b]}]}
            `` | {matchFields: [{key: metadata.name, operator: In, values: [ash]}]}
            `` | {}
            `` | {matchExpressions: [{key: a, operator: In, values: [b]}]}, {matchExpressions: [{key: c, operator: Exists}]}
            a: c | {matchExpressions: [{key: a, operator: In, values: [b]}]}
            kubernetes.io/arch: amd64 | {matchExpressions: [{key: kubernetes.io/arch, operator: NotIn, values: [amd64]}]}
            """)
    void a_node_affinity_that_is_no_set_of_labels_or_contradicts_the_selector_is_refused(
            String selector, String terms) {
        String pod = "nodeSelector: {%s}, affinity: {nodeAffinity: {%s: {nodeSelectorTerms: [%s]}}}";

        assertRefused(
                422,
                "nodeAffinity." + REQUIRED,
                () -> compiled.deployment(pod.formatted(selector, REQUIRED, terms), ""));
    }
}
