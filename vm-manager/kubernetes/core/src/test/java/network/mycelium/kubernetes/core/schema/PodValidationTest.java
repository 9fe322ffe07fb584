package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.errors;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rules of the API reference for `PodSpec` and `Volume`.
class PodValidationTest {
    private static String errorsOf(String spec) {
        return errors(withSpec(Kind.POD, spec), "spec.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            containers: []                             | Required containers
            initContainers: [{name: b, image: b}]      | ``
            initContainers: [{name: a, image: b}]      | Duplicate initContainers[0].name
            initContainers: [{name: b}]                | Required initContainers[0].image
            volumes: [{name: a}]                       | ``
            volumes: [{name: v}, {name: v}]            | Duplicate volumes[1].name
            volumes: [{name: my.volume}]               | Invalid volumes[0].name
            ephemeralContainers: [{name: b, image: b}] | Forbidden ephemeralContainers
            """)
    void containers_and_volumes_have_unique_names(String spec, String expected) {
        assertThat(errorsOf(spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            livenessProbe  | tcpSocket: {port: 1}
            readinessProbe | tcpSocket: {port: 1}
            startupProbe   | tcpSocket: {port: 1}
            lifecycle      | preStop: {exec: {command: [a]}}
            """)
    void an_init_container_has_probes_and_hooks_only_as_a_sidecar(String field, String content) {
        String init = "initContainers: [{name: b, image: b, %s: {%s}, restartPolicy: %s}]";

        assertThat(errorsOf(init.formatted(field, content, "Always"))).isEmpty();
        assertThat(errorsOf(init.formatted(field, content, "null"))).isEqualTo("Forbidden initContainers[0]." + field);
    }

    @Test
    void two_containers_cannot_take_one_host_port() {
        String port = "image: a, ports: [{containerPort: 1, hostPort: 9}]";

        assertThat(errorsOf("containers: [{name: a, %s}, {name: b, %1$s}]".formatted(port)))
                .isEqualTo("Duplicate containers[1].ports[0].hostPort");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            restartPolicy: always                          | NotSupported restartPolicy
            activeDeadlineSeconds: 1                       | ``
            activeDeadlineSeconds: 0                       | Invalid activeDeadlineSeconds
            activeDeadlineSeconds: 2147483648              | Invalid activeDeadlineSeconds
            hostname: a.b                                  | Invalid hostname
            subdomain: A                                   | Invalid subdomain
            serviceAccountName: a.b                        | ``
            serviceAccountName: a_b                        | Invalid serviceAccountName
            serviceAccount: a_b                            | Invalid serviceAccountName
            nodeName: Ash                                  | Invalid nodeName
            nodeSelector: {a: 'b c'}                       | Invalid nodeSelector
            priorityClassName: High                        | Invalid priorityClassName
            readinessGates: [{conditionType: 'a b'}]       | Invalid readinessGates[0].conditionType
            securityContext: {fsGroup: -1}                 | Invalid securityContext.fsGroup
            securityContext: {supplementalGroups: [1, -1]} | Invalid securityContext.supplementalGroups[1]
            securityContext: {fsGroupChangePolicy: Never}  | NotSupported securityContext.fsGroupChangePolicy
            securityContext: {sysctls: [{value: '1'}]}     | Required securityContext.sysctls[0].name
            """)
    void each_plain_field_has_its_format(String spec, String expected) {
        assertThat(errorsOf(spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.1]} | ``
            dnsPolicy: None                                        | Required dnsConfig
            dnsPolicy: None, dnsConfig: {searches: [a]}            | Required dnsConfig.nameservers
            dnsPolicy: Host                                        | NotSupported dnsPolicy
            dnsConfig: {nameservers: [ns.example]}                 | Invalid dnsConfig.nameservers[0]
            dnsConfig: {searches: [example.org., _srv.example, .]} | ``
            dnsConfig: {searches: [a..b]}                          | Invalid dnsConfig.searches[0]
            hostAliases: [{ip: '2001:db8::1', hostnames: [a.b]}]   | ``
            hostAliases: [{ip: 192.0.2, hostnames: [a]}]           | Invalid hostAliases[0].ip
            hostAliases: [{ip: 192.0.2.256, hostnames: [a]}]       | Invalid hostAliases[0].ip
            hostAliases: [{ip: 192.0.2.1, hostnames: ['a b']}]     | Invalid hostAliases[0].hostnames[0]
            """)
    void name_resolution_has_addresses_and_dns_names(String spec, String expected) {
        assertThat(errorsOf(spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            operator: Exists                                          | ``
            key: a, value: b, effect: NoExecute, tolerationSeconds: 0 | ``
            value: b                                                  | Invalid operator
            key: a, operator: Exists, value: b                        | Invalid operator
            key: a, operator: In                                      | NotSupported operator
            key: a, effect: Evict                                     | NotSupported effect
            key: a, effect: NoSchedule, tolerationSeconds: 1          | Invalid effect
            key: 'a b'                                                | Invalid key
            """)
    void a_toleration_has_what_its_operator_and_its_effect_require(String toleration, String expected) {
        assertThat(errorsOf("tolerations: [{" + toleration + "}]").replace("tolerations[0].", ""))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            key: a, operator: In, values: [b]        | ``
            key: a, operator: NotIn                  | Required values
            key: a, operator: DoesNotExist           | ``
            key: a, operator: Exists, values: [b]    | Forbidden values
            key: a, operator: Gt, values: ['1']      | ``
            key: a, operator: Lt, values: ['1', '2'] | Required values
            key: a, operator: Equals, values: [b]    | Invalid operator
            key: a/b/c, operator: Exists             | Invalid key
            """)
    void a_node_requirement_has_the_values_that_its_operator_takes(String requirement, String expected) {
        String required = "requiredDuringSchedulingIgnoredDuringExecution";
        JsonObject pod = withSpec(
                Kind.POD,
                "affinity: {nodeAffinity: {%s: {nodeSelectorTerms: [{matchExpressions: [{%s}]}]}}}"
                        .formatted(required, requirement));

        assertThat(errors(pod, "spec.affinity.nodeAffinity." + required + ".nodeSelectorTerms[0].matchExpressions[0]."))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "100, true", "101, false"})
    void a_preference_weighs_from_1_to_100(int weight, boolean isValid) {
        String preferred = "preferredDuringSchedulingIgnoredDuringExecution";

        assertThat(errorsOf(
                        "affinity: {nodeAffinity: {%s: [{weight: %d, preference: {}}]}}".formatted(preferred, weight)))
                .isEqualTo(isValid ? "" : "Invalid affinity.nodeAffinity." + preferred + "[0].weight");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            emptyDir: {}, hostPath: {path: /a} | Forbidden hostPath
            secret: {secretName: s}, configMap: {name: c} | Forbidden configMap
            emptyDir: {sizeLimit: -1} | Forbidden emptyDir.sizeLimit
            hostPath: {path: /a..b, type: ''} | ``
            hostPath: {} | Required hostPath.path
            hostPath: {path: /srv/../etc} | Invalid hostPath.path
            hostPath: {path: /a, type: Folder} | NotSupported hostPath.type
            secret: {} | Required secret.secretName
            configMap: {} | Required configMap.name
            persistentVolumeClaim: {} | Required persistentVolumeClaim.claimName
            ephemeral: {} | Required ephemeral.volumeClaimTemplate
            secret: {secretName: s, defaultMode: 0777} | ``
            secret: {secretName: s, defaultMode: 644} | Invalid secret.defaultMode
            projected: {sources: [{secret: {name: s}}, {configMap: {name: c}}]} | ``
            projected: {sources: [{secret: {name: s}, configMap: {name: c}}]} | Forbidden projected.sources[0]
            projected: {sources: [{secret: {}}]} | Required projected.sources[0].secret.name
            """)
    void a_volume_has_one_complete_source(String source, String expected) {
        assertThat(errorsOf("volumes: [{name: v, " + source + "}]").replace("volumes[0].", ""))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            key: k, path: a/b..c, mode: 0 | ``
            key: k, path: .hidden         | ``
            path: a                       | Required key
            key: k                        | Required path
            key: k, path: /a              | Invalid path
            key: k, path: a/../b          | Invalid path
            key: k, path: ..data          | Invalid path
            key: k, path: a, mode: 01000  | Invalid mode
            """)
    void a_projected_file_stays_within_its_volume(String item, String expected) {
        JsonObject pod = withSpec(Kind.POD, "volumes: [{name: v, configMap: {name: c, items: [{" + item + "}]}}]");

        assertThat(errors(pod, "spec.volumes[0].configMap.items[0].")).isEqualTo(expected);
    }
}
