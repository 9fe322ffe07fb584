package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.errors;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rules of the API reference for the groups `apps`, `batch` and `policy`.
class WorkloadValidationTest {
    private static String errorsOf(Kind kind, String spec) {
        return errors(withSpec(kind, spec), "spec.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            replicas: 0 | ``
            replicas: -1 | Invalid replicas
            minReadySeconds: -1 | Invalid minReadySeconds
            selector: null | Invalid template.metadata.labels; Required selector
            selector: {matchLabels: null} | Invalid selector
            selector: {matchLabels: {app: other}} | Invalid template.metadata.labels
            selector: {matchExpressions: [{key: tier, operator: DoesNotExist}]} | ``
            selector: {matchExpressions: [{key: app, operator: NotIn, values: [web]}]} | Invalid template.metadata.labels
            template: {metadata: {labels: {tier: front}}} | ``
            template: {metadata: {labels: {tier: 'a b'}}} | Invalid template.labels
            template: {metadata: {annotations: {'a b': c}}} | Invalid template.annotations
            template: {spec: {restartPolicy: OnFailure}} | NotSupported template.spec.restartPolicy
            template: {spec: {activeDeadlineSeconds: 1}} | Forbidden template.spec.activeDeadlineSeconds
            template: {spec: {containers: [{name: a}]}} | Required template.spec.containers[0].image
            """)
    void replicas_run_for_ever_and_match_their_selector(String spec, String expected) {
        assertThat(errorsOf(Kind.DEPLOYMENT, spec)).isEqualTo(expected);
        assertThat(errorsOf(Kind.STATEFUL_SET, spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            type: Recreate                                        | ``
            type: Recreate, rollingUpdate: {maxSurge: 1}          | Forbidden strategy.rollingUpdate
            rollingUpdate: {maxSurge: 0}                          | ``
            rollingUpdate: {maxUnavailable: 0}                    | ``
            rollingUpdate: {maxSurge: 0%, maxUnavailable: 0}      | Invalid strategy.rollingUpdate.maxUnavailable
            rollingUpdate: {maxSurge: 200%, maxUnavailable: 100%} | ``
            rollingUpdate: {maxUnavailable: 101%}                 | Invalid strategy.rollingUpdate.maxUnavailable
            rollingUpdate: {maxUnavailable: 101}                  | ``
            rollingUpdate: {maxSurge: '1'}                        | Invalid strategy.rollingUpdate.maxSurge
            rollingUpdate: {maxSurge: -1}                         | Invalid strategy.rollingUpdate.maxSurge
            """)
    void the_strategy_of_a_deployment_can_make_progress(String strategy, String expected) {
        assertThat(errorsOf(Kind.DEPLOYMENT, "strategy: {" + strategy + "}")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            minReadySeconds: 599       | ``
            minReadySeconds: 600       | Invalid progressDeadlineSeconds
            progressDeadlineSeconds: 0 | Invalid progressDeadlineSeconds
            """)
    void the_progress_deadline_is_longer_than_the_wait_for_readiness(String spec, String expected) {
        assertThat(errorsOf(Kind.DEPLOYMENT, spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            podManagementPolicy: Parallel | ``
            podManagementPolicy: Ordered | Invalid podManagementPolicy
            updateStrategy: {type: OnDelete} | ``
            updateStrategy: {type: Recreate} | Invalid updateStrategy
            updateStrategy: {type: OnDelete, rollingUpdate: {partition: 1}} | Invalid updateStrategy.rollingUpdate
            updateStrategy: {rollingUpdate: {partition: -1}} | Invalid updateStrategy.rollingUpdate.partition
            ordinals: {start: -1} | Invalid ordinals.start
            serviceName: a.b | Invalid serviceName
            """)
    void a_stateful_set_has_known_policies(String spec, String expected) {
        assertThat(errorsOf(Kind.STATEFUL_SET, spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"data, ''", "other, NotFound template.spec.containers[0].volumeMounts[0].name"})
    void the_pods_of_a_stateful_set_can_mount_its_claim_templates(String mounted, String expected) {
        assertThat(errorsOf(Kind.STATEFUL_SET, """
                volumeClaimTemplates: [{metadata: {name: data},
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],
                  template: {spec: {containers: [{name: a, image: a, volumeMounts: [{name: %s, mountPath: /a}]}]}}\
                """.formatted(mounted))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            maxUnavailable: 0, maxSurge: 1    | ``
            maxUnavailable: 100%              | ``
            maxUnavailable: 101%              | Invalid maxUnavailable
            maxUnavailable: 0, maxSurge: 101% | Invalid maxSurge
            maxSurge: 1                       | Invalid maxSurge
            maxUnavailable: 0%                | Required maxUnavailable
            """)
    void a_daemon_set_either_surges_or_becomes_unavailable(String update, String expected) {
        JsonObject set = withSpec(Kind.DAEMON_SET, "updateStrategy: {rollingUpdate: {" + update + "}}");

        assertThat(errors(set, "spec.updateStrategy.rollingUpdate.")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            template: {spec: {restartPolicy: OnFailure}} | ``
            template: {spec: {restartPolicy: null}} | Required template.spec.restartPolicy
            parallelism: 0, completions: 0, backoffLimit: 0 | ``
            parallelism: -1 | Invalid parallelism
            completions: -1 | Invalid completions
            backoffLimit: -1 | Invalid backoffLimit
            ttlSecondsAfterFinished: -1 | Invalid ttlSecondsAfterFinished
            completionMode: Indexed | ``
            completionMode: Indexed, parallelism: 2 | Required completions
            completionMode: Indexed, completions: 1, parallelism: 100001 | Invalid parallelism
            completionMode: indexed | NotSupported completionMode
            backoffLimitPerIndex: 1 | Invalid backoffLimitPerIndex
            selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}} | Invalid selector
            selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}}, manualSelector: true | ``
            manualSelector: true | Invalid template.metadata.labels; Required selector
            """)
    void a_job_can_end_and_selects_only_its_own_pods(String spec, String expected) {
        assertThat(errorsOf(Kind.JOB, spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            schedule: '*/5 * * * *', timeZone: Etc/UTC             | ``
            schedule: null                                         | Required schedule
            schedule: '* * * *'                                    | Invalid schedule
            schedule: '0 * * * * *'                                | Invalid schedule
            schedule: 'TZ=UTC * * * *'                             | Invalid schedule
            schedule: 'CRON_TZ=UTC @daily'                         | Invalid schedule
            timeZone: Local                                        | Invalid timeZone
            timeZone: Europe/Nowhere                               | Invalid timeZone
            timeZone: '+01:00'                                     | Invalid timeZone
            concurrencyPolicy: Queue                               | NotSupported concurrencyPolicy
            startingDeadlineSeconds: -1                            | Invalid startingDeadlineSeconds
            failedJobsHistoryLimit: -1                             | Invalid failedJobsHistoryLimit
            jobTemplate: {spec: {selector: {matchLabels: {a: b}}}} | Invalid jobTemplate.spec.selector
            jobTemplate: {spec: {backoffLimit: -1}}                | Invalid jobTemplate.spec.backoffLimit
            """)
    void a_cron_job_has_a_schedule_a_named_zone_and_a_valid_job(String spec, String expected) {
        assertThat(errorsOf(Kind.CRON_JOB, spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            minAvailable: 100%                 | ``
            maxUnavailable: 0                  | ``
            minAvailable: 1, maxUnavailable: 1 | Invalid spec
            minAvailable: 101%                 | Invalid minAvailable
            maxUnavailable: -1                 | Invalid maxUnavailable
            """)
    void a_disruption_budget_has_one_share(String spec, String expected) {
        assertThat(errorsOf(Kind.POD_DISRUPTION_BUDGET, spec)).isEqualTo(expected);
    }
}
