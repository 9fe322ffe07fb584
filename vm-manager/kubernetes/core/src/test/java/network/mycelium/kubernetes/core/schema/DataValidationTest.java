package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.errors;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rules of the API reference for ConfigMaps, Secrets, claims, quotas, roles and leases.
class DataValidationTest {
    private static String errorsOf(Kind kind, String fields) {
        return errors(changed(minimal(kind), fields), "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            app.properties | true
            .env           | true
            KEY_name-1     | true
            a..b           | true
            .              | false
            ..             | false
            ..data         | false
            a/b            | false
            a b            | false
            """)
    void a_key_can_be_the_name_of_a_file(String key, boolean isValid) {
        String expected = isValid ? "" : "Invalid data[" + key + "]";

        assertThat(errorsOf(Kind.CONFIG_MAP, "data: {'%s': a}".formatted(key))).isEqualTo(expected);
        assertThat(errorsOf(Kind.SECRET, "stringData: {'%s': a}".formatted(key)))
                .isEqualTo(expected);
    }

    @Test
    void a_key_is_not_both_text_and_binary() {
        assertThat(errorsOf(Kind.CONFIG_MAP, "data: {a: b}, binaryData: {a: Yg==}"))
                .isEqualTo("Invalid data[a]");
    }

    @ParameterizedTest
    @CsvSource({"0, ''", "1, TooLong []"})
    void a_config_map_has_at_most_a_mebibyte_of_text_and_decoded_bytes(int excess, String expected) {
        int half = 1 << 19;
        JsonObject map = minimal(Kind.CONFIG_MAP)
                .with("data", Map.of("a", "é".repeat(half / 2)))
                .with("binaryData", Map.of("b", Base64.getEncoder().encodeToString(new byte[half + excess])));

        assertThat(errors(map, "")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            tls | tls.crt: '', tls.key: '' | ``
            tls | tls.crt: a | Required data[tls.key]
            ssh-auth | ssh-privatekey: a | ``
            ssh-auth | ssh-privatekey: '' | Required data[ssh-privatekey]
            basic-auth | password: '' | ``
            basic-auth | user: a | Required data[password]; Required data[username]
            dockerconfigjson | .dockerconfigjson: '{}' | ``
            dockerconfigjson | .dockerconfigjson: '[]' | Invalid data[.dockerconfigjson]
            dockerconfigjson | config.json: '{}' | Required data[.dockerconfigjson]
            dockercfg | .dockercfg: '{' | Invalid data[.dockercfg]
            service-account-token | `` | Required metadata.annotations[kubernetes.io/service-account.name]
            """)
    void a_secret_has_the_keys_of_its_type(String type, String data, String expected) {
        assertThat(errorsOf(Kind.SECRET, "type: kubernetes.io/%s, stringData: {%s}".formatted(type, data)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            accessModes: [ReadWriteOnce, ReadOnlyMany]     | ``
            accessModes: []                                | Required accessModes
            accessModes: [RWO]                             | NotSupported accessModes
            accessModes: [ReadWriteOncePod]                | ``
            accessModes: [ReadWriteOncePod, ReadWriteOnce] | Forbidden accessModes
            resources: null                                | Required resources[storage]
            resources: {requests: {storage: 0}}            | Invalid resources[storage]
            storageClassName: ''                           | ``
            storageClassName: Fast                         | Invalid storageClassName
            volumeMode: Raw                                | NotSupported volumeMode
            """)
    void a_claim_has_an_access_mode_and_a_size(String spec, String expected) {
        assertThat(errors(withSpec(Kind.PERSISTENT_VOLUME_CLAIM, spec), "spec."))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cpu: 0, limits.memory: 1Gi, requests.storage: 1Gi   | ``
            pods: 1, services.nodeports: 1, count/jobs.batch: 1 | ``
            pods: -1                                            | Invalid spec.hard[pods]
            deployments: 1                                      | Invalid spec.hard[deployments]
            limits.storage: 1Gi                                 | Invalid spec.hard[limits.storage]
            """)
    void a_quota_limits_standard_or_qualified_resources(String hard, String expected) {
        assertThat(errorsOf(Kind.RESOURCE_QUOTA, "spec: {hard: {" + hard + "}}"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ROLE | rules: [{apiGroups: [''], resources: [pods], verbs: [get]}] | ``
            ROLE | rules: [{apiGroups: [''], resources: [pods]}] | Required rules[0].verbs
            ROLE | rules: [{resources: [pods], verbs: [get]}] | Required rules[0].apiGroups
            ROLE | rules: [{nonResourceURLs: [/healthz], verbs: [get]}] | Invalid rules[0].nonResourceURLs
            ROLE_BINDING | roleRef: {kind: Group} | NotSupported roleRef.kind
            ROLE_BINDING | subjects: [{kind: User}] | Required subjects[0].name
            LEASE | spec: {leaseDurationSeconds: 0} | Invalid spec.leaseDurationSeconds
            LEASE | spec: {leaseTransitions: -1} | Invalid spec.leaseTransitions
            """)
    void roles_and_leases_are_validated_too(Kind kind, String fields, String expected) {
        assertThat(errorsOf(kind, fields)).isEqualTo(expected);
    }
}
