package network.mycelium.kubernetes.core.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Volumes of the types `configMap`, `secret`, `downwardAPI` and `projected`.
class MountedFilesTest {
    private final Compiled compiled = new Compiled();

    @BeforeEach
    void createSources() {
        compiled.create(Kind.CONFIG_MAP, "metadata: {name: map}, data: {a: text}, binaryData: {b: Ynl0ZXM=}");
        compiled.create(Kind.SECRET, "metadata: {name: secret}, stringData: {a: hidden}");
    }

    private CompiledObject mounting(String source, String subPath) {
        return compiled.deployment(
                "volumes: [{name: v, %s}]".formatted(source),
                "volumeMounts: [{name: v, mountPath: /etc/v, subPath: '%s'}]".formatted(subPath));
    }

    /// `PATH:MODE:CONTENT` of each file.
    private static String files(CompiledObject web) {
        JsonObject files = Compiled.projected(web, 0);
        return files.keySet().stream()
                .map(path -> "%s:%o:%s"
                        .formatted(
                                path,
                                files.number(path, "mode"),
                                new String(Base64.getDecoder().decode(files.text(path, "base64")), UTF_8)))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            configMap: {name: map} | a:644:text b:644:bytes
            configMap: {name: map, defaultMode: 0555} | a:555:text b:555:bytes
            configMap: {name: map, items: [{key: b, path: ./x//z}]} | x/z:644:bytes
            configMap: {name: map, items: [{key: a, path: p}, {key: a, path: q, mode: 0}]} | p:644:text q:0:text
            configMap: {name: map, optional: true, items: [{key: c, path: c}, {key: a, path: a}]} | a:644:text
            secret: {secretName: secret, defaultMode: 256} | a:400:hidden
            secret: {secretName: none, optional: true} | ``
            projected: {defaultMode: 0440, sources: [secret: {name: secret}]} | a:440:hidden
            projected: {sources: [configMap: {name: map}, secret: {name: secret}]} | a:644:hidden b:644:bytes
            downwardAPI: {items: [{path: l, fieldRef: {fieldPath: metadata.labels}}]} | l:644:app="web"
            downwardAPI: {items: [{path: s, mode: 0600, fieldRef: {fieldPath: metadata.namespace}}]} | s:600:default
            """)
    void a_volume_has_the_selected_keys_as_files_with_their_modes(String source, String expected) {
        CompiledObject web = mounting(source, "");

        assertThat(Compiled.obstacle(web)).isEmpty();
        assertThat(files(web)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            configMap: {name: none}                                             | ``   | configmap "none" not found
            projected: {sources: [configMap: {name: map}, secret: {name: map}]} | ``   | secret "map" not found
            secret: {secretName: secret, items: [{key: b, path: b}]}            | ``   | secret "secret" has no key b
            configMap: {name: map}                                              | c    | the volume "v" has no file c
            configMap: {name: map, items: [{key: a, path: conf.d/a}]}           | conf | the volume "v" has no file conf
            """)
    void a_missing_object_key_or_file_makes_the_pod_wait(String source, String subPath, String message) {
        assertThat(Compiled.obstacle(mounting(source, subPath))).isEqualTo("FailedMount: " + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"conf.d", "conf.d/a"})
    void a_sub_path_selects_a_file_or_a_directory(String subPath) {
        CompiledObject web = mounting("configMap: {name: map, items: [{key: a, path: conf.d/a}]}", subPath);

        assertThat(Compiled.obstacle(web)).isEmpty();
        assertThat(at(web.document(), "setup.projections.0.entry")).isEqualTo(subPath);
    }

    @Test
    void a_volume_that_no_container_mounts_gives_none_of_them_its_secret() {
        assertThat(compiled.deployment("volumes: [{name: v, secret: {secretName: secret}}]", "")
                        .values())
                .isEmpty();
    }

    @Test
    void a_new_template_does_not_overwrite_the_files_of_running_pods() {
        CompiledObject before = mounting("secret: {secretName: secret}", "");

        CompiledObject after = compiled.of(compiled.patch(
                Kind.DEPLOYMENT, "spec: {template: {spec: {volumes: [{name: v, configMap: {name: map}}]}}}"));

        assertThat(after.values().keySet())
                .isNotEmpty()
                .doesNotContainAnyElementsOf(before.values().keySet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}}]} | downwardAPI.items[0].fieldRef.fieldPath
            projected: {sources: [serviceAccountToken: {path: a}]} | projected.sources[0].serviceAccountToken
            hostPath: {path: /a, type: DirectoryOrCreate} | hostPath.type
            emptyDir: {medium: HugePages} | emptyDir.medium
            csi: {driver: a} | csi
            """)
    void a_source_that_nodes_cannot_provide_is_refused(String source, String path) {
        assertRefused(422, "volumes[0]." + path + ": Forbidden", () -> mounting(source, ""));
    }
}
