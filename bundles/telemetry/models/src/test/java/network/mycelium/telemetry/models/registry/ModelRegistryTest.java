package network.mycelium.telemetry.models.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.telemetry.models.MemoryCapsules.cid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.VersionBody.Status;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.schemas.Schema;
import network.mycelium.telemetry.models.MemoryCapsules;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;

class ModelRegistryTest {
    private static final ModelVersion.Details DETAILS = new ModelVersion.Details(
            10, 256, List.of("x: float32[?,2]"), List.of("y: float32[?]"), Optional.empty(), "");

    private final MemoryCapsules oak = new MemoryCapsules("oak");
    private final ModelRegistry registry = registry(oak);

    private static ModelRegistry registry(MemoryCapsules node) {
        return new ModelRegistry(node.capsules, node.lineage, () -> "");
    }

    private ModelVersion add(String file) throws CapsuleException {
        return registry.add("pump", cid(file), DETAILS).version();
    }

    private int live() throws CapsuleException {
        return registry.version("pump", registry.alias("pump").live()).number();
    }

    private Capsule commit(String name, Status status, String message) {
        List<Cid> heads = oak.lineage.heads(name).stream().map(Capsule::id).toList();
        return oak.sign(new VersionBody(name, cid("other"), "update", "", status, message), heads);
    }

    @Test
    void only_the_first_version_becomes_live_and_the_same_file_is_added_once() throws Exception {
        ModelVersion first = add("a");
        assertThat(add("b").capsule().parents()).containsExactly(first.id());
        assertThat(registry.add("pump", cid("b"), DETAILS).created()).isFalse();
        assertThat(registry.versions("pump")).extracting(ModelVersion::number).containsExactly(2, 1);
        assertThat(registry.version("pump", "v1").details()).isEqualTo(DETAILS);
        assertThat(registry.names()).containsExactly("pump");
        assertThat(live()).isEqualTo(1);
    }

    @Test
    void rollbacks_end_the_split_and_then_undo_each_promotion() throws Exception {
        add("a");
        ModelVersion second = add("b");
        registry.promote("pump", add("c"), 100);
        registry.promote("pump", second, 10);
        assertThat(registry.next("pump")).isEqualTo(second);
        registry.promote("pump", second, 100);
        registry.promote("pump", second, 100);
        registry.promote("pump", add("d"), 50);

        assertThat(registry.rollback("pump").candidate()).isEmpty();
        assertThat(live()).isEqualTo(2);
        registry.rollback("pump");
        assertThat(live()).isEqualTo(3);
        registry.rollback("pump");
        assertThat(live()).isEqualTo(1);
        assertThatThrownBy(() -> registry.rollback("pump")).hasMessageContaining("no earlier live version");
    }

    @Test
    void a_split_gives_its_share_of_the_inputs_to_the_candidate_and_keeps_them_there_as_it_grows() throws Exception {
        add("a");
        ModelVersion candidate = add("b");
        List<Integer> tenth = routed(registry.promote("pump", candidate, 10), candidate);
        assertThat(tenth).hasSizeBetween(900, 1100);
        assertThat(routed(registry.promote("pump", candidate, 50), candidate))
                .hasSizeBetween(4800, 5200)
                .containsAll(tenth);
        assertThat(routed(registry.rollback("pump"), candidate)).isEmpty();
    }

    private static List<Integer> routed(ModelAlias alias, ModelVersion version) {
        return IntStream.range(0, 10_000)
                .filter(i -> alias.route(("[" + i + "]").getBytes(UTF_8)).equals(version.id()))
                .boxed()
                .toList();
    }

    @Test
    void nodes_that_changed_a_model_concurrently_agree_and_the_next_change_joins_both() throws Exception {
        add("a");
        var elm = new MemoryCapsules("elm");
        elm.syncFrom(oak);
        ModelRegistry other = registry(elm);
        ModelVersion theirs = other.add("pump", cid("c"), DETAILS).version();
        other.promote("pump", theirs, 100);
        registry.promote("pump", add("b"), 100);
        oak.syncFrom(elm);
        elm.syncFrom(oak);

        assertThat(registry.alias("pump")).isEqualTo(other.alias("pump"));
        assertThatThrownBy(() -> registry.version("pump", "2")).hasMessageContaining("Give one of the IDs");
        assertThat(registry.version("pump", theirs.id().toString())).isEqualTo(theirs);
        registry.promote("pump", add("d"), 100);
        assertThat(live()).isEqualTo(3);
        assertThat(oak.lineage.heads("models/pump")).hasSize(1);
        assertThat(oak.lineage.heads("models/pump/live")).hasSize(1);
    }

    @Test
    void what_lineage_commits_under_these_names_is_ignored_and_a_lock_is_honoured() throws Exception {
        ModelVersion first = add("a");
        for (String message : List.of("", "notes", "{}", "{\"number\":-1,\"bytes\":1}", "{\"live\":\"x\"}")) {
            commit("models/pump", Status.ACTIVE, message);
            commit("models/pump/live", Status.ACTIVE, message);
        }
        assertThat(registry.versions("pump")).containsExactly(first);
        assertThatThrownBy(this::live).hasMessageContaining("Run `model promote pump`");
        registry.promote("pump", first, 100);

        commit("models/pump", Status.LOCKED, "");
        assertThat(live()).isEqualTo(1);
        assertThatThrownBy(() -> add("b")).hasMessageContaining("is locked");
        assertThatThrownBy(() -> registry.promote("pump", first, 100)).hasMessageContaining("is locked");
        assertThatThrownBy(() -> registry.remove("pump")).hasMessageContaining("is locked");
    }

    @Test
    void a_removal_spares_the_files_of_other_models_and_frees_the_name() throws Exception {
        add("a");
        registry.promote("pump", add("b"), 100);
        registry.add("fan", cid("a"), DETAILS);
        assertThat(registry.remove("pump")).extracting(ModelVersion::content).containsExactly(cid("b"));
        assertThat(registry.remove("pump")).hasSize(1);
        assertThat(registry.names()).containsExactly("fan");
        assertThatThrownBy(this::live).hasMessageContaining("There is no model \"pump\"");

        ModelVersion again = add("b");
        assertThat(registry.alias("pump")).isEqualTo(ModelAlias.first(again.id()));
    }

    @Test
    void wrong_names_versions_and_jobs_are_refused() throws Exception {
        ModelVersion first = add("a");
        Cid foreign = registry.add("fan", cid("b"), DETAILS).version().id();
        assertThatThrownBy(() -> registry.version("pump", "7")).hasMessageContaining("has no version 7");
        assertThatThrownBy(() -> registry.version("pump", foreign.toString())).hasMessageContaining("has no version");
        assertThatThrownBy(() -> registry.promote("pump", first, 10)).hasMessageContaining("Name another version");
        assertThatThrownBy(() -> registry.job("job:" + foreign)).hasMessageContaining("expected a job");
        assertThatThrownBy(() -> registry.remove("valve")).hasMessageContaining("There is no model");
        assertThatThrownBy(() -> ModelRegistry.checkName("pump/live")).hasMessageContaining("expected");
    }

    @Test
    void the_longest_messages_fit_into_a_capsule_and_have_the_fields_of_the_schema() throws Exception {
        List<String> many = Collections.nCopies(500, "\"long\": float32[?,2]");
        var details = new ModelVersion.Details(
                1, 256, many, many, Optional.of(cid("job")), "\u0001".repeat(ModelVersion.MAX_DESCRIPTION));
        for (int i = 0; i < 2 * ModelAlias.MAX_PREVIOUS; i++) {
            registry.promote("pump", registry.add("pump", cid("" + i), details).version(), 100);
        }
        ModelAlias alias = registry.promote("pump", registry.version("pump", "1"), 99);
        assertThat(registry.alias("pump")).isEqualTo(alias);
        assertThat(alias.previous()).hasSize(ModelAlias.MAX_PREVIOUS);
        assertThat(registry.next("pump").details().inputs()).endsWith("...");

        Schema schema = Schema.of("mycelium/telemetry/v1/models.proto");
        assertThat(schema.objections()).isEmpty();
        assertThat(schema.message("ModelAlias").getFields())
                .map(field -> field.getJsonName())
                .hasSameElementsAs(new JSONObject(alias.json()).keySet());
        assertThat(schema.message("ModelVersion").getFields())
                .map(field -> field.getJsonName())
                .hasSameElementsAs(new JSONObject(details.json(1)).keySet());
    }
}
