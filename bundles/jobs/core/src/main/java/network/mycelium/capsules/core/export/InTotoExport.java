package network.mycelium.capsules.core.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Json;

/// Writes a result as an in-toto Statement v1 with SLSA provenance v1, in a DSSE envelope.
public final class InTotoExport {
    private static final String PAYLOAD_TYPE = "application/vnd.in-toto+json";

    private InTotoExport() {}

    /// @param agreeing the results of members that agree with `result`
    /// @param subjects the plain SHA-256 of each output in hexadecimal, by its name
    /// @return the envelope as JSON. Its key id is the signer's peer id
    public static String write(
            Capsule result, Capsule job, List<Capsule> agreeing, SortedMap<String, String> subjects, Envelopes signer) {
        Map<String, Object> statement = object(
                "_type",
                "https://in-toto.io/Statement/v1",
                "subject",
                subjects.entrySet().stream()
                        .map(file -> object("name", file.getKey(), "digest", Map.of("sha256", file.getValue())))
                        .toList(),
                "predicateType",
                "https://slsa.dev/provenance/v1",
                "predicate",
                object(
                        "buildDefinition",
                                definition(result.body(ResultBody.class)
                                        .orElseThrow()
                                        .action()),
                        "runDetails", details(result, job, agreeing)));
        byte[] payload = Json.write(statement).getBytes(UTF_8);
        Base64.Encoder base64 = Base64.getEncoder();
        String signature = base64.encodeToString(signer.signDsse(PAYLOAD_TYPE, payload));
        return Json.write(object(
                "payloadType", PAYLOAD_TYPE,
                "payload", base64.encodeToString(payload),
                "signatures", List.of(object("keyid", signer.self().toString(), "sig", signature))));
    }

    private static Map<String, Object> definition(Action action) {
        List<Object> dependencies = new ArrayList<>(List.of(program(action.program())));
        action.inputs().forEach((name, cid) -> dependencies.add(object("name", "in/" + name, "uri", uri(cid))));
        Map<String, String> inputs = new TreeMap<>();
        action.inputs().forEach((name, cid) -> inputs.put(name, uri(cid)));
        return object(
                "buildType",
                "urn:mycelium:job:v1",
                "externalParameters",
                object(
                        "action", CapsuleCodec.idOf(action).toString(),
                        "kind", action.kind(),
                        "profile", action.profile(),
                        "program", program(action.program()).get("uri"),
                        "arguments", action.arguments(),
                        "environment", action.environment(),
                        "inputs", inputs),
                "resolvedDependencies",
                dependencies);
    }

    private static Map<String, Object> program(Action.Program program) {
        return switch (program) {
            case Action.Executable(Cid content) -> object("name", "program", "uri", uri(content));
            case Action.Image(String reference) -> object("name", "program", "uri", "oci://" + reference);
        };
    }

    private static Map<String, Object> details(Capsule result, Capsule job, List<Capsule> agreeing) {
        List<Map<String, Object>> results = agreeing.stream()
                .map(one -> object(
                        "name",
                        "result",
                        "uri",
                        uri(one.id()),
                        "annotations",
                        Map.of("signer", one.signer().toString())))
                .toList();
        String network = result.header().network();
        return object(
                "builder",
                        Map.of(
                                "id",
                                network.isEmpty()
                                        ? "urn:mycelium:peer:" + result.signer()
                                        : "urn:mycelium:network:" + network),
                "metadata",
                        object(
                                "invocationId", job.id().toString(),
                                "startedOn", job.header().time(),
                                "finishedOn", result.header().time()),
                "byproducts", results);
    }

    private static String uri(Cid cid) {
        return "ipfs://" + cid;
    }

    /// A map in the order of its keys and values, so that equal input gives equal JSON.
    static Map<String, Object> object(Object... keysAndValues) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            object.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return object;
    }
}
