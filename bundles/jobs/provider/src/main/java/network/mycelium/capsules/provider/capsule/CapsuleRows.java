package network.mycelium.capsules.provider.capsule;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;

/// Presents capsules to people and programs.
final class CapsuleRows {
    static final String FIELDS = "id, kind, label, signer, peer, standing, time:time, parents:texts";
    static final String ID_HELP = "The id of a capsule, or its short form";
    static final String SOME_ID = "bafyr..x4m2k2qa";
    static final String TOPIC = "Lineage";
    static final ValueType LIMIT = ValueType.integer(1, 100_000).orElse(100);

    private final CapsuleNode node;

    CapsuleRows(CapsuleNode node) {
        this.node = node;
    }

    Map<String, Object> row(Capsule capsule) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", capsule.id().toString());
        row.put("kind", capsule.body().kind());
        row.put("label", label(capsule));
        row.put("signer", node.signers.name(capsule.signer()));
        row.put("peer", capsule.signer().toString());
        row.put("standing", node.signers.standing(capsule.signer()).name().toLowerCase(Locale.ROOT));
        row.put("time", capsule.header().time());
        row.put("parents", capsule.parents().stream().map(Cid::toString).toList());
        return row;
    }

    private static String label(Capsule capsule) {
        return switch (capsule.body()) {
            case JobBody job -> job.name();
            case ResultBody result -> (result.task() + " " + ending(result.outcome())).strip();
            case VersionBody version -> version.name() + " (" + version.action() + ")";
            case CapsuleBody.Unknown _ -> "";
        };
    }

    private static String ending(Outcome outcome) {
        return outcome.failure().isEmpty() ? "exit " + outcome.exitCode() : outcome.failure();
    }

    /// @param found one more than `limit` if the list is cut
    Shown list(List<Capsule> found, int limit) {
        List<Capsule> shown = found.stream().limit(limit).toList();
        Table table = Table.of("id", "kind", "label", "signer", "time");
        shown.forEach(capsule -> table.row(
                Capsules.brief(capsule.id()),
                capsule.body().kind(),
                label(capsule),
                node.signers.describe(capsule.signer()),
                capsule.header().time()));
        return new Shown(
                text(table, found, limit), shown.stream().map(this::row).toList());
    }

    static String text(Table table, List<?> found, int limit) {
        String cut = found.size() > limit ? "\nOnly the first %d are shown. Raise --limit.".formatted(limit) : "";
        return table.text().stripTrailing() + cut;
    }

    /// The common fields, and those of the capsule's kind.
    Shown details(Capsule capsule) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("network", capsule.header().network());
        switch (capsule.body()) {
            case JobBody job -> {
                addAction(job.action(), fields);
                job.each().ifPresent(each -> fields.put("each", each.toString()));
                fields.put("verify", job.verify());
            }
            case ResultBody result -> {
                addAction(result.action(), fields);
                addOutcome(result.outcome(), fields);
                capsule.header().previous().ifPresent(previous -> fields.put("previous", previous.toString()));
            }
            case VersionBody version -> fields.putAll(version(version));
            case CapsuleBody.Unknown _ -> {}
        }
        Map<String, Object> flat = row(capsule);
        flat.putAll(fields);
        Map<String, Object> nested = row(capsule);
        nested.put("body", fields);
        return new Shown(Table.single(flat).text().stripTrailing(), nested);
    }

    static Map<String, Object> version(VersionBody version) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", version.name());
        fields.put("content", version.content().toString());
        fields.put("action", version.action());
        fields.put("contributor", version.contributor());
        fields.put("status", BodyCodec.text(version.status()));
        fields.put("message", version.message());
        return fields;
    }

    private static void addAction(Action action, Map<String, Object> fields) {
        fields.put("action", CapsuleCodec.idOf(action).toString());
        String program = switch (action.program()) {
            case Action.Executable(Cid content) -> content.toString();
            case Action.Image(String reference) -> reference;
        };
        fields.put("program", program);
        fields.put("arguments", action.arguments());
        fields.put(
                "inputs",
                action.inputs().entrySet().stream()
                        .map(input -> input.getKey() + "=" + input.getValue())
                        .toList());
    }

    private static void addOutcome(Outcome outcome, Map<String, Object> fields) {
        fields.put("exit code", outcome.exitCode());
        outcome.output().ifPresent(cid -> fields.put("output", cid.toString()));
        outcome.stdout().ifPresent(cid -> fields.put("stdout", cid.toString()));
        outcome.stderr().ifPresent(cid -> fields.put("stderr", cid.toString()));
        fields.put("fuel", outcome.fuel());
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
