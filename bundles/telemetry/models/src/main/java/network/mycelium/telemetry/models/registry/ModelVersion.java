package network.mycelium.telemetry.models.registry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.VersionBody;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Json;

/// One ONNX file of a model. See `ModelVersion` in `models.proto`.
public record ModelVersion(Capsule capsule, int number, Details details) {
    /// The longest description, in characters.
    public static final int MAX_DESCRIPTION = 200;

    /// Both lists and the description fit into the message of a capsule, even if each character is escaped.
    private static final int MAX_LIST_JSON = 1200;

    /// What is known of a file before it becomes a version.
    ///
    /// @param memoryMib the default memory limit of a run
    /// @param job the job that trained it
    public record Details(
            int bytes,
            int memoryMib,
            List<String> inputs,
            List<String> outputs,
            Optional<Cid> job,
            String description) {
        String json(int number) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("number", number);
            json.put("bytes", bytes);
            json.put("memoryMib", memoryMib);
            json.put("inputs", cut(inputs));
            json.put("outputs", cut(outputs));
            job.ifPresent(id -> json.put("job", id.toString()));
            json.put("description", description);
            return Json.write(json);
        }

        private static List<String> cut(List<String> tensors) {
            List<String> kept = new ArrayList<>();
            for (String tensor : tensors) {
                kept.add(tensor);
                if (Json.write(kept).length() > MAX_LIST_JSON) {
                    kept.set(kept.size() - 1, "...");
                    break;
                }
            }
            return kept;
        }
    }

    /// Empty for any other capsule, such as one of `lineage mark`.
    static Optional<ModelVersion> of(Capsule capsule, String name) {
        return CapsuleMessages.read(
                capsule,
                name,
                fields -> new ModelVersion(
                        capsule,
                        CapsuleMessages.positive(fields, "number"),
                        new Details(
                                CapsuleMessages.positive(fields, "bytes"),
                                CapsuleMessages.positive(fields, "memoryMib"),
                                fields.texts("inputs", MAX_LIST_JSON),
                                fields.texts("outputs", MAX_LIST_JSON),
                                CapsuleMessages.id(fields, "job"),
                                fields.text("description", ""))));
    }

    /// The ID of its capsule.
    public Cid id() {
        return capsule.id();
    }

    /// The CID of its file.
    public Cid content() {
        return capsule.body(VersionBody.class).orElseThrow().content();
    }
}
