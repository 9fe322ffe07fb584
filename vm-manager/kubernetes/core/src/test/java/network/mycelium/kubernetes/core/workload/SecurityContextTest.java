package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static network.mycelium.kubernetes.core.schema.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The containers of a pod share one security context, and a tenant gets nothing of the host.
class SecurityContextTest {
    private final Compiled compiled = new Compiled();

    private CompiledObject with(String pod, String main, String init) {
        return compiled.deployment(
                "securityContext: {%s}, initContainers: [{name: b, image: b, securityContext: {%s}}]"
                        .formatted(pod, init),
                "securityContext: {" + main + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                          | ``            |     |
            runAsUser: 1                | ``            | 1   | 1
            runAsUser: 1, runAsGroup: 2 | runAsUser: 0  | 0:2 | 1:2
            runAsUser: 1                | runAsGroup: 0 | 1:0 | 1
            ``                          | runAsUser: 3  | 3   |
            """)
    void the_user_of_a_container_overrides_that_of_the_pod(String pod, String main, String ofMain, String ofInit) {
        JsonObject document = with(pod, main, "").document();

        assertThat(at(document, "user")).isEqualTo(ofMain);
        assertThat(at(document, "initContainers.0.user")).isEqualTo(ofInit);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            readOnlyRootFilesystem: true | readOnlyRootFilesystem: false | security.readOnly | true
            allowPrivilegeEscalation: false | allowPrivilegeEscalation: true | security.noNewPrivileges | true
            runAsNonRoot: true | `` | setup.nonRoot | true
            `` | seccompProfile: {type: Unconfined} | security.seccomp | true
            `` | appArmorProfile: {type: Unconfined} | security.appArmor | null
            capabilities: {drop: [net_raw]} | `` | security.dropCapabilities | [CAP_NET_RAW]
            capabilities: {drop: [KILL]} | capabilities: {drop: [CHOWN]} | security.dropCapabilities | [CAP_CHOWN, CAP_KILL]
            """)
    void a_restriction_of_an_init_container_applies_to_the_main_one_with_a_warning(
            String init, String main, String path, String expected) {
        CompiledObject web = with("", main, init);

        assertThat(at(web.document(), path)).isEqualTo(value(expected));
        assertThat(web.findings().warnings()).anyMatch(warning -> warning.contains(".containers[0].securityContext."));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `` | `` | security.readOnly | false
            `` | `` | security.noNewPrivileges | false
            `` | `` | security.seccomp | true
            `` | `` | security.userNamespace | null
            seccompProfile: {type: Unconfined} | `` | security.seccomp | false
            seccompProfile: {type: Unconfined} | seccompProfile: {type: RuntimeDefault} | security.seccomp | true
            runAsNonRoot: true | runAsNonRoot: false | setup.nonRoot | false
            fsGroup: 0 | `` | setup.fsGroup | 0
            supplementalGroups: [4, 5] | `` | setup.groups | ['4', '5']
            `` | capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]} | security.capabilities | [CAP_NET_BIND_SERVICE]
            """)
    void a_setting_of_all_containers_applies_without_a_warning(String pod, String both, String path, String expected) {
        CompiledObject web = with(pod, both, both);

        assertThat(at(web.document(), path)).isEqualTo(value(expected));
        assertThat(web.findings().warnings()).isEmpty();
    }

    @Test
    void host_users_false_gives_the_pod_a_user_namespace() {
        assertThat(compiled.deployment("hostUsers: false", "").document().isTrue("security", "userNamespace"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            runAsNonRoot: true | `` | runAsUser: 0 | initContainers[0].securityContext.runAsUser
            runAsUser: 0 | runAsNonRoot: true | runAsUser: 1 | containers[0].securityContext.runAsUser
            `` | `` | capabilities: {add: [CHOWN]} | containers[0].securityContext.capabilities.add
            `` | capabilities: {add: [ALL]} | capabilities: {add: [ALL]} | containers[0].securityContext.capabilities.add
            `` | `` | privileged: true | initContainers[0].securityContext.privileged
            """)
    void a_privilege_that_not_all_containers_may_have_is_refused(String pod, String main, String init, String path) {
        assertRefused(422, "spec.template.spec." + path, () -> with(pod, main, init));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            spec: {securityContext: {seccompProfile: {type: Unconfined}}} | disable seccomp
            metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/a: unconfined}} | disable AppArmor
            spec: {initContainers: [{name: b, image: b, ports: [{containerPort: 1, hostPort: 1}]}]} | open ports
            spec: {containers: [{name: a, image: a, securityContext: {capabilities: {add: [CHOWN]}}}]} | add capabilities
            """)
    void a_tenant_gains_no_privilege_by_an_update(String template, String action) {
        compiled.cluster.asTenant = true;
        compiled.create(Kind.DEPLOYMENT, "");

        assertRefused(
                403, "cannot " + action, () -> compiled.patch(Kind.DEPLOYMENT, "spec: {template: {" + template + "}}"));
    }

    @ParameterizedTest
    @EnumSource(names = {"POD", "DEPLOYMENT", "STATEFUL_SET", "DAEMON_SET", "JOB", "CRON_JOB"})
    void no_kind_lets_a_tenant_mount_a_host_path_in_an_init_container(Kind kind) {
        compiled.cluster.asTenant = true;
        JsonObject workload = Compiled.workload(kind, """
                volumes: [{name: v, hostPath: {path: /srv}}],
                  initContainers: [{name: b, image: b, volumeMounts: [{name: v, mountPath: /v, readOnly: true}]}]""", "");

        assertRefused(403, "cannot mount host paths", () -> compiled.create(workload));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NodePort", "LoadBalancer"})
    void a_tenant_cannot_publish_its_service(String type) {
        compiled.cluster.asTenant = true;
        compiled.create(Kind.SERVICE, "");

        assertRefused(403, "cannot open ports", () -> compiled.patch(Kind.SERVICE, "spec: {type: " + type + "}"));
    }

    @Test
    void a_tenant_cannot_leave_its_user_namespace() {
        compiled.cluster.asTenant = true;

        assertThat(compiled.deployment("hostUsers: true", "").document().isTrue("security", "userNamespace"))
                .isTrue();
    }

    @Test
    void a_tenant_scales_the_privileged_workload_of_an_operator_but_cannot_change_its_image() {
        compiled.deployment("securityContext: {seccompProfile: {type: Unconfined}}", "");
        compiled.cluster.asTenant = true;

        assertThat(compiled.patch(Kind.DEPLOYMENT, "spec: {replicas: 2}").number("spec", "replicas"))
                .isEqualTo(2);
        assertRefused(
                403,
                "cannot disable seccomp",
                () -> compiled.patch(Kind.DEPLOYMENT, "spec: {template: {spec: {containers: [{name: a, image: b}]}}}"));
    }
}
