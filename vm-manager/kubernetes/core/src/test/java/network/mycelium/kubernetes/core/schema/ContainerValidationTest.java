package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.container;
import static network.mycelium.kubernetes.core.schema.Samples.errors;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rules of the API reference for `Container`. Each error has the reason and the path that Kubernetes gives it.
class ContainerValidationTest {
    private static String errorsOf(String fields) {
        JsonObject pod = withSpec(Kind.POD, "volumes: [{name: v}]");
        return errors(pod.withAt(List.of("spec", "containers"), List.of(container(fields))), "spec.containers[0].");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            name: 0a-b                                      | ``
            name: null                                      | Required name
            name: Web                                       | Invalid name
            name: a.b                                       | Invalid name
            name: a_b                                       | Invalid name
            name: a-                                        | Invalid name
            image: null                                     | Required image
            image: ' nginx'                                 | Invalid image
            imagePullPolicy: Never                          | ``
            imagePullPolicy: always                         | NotSupported imagePullPolicy
            terminationMessagePolicy: FallbackToLogsOnError | ``
            terminationMessagePolicy: Logs                  | NotSupported terminationMessagePolicy
            """)
    void a_container_has_a_dns_label_and_an_image(String fields, String expected) {
        assertThat(errorsOf(fields)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {containerPort: 1}, {containerPort: 65535} | ``
            {containerPort: 53}, {containerPort: 53, protocol: UDP} | ``
            {name: http} | Required ports[0].containerPort
            {containerPort: 65536} | Invalid ports[0].containerPort
            {containerPort: -1} | Invalid ports[0].containerPort
            {containerPort: 1, hostPort: 0} | ``
            {containerPort: 1, hostPort: 65536} | Invalid ports[0].hostPort
            {containerPort: 1, protocol: tcp} | NotSupported ports[0].protocol
            {containerPort: 1, name: a}, {containerPort: 2, name: a} | Duplicate ports[1].name
            {containerPort: 1, hostPort: 9}, {containerPort: 2, hostPort: 9} | Duplicate ports[1].hostPort
            {containerPort: 1, hostPort: 9}, {containerPort: 2, hostPort: 9, protocol: UDP} | ``
            {containerPort: 1, hostPort: 9}, {containerPort: 2, hostPort: 9, hostIP: 192.0.2.1} | ``
            """)
    void ports_are_in_range_and_take_no_name_or_host_port_twice(String ports, String expected) {
        assertThat(errorsOf("ports: [" + ports + "]")).isEqualTo(expected);
    }

    /// RFC 6335, section 5.1.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            http             | true
            9p               | true
            a-1-b            | true
            fifteen-letters  | true
            sixteen-letters1 | false
            80               | false
            8-0              | false
            HTTP             | false
            a--b             | false
            -a               | false
            a-               | false
            a_b              | false
            """)
    void the_name_of_a_port_is_an_iana_service_name(String name, boolean isValid) {
        assertThat(errorsOf("ports: [{containerPort: 1, name: '%s'}]".formatted(name)))
                .isEqualTo(isValid ? "" : "Invalid ports[0].name");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            name: my.env-name                                                | ``
            name: '1 a'                                                      | ``
            value: a                                                         | Required env[0].name
            name: A=B                                                        | Invalid env[0].name
            name: Ä                                                          | Invalid env[0].name
            name: A, value: a, valueFrom: {secretKeyRef: {name: s, key: k}}  | Invalid env[0].valueFrom
            name: A, value: '', valueFrom: {secretKeyRef: {name: s, key: k}} | ``
            """)
    void a_variable_has_a_printable_name_and_either_a_value_or_a_source(String variable, String expected) {
        assertThat(errorsOf("env: [{" + variable + "}]")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `` | Invalid valueFrom
            secretKeyRef: {name: s, key: k}, configMapKeyRef: {name: c, key: k} | Invalid valueFrom
            secretKeyRef: {name: s} | Required valueFrom.secretKeyRef.key
            secretKeyRef: {key: k} | Invalid valueFrom.secretKeyRef.name
            configMapKeyRef: {name: My_Map, key: k} | Invalid valueFrom.configMapKeyRef.name
            configMapKeyRef: {name: c, key: a/b} | Invalid valueFrom.configMapKeyRef.key
            fieldRef: {fieldPath: status.podIP} | ``
            fieldRef: {fieldPath: "metadata.labels['a.b/c']"} | ``
            fieldRef: {} | Required valueFrom.fieldRef.fieldPath
            fieldRef: {fieldPath: spec.hostname} | Invalid valueFrom.fieldRef.fieldPath
            resourceFieldRef: {resource: requests.ephemeral-storage} | ``
            resourceFieldRef: {resource: cpu} | NotSupported valueFrom.resourceFieldRef.resource
            resourceFieldRef: {} | Required valueFrom.resourceFieldRef.resource
            """)
    void the_source_of_a_variable_is_one_complete_reference(String source, String expected) {
        assertThat(errorsOf("env: [{name: A, valueFrom: {" + source + "}}]").replace("env[0].", ""))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            prefix: DB_, secretRef: {name: s}             | ``
            prefix: DB_                                   | Invalid envFrom
            secretRef: {name: s}, configMapRef: {name: c} | Invalid envFrom
            configMapRef: {}                              | Required envFrom[0].configMapRef.name
            secretRef: {name: S}                          | Invalid envFrom[0].secretRef.name
            prefix: A=, secretRef: {name: s}              | Invalid envFrom[0].prefix
            """)
    void env_from_names_one_object(String source, String expected) {
        assertThat(errorsOf("envFrom: [{" + source + "}]")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            requests: {cpu: 1000m}, limits: {cpu: 1}      | ``
            requests: {cpu: 1001m}, limits: {cpu: 1}      | Invalid resources.requests
            requests: {memory: 1G}, limits: {memory: 1Gi} | ``
            requests: {memory: 1Gi}, limits: {memory: 1G} | Invalid resources.requests
            requests: {memory: 1Ti}, limits: {cpu: 1}     | ``
            requests: {memory: -1}                        | Invalid resources.requests[memory]
            requests: {mem: 1Gi}                          | Invalid resources.requests[mem]
            requests: {storage: 1Gi}                      | Invalid resources.requests[storage]
            limits: {example.com/gpu: 1}                  | ``
            """)
    void a_request_is_for_a_known_resource_and_within_its_limit(String resources, String expected) {
        assertThat(errorsOf("resources: {" + resources + "}")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            exec: {command: [a]}                                        | ``
            grpc: {port: 1}                                             | ``
            httpGet: {port: http, httpHeaders: [{name: X-A, value: b}]} | ``
            periodSeconds: 1                                            | Required livenessProbe
            exec: {}                                                    | Required livenessProbe.exec.command
            exec: {command: [a]}, tcpSocket: {port: 1}                  | Forbidden livenessProbe.tcpSocket
            tcpSocket: {port: 0}                                        | Invalid livenessProbe.tcpSocket.port
            tcpSocket: {port: '80'}                                     | Invalid livenessProbe.tcpSocket.port
            httpGet: {path: /}                                          | Invalid livenessProbe.httpGet.port
            httpGet: {port: 1, scheme: https}                           | NotSupported livenessProbe.httpGet.scheme
            httpGet: {port: 1, httpHeaders: [{name: 'X A'}]}            | Invalid livenessProbe.httpGet.httpHeaders
            grpc: {port: 65536}                                         | Invalid livenessProbe.grpc.port
            """)
    void a_probe_has_exactly_one_valid_handler(String probe, String expected) {
        assertThat(errorsOf("livenessProbe: {" + probe + "}")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            readinessProbe | successThreshold              | 2  | true
            livenessProbe  | successThreshold              | 2  | false
            startupProbe   | successThreshold              | 2  | false
            livenessProbe  | terminationGracePeriodSeconds | 1  | true
            livenessProbe  | terminationGracePeriodSeconds | 0  | false
            readinessProbe | terminationGracePeriodSeconds | 1  | false
            startupProbe   | initialDelaySeconds           | -1 | false
            startupProbe   | periodSeconds                 | -1 | false
            startupProbe   | timeoutSeconds                | -1 | false
            startupProbe   | failureThreshold              | -1 | false
            """)
    void the_timing_of_a_probe_fits_its_purpose(String probe, String field, int number, boolean isValid) {
        assertThat(errorsOf("%s: {tcpSocket: {port: 1}, %s: %d}".formatted(probe, field, number)))
                .isEqualTo(isValid ? "" : "Invalid " + probe + "." + field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            preStop: {sleep: {seconds: 30}}                      | ``
            preStop: {sleep: {seconds: 31}}                      | Invalid lifecycle.preStop.sleep
            preStop: {sleep: {seconds: -1}}                      | Invalid lifecycle.preStop.sleep
            postStart: {}                                        | Required lifecycle.postStart
            preStop: {exec: {command: [a]}, sleep: {seconds: 1}} | Forbidden lifecycle.preStop.sleep
            """)
    void a_hook_has_one_handler_and_sleeps_at_most_the_grace_period(String hooks, String expected) {
        assertThat(errorsOf("lifecycle: {" + hooks + "}")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {name: v, mountPath: /a}, {name: v, mountPath: /b}   | ``
            {name: v, mountPath: /a}, {name: v, mountPath: /a}   | Invalid volumeMounts[1].mountPath
            {name: w, mountPath: /a}                             | NotFound volumeMounts[0].name
            {name: v}                                            | Required volumeMounts[0].mountPath
            {name: v, mountPath: /a, subPath: a..b/c}            | ``
            {name: v, mountPath: /a, subPath: /etc}              | Invalid volumeMounts.subPath
            {name: v, mountPath: /a, subPath: a/../..}           | Invalid volumeMounts.subPath
            {name: v, mountPath: /a, subPathExpr: ../a}          | Invalid volumeMounts.subPathExpr
            {name: v, mountPath: /a, subPath: a, subPathExpr: b} | Invalid volumeMounts[0].subPathExpr
            """)
    void a_mount_names_a_volume_and_stays_within_it(String mounts, String expected) {
        assertThat(errorsOf("volumeMounts: [" + mounts + "]")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            runAsUser: 0, runAsGroup: 2147483647 | ``
            runAsUser: -1 | Invalid securityContext.runAsUser
            runAsGroup: 2147483648 | Invalid securityContext.runAsGroup
            privileged: true, allowPrivilegeEscalation: false | Invalid securityContext
            capabilities: {add: [CAP_SYS_ADMIN]}, allowPrivilegeEscalation: false | Invalid securityContext
            seccompProfile: {type: Localhost, localhostProfile: a.json} | ``
            seccompProfile: {type: Localhost} | Required securityContext.seccompProfile.localhostProfile
            seccompProfile: {} | Required securityContext.seccompProfile.type
            seccompProfile: {type: runtime/default} | NotSupported securityContext.seccompProfile.type
            appArmorProfile: {type: Unconfined, localhostProfile: a} | Invalid securityContext.appArmorProfile.localhostProfile
            """)
    void a_security_context_does_not_contradict_itself(String context, String expected) {
        assertThat(errorsOf("securityContext: {" + context + "}")).isEqualTo(expected);
    }
}
