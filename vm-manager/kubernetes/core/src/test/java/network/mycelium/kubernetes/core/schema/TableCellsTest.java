package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.stored;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The cells that `kubectl get` shows with Kubernetes.
class TableCellsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T01:00:00Z");

    private static String cell(Kind kind, String changes, String column) {
        List<String> names =
                Tables.columns(kind).stream().map(each -> each.text("name")).toList();
        return Tables.cells(kind, stored(changed(minimal(kind), changes)), NOW)
                .get(names.indexOf(column))
                .toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {waiting: {reason: ImagePullBackOff}}            | ImagePullBackOff
            {running: {}}                                    | Running
            {terminated: {exitCode: 0, reason: Completed}}   | Completed
            {terminated: {exitCode: 137, reason: OOMKilled}} | OOMKilled
            {terminated: {exitCode: 2}}                      | ExitCode:2
            {terminated: {exitCode: 137, signal: 9}}         | Signal:9
            """)
    void the_state_of_a_container_takes_the_place_of_the_phase(String state, String expected) {
        String status = "status: {phase: Running, containerStatuses: [{name: a, state: %s}]}".formatted(state);

        assertThat(cell(Kind.POD, status, "Status")).isEqualTo(expected);
    }

    /// "Debug Init Containers".
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {running: {}}                              | {waiting: {reason: PodInitializing}}  | Init:0/2
            {terminated: {exitCode: 0}}                | {waiting: {reason: PodInitializing}}  | Init:1/2
            {terminated: {exitCode: 1, reason: Error}} | {}                                    | Init:Error
            {terminated: {exitCode: 0}}                | {waiting: {reason: CrashLoopBackOff}} | Init:CrashLoopBackOff
            {terminated: {exitCode: 0}}                | {terminated: {exitCode: 0}}           | Pending
            """)
    void a_pod_shows_the_init_container_that_it_waits_for(String first, String second, String expected) {
        assertThat(cell(Kind.POD, """
                spec: {initContainers: [{name: b}, {name: c}]},
                  status: {phase: Pending, initContainerStatuses: [{name: b, state: %s}, {name: c, state: %s}]}\
                """.formatted(first, second), "Status")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"Ready, 2/2", "Restarts, 3"})
    void a_running_pod_counts_its_sidecars_but_not_its_finished_init_containers(String column, String expected) {
        assertThat(cell(Kind.POD, """
                spec: {initContainers: [{name: b}, {name: c, restartPolicy: Always}]},
                  status: {phase: Running,
                    containerStatuses: [{name: a, ready: true, restartCount: 1, state: {running: {}}}],
                    initContainerStatuses: [{name: b, ready: true, restartCount: 4, state: {terminated: {exitCode: 0}}},
                      {name: c, ready: true, started: true, restartCount: 2, state: {running: {}}}]}""", column)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `` | External-IP | <none>
            spec: {type: LoadBalancer} | External-IP | <pending>
            spec: {type: LoadBalancer}, status: {loadBalancer: {ingress: [hostname: b, ip: 192.0.2.1]}} | External-IP | 192.0.2.1,b
            spec: {type: ExternalName, externalName: a.org} | External-IP | a.org
            spec: {type: ExternalName} | Cluster-IP | <none>
            spec: {clusterIP: None} | Cluster-IP | None
            spec: {ports: [{port: 80, nodePort: 30000}, {port: 53, protocol: UDP}]} | Port(s) | 80:30000/TCP,53/UDP
            spec: {ports: []} | Port(s) | <none>
            spec: {selector: {tier: a}} | Selector | app=web,tier=a
            """)
    void a_service_shows_where_it_is_reached(String changes, String column, String expected) {
        assertThat(cell(Kind.SERVICE, changes, column)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            spec: {completions: 5}, status: {succeeded: 2} | Completions | 2/5
            spec: {parallelism: 3} | Completions | 0/1 of 3
            `` | Status | Running
            status: {conditions: [{type: Suspended, status: 'True'}]} | Status | Suspended
            status: {conditions: [{type: Suspended, status: 'False'}]} | Status | Running
            status: {conditions: [{type: FailureTarget, status: 'True'}, {type: Failed, status: 'True'}]} | Status | Failed
            `` | Duration | ``
            status: {startTime: '2030-01-01T00:00:00Z'} | Duration | 60m
            status: {startTime: '2030-01-01T00:00:00Z', completionTime: '2030-01-01T00:00:09Z'} | Duration | 9s
            """)
    void a_job_shows_its_progress(String changes, String column, String expected) {
        assertThat(cell(Kind.JOB, changes, column)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DEPLOYMENT | spec: {replicas: 3}, status: {readyReplicas: 2} | Ready | 2/3
            DAEMON_SET | `` | Node Selector | <none>
            CRON_JOB | spec: {suspend: true} | Suspend | True
            CRON_JOB | `` | Last Schedule | <none>
            CRON_JOB | `` | Images | a
            INGRESS | `` | Hosts | *
            INGRESS | spec: {rules: [host: a, host: b, host: c, host: d]} | Hosts | a,b,c + 1 more...
            INGRESS | spec: {tls: [secretName: a]} | Ports | 80, 443
            ENDPOINTS | `` | Endpoints | <none>
            ENDPOINTS | subsets: [{addresses: [ip: '::1'], ports: [port: 1, port: 2]}] | Endpoints | [::1]:1,[::1]:2
            NETWORK_POLICY | `` | Pod-Selector | <none>
            CONFIG_MAP | data: {a: a}, binaryData: {b: YQ==} | Data | 2
            PERSISTENT_VOLUME_CLAIM | status: {accessModes: [ReadWriteOnce, ReadOnlyMany]} | Access Modes | RWO,ROX
            RESOURCE_QUOTA | status: {hard: {pods: 2, limits.cpu: 1}, used: {pods: 1}} | Request | pods: 1/2
            RESOURCE_QUOTA | status: {hard: {pods: 2, limits.cpu: 1}, used: {pods: 1}} | Limit | limits.cpu: 0/1
            NODE | status: {conditions: [{type: Ready, status: Unknown}]} | Status | NotReady
            NODE | spec: {unschedulable: true} | Status | Unknown,SchedulingDisabled
            NODE | metadata: {labels: {node-role.kubernetes.io/hypha: '', disk: ssd}} | Roles | hypha
            EVENT | involvedObject: {kind: Pod, name: a} | Object | pod/a
            ROLE_BINDING | `` | Role | Role/a
            POD_DISRUPTION_BUDGET | spec: {minAvailable: 50%} | Max Unavailable | N/A
            """)
    void each_other_kind_has_the_formats_of_kubernetes(Kind kind, String changes, String column, String expected) {
        assertThat(cell(kind, changes, column)).isEqualTo(expected);
    }
}
