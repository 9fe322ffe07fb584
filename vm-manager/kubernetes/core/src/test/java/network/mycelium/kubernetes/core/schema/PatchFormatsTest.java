package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.node.command.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The examples and rules of RFC 6902, of RFC 7386 and of the strategic merge patch.
class PatchFormatsTest {
    private static JsonObject patched(PatchType type, JsonObject target, Object patch) {
        return Patches.apply(Kind.POD, type, target, Json.write(patch).getBytes(UTF_8));
    }

    private static JsonObject operated(String target, String operation) {
        return patched(PatchType.JSON, fields(target), List.of(fields(operation)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a: 1             | op: add, path: /b, value: 2             | a: 1, b: 2
            a: 1             | op: add, path: /a, value: 2             | a: 2
            a: [1, 3]        | op: add, path: /a/1, value: 2           | a: [1, 2, 3]
            a: [1]           | op: add, path: /a/1, value: 2           | a: [1, 2]
            a: [1]           | op: add, path: /a/-, value: [2, 3]      | a: [1, [2, 3]]
            a: 1             | op: add, path: /b, value: 2, unknown: 3 | a: 1, b: 2
            a: 1             | op: add, path: /, value: 2              | a: 1, '': 2
            a: {}            | op: add, path: /a/0, value: 2           | a: {'0': 2}
            a: 1             | op: add, path: /~01, value: 2           | a: 1, '~1': 2
            a: 1, b: 2       | op: remove, path: /a                    | b: 2
            a: [1, 2, 3]     | op: remove, path: /a/1                  | a: [1, 3]
            a: [1, 2]        | op: replace, path: /a/0, value: 3       | a: [3, 2]
            a: 1             | op: replace, path: '', value: {b: 2}    | b: 2
            a: {b: 1}, c: {} | op: move, from: /a/b, path: /c/d        | a: {}, c: {d: 1}
            a: [1, 2, 3, 4]  | op: move, from: /a/1, path: /a/3        | a: [1, 3, 4, 2]
            a: 1             | op: move, from: /a, path: /a            | a: 1
            a: [1]           | op: copy, from: /a, path: /a/0          | a: [[1], 1]
            a: {b: 1, c: 2}  | op: test, path: /a, value: {c: 2, b: 1} | a: {b: 1, c: 2}
            """)
    void an_operation_has_the_result_of_rfc_6902(String target, String operation, String result) {
        assertThat(operated(target, operation)).isEqualTo(fields(result));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a: 1      | op: add, path: /b/c, value: 2
            a: 1      | op: add, path: /a/b, value: 2
            a: [1]    | op: add, path: /a/2, value: 2
            a: [1]    | op: add, path: /a/b, value: 2
            a: 1      | op: add, path: b, value: 2
            a: 1      | op: add, value: 2
            a: [1]    | op: remove, path: /a/1
            a: [1]    | op: remove, path: /a/-
            a: [1]    | op: replace, path: /a/1, value: 2
            a: 1      | op: move, from: /b, path: /c
            a: 1      | op: copy, path: /c
            a: 10     | op: test, path: /a, value: '10'
            a: [1, 2] | op: test, path: /a, value: [2, 1]
            a: 1      | op: test, path: /b, value: 1
            a: 1      | op: merge, path: /a, value: 1
            """)
    void an_operation_that_rfc_6902_calls_an_error_is_invalid(String target, String operation) {
        assertRefused(422, "operation 1", () -> operated(target, operation));
    }

    @Test
    void a_copy_does_not_change_with_its_original() {
        Object patch = value("[{op: copy, from: /a, path: /b}, {op: add, path: /a/-, value: 2}]");

        assertThat(patched(PatchType.JSON, fields("a: [1]"), patch)).isEqualTo(fields("a: [1, 2], b: [1]"));
    }

    /// Appendix A, as far as target and patch are objects.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a: b        | a: c                 | a: c
            a: b        | b: c                 | a: b, b: c
            a: b        | a: null              | ``
            a: b, b: c  | a: null              | b: c
            a: [b]      | a: c                 | a: c
            a: c        | a: [b]               | a: [b]
            a: {b: c}   | a: {b: d, c: null}   | a: {b: d}
            a: [{b: c}] | a: [1]               | a: [1]
            e: null     | a: 1                 | e: null, a: 1
            ``          | a: {bb: {ccc: null}} | a: {bb: {}}
            """)
    void a_merge_patch_has_the_result_of_rfc_7386(String target, String patch, String result) {
        assertThat(patched(PatchType.MERGE, fields(target), fields(patch))).isEqualTo(fields(result));
    }

    private static JsonObject merged(Kind kind, String path, Object target, Object patch) {
        List<String> steps = List.of(path.split("\\.", -1));
        byte[] body = JsonObject.EMPTY.withAt(steps, patch).toBytes();
        return Patches.apply(kind, PatchType.STRATEGIC, minimal(kind).withAt(steps, target), body);
    }

    /// The "patch merge key" of the API reference.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POD             | spec.initContainers                            | name
            POD             | spec.volumes                                   | name
            POD             | spec.imagePullSecrets                          | name
            POD             | spec.hostAliases                               | ip
            POD             | spec.topologySpreadConstraints                 | topologyKey
            POD             | metadata.ownerReferences                       | uid
            POD             | status.conditions                              | type
            SERVICE         | spec.ports                                     | port
            SERVICE_ACCOUNT | secrets                                        | name
            CRON_JOB        | spec.jobTemplate.spec.template.spec.containers | name
            """)
    void a_list_with_a_merge_key_keeps_the_items_that_a_patch_omits(Kind kind, String path, String key) {
        JsonObject result = merged(kind, path, List.of(Map.of(key, "old")), List.of(Map.of(key, "new")));

        assertThat(at(result, path)).isEqualTo(List.of(Map.of(key, "new"), Map.of(key, "old")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POD          | spec.tolerations               | key
            POD          | spec.securityContext.sysctls   | name
            STATEFUL_SET | spec.volumeClaimTemplates      | kind
            DEPLOYMENT   | spec.selector.matchExpressions | key
            INGRESS      | spec.rules                     | host
            ROLE_BINDING | subjects                       | name
            """)
    void any_other_list_is_replaced(Kind kind, String path, String key) {
        JsonObject result = merged(kind, path, List.of(Map.of(key, "old")), List.of(Map.of(key, "new")));

        assertThat(at(result, path)).isEqualTo(List.of(Map.of(key, "new")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {name: b, value: '3'}                            | {name: a, value: '1'}, {name: b, value: '3'}
            {name: b, value: null}                           | {name: a, value: '1'}, {name: b}
            {name: b}, {name: a}                             | {name: b, value: '2'}, {name: a, value: '1'}
            {name: c, $patch: delete}                        | {name: a, value: '1'}, {name: b, value: '2'}
            {name: a, $patch: delete}, {name: a, value: '4'} | {name: a, value: '4'}, {name: b, value: '2'}
            {$patch: replace}                                | ``
            ``                                               | {name: a, value: '1'}, {name: b, value: '2'}
            """)
    void the_items_of_a_list_merge_by_their_key(String patch, String result) {
        String containers = "[{name: main, env: [%s]}]";
        Object target = value(containers.formatted("{name: a, value: '1'}, {name: b, value: '2'}"));

        assertThat(at(
                        merged(Kind.POD, "spec.containers", target, value(containers.formatted(patch))),
                        "spec.containers"))
                .isEqualTo(value(containers.formatted(result)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            type: Recreate                      | type: Recreate, rollingUpdate: {maxSurge: 1}
            type: Recreate, rollingUpdate: null | type: Recreate
            type: Recreate, $retainKeys: [type] | type: Recreate
            type: Recreate, $patch: replace     | type: Recreate
            $retainKeys: [rollingUpdate]        | rollingUpdate: {maxSurge: 1}
            rollingUpdate: {maxUnavailable: 2}  | type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 2}
            """)
    void an_object_loses_only_the_fields_that_a_null_or_a_directive_removes(String patch, String result) {
        JsonObject strategy = fields("type: RollingUpdate, rollingUpdate: {maxSurge: 1}");

        assertThat(at(merged(Kind.DEPLOYMENT, "spec.strategy", strategy, fields(patch)), "spec.strategy"))
                .isEqualTo(fields(result));
    }

    @Test
    void the_selector_of_a_disruption_budget_is_replaced_whole() {
        JsonObject patch = fields("matchLabels: {b: b}");

        assertThat(at(
                        merged(Kind.POD_DISRUPTION_BUDGET, "spec.selector", fields("matchLabels: {a: a}"), patch),
                        "spec.selector"))
                .isEqualTo(patch);
    }
}
