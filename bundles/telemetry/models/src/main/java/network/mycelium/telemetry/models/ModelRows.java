package network.mycelium.telemetry.models;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.Table;
import network.mycelium.telemetry.models.registry.ModelAlias;
import network.mycelium.telemetry.models.registry.ModelRegistry;
import network.mycelium.telemetry.models.registry.ModelVersion;

/// Shows models and their versions as tables and as JSON.
final class ModelRows {
    static final String MODEL = "model, live:integer?, candidate:integer?, split:integer, latest:integer, added:time";
    static final String VERSION = "model, version:integer, id, state, percent:integer, content, bytes:integer,"
            + " inputs:texts, outputs:texts, job:text?, signer, added:time, message";

    private final ModelRegistry registry;
    private final Function<PeerId, String> names;

    ModelRows(ModelRegistry registry, Function<PeerId, String> names) {
        this.registry = registry;
        this.names = names;
    }

    /// A table with the fields of an answer's schema.
    private static Table table(String fields) {
        return Table.of(fields.replaceAll(":[a-z?]+", "").split(", "));
    }

    private static Table single(Table table) {
        return new Table(table.columns(), table.rows(), true);
    }

    private static Instant added(ModelVersion version) {
        return version.capsule().header().time();
    }

    Table models() throws CapsuleException {
        Table table = table(MODEL);
        for (String model : registry.names()) {
            addModel(model, table);
        }
        return table;
    }

    Table model(String model) throws CapsuleException {
        Table table = table(MODEL);
        addModel(model, table);
        return single(table);
    }

    private void addModel(String model, Table table) throws CapsuleException {
        Optional<ModelAlias> alias = registry.findAlias(model);
        Function<Cid, Optional<Integer>> number = id -> registry.find(model, id).map(ModelVersion::number);
        registry.versions(model).stream()
                .findFirst()
                .ifPresent(latest -> table.row(
                        model,
                        alias.map(ModelAlias::live).flatMap(number),
                        alias.flatMap(ModelAlias::candidate).flatMap(number),
                        alias.map(ModelAlias::split).orElse(0),
                        latest.number(),
                        added(latest)));
    }

    Shown versions(String model) throws CapsuleException {
        List<ModelVersion> versions = registry.versions(model);
        Optional<ModelAlias> alias = registry.findAlias(model);
        Table data = table(VERSION);
        Table text = Table.of("version", "state", "size", "inputs", "job", "added", "message");
        for (ModelVersion version : versions) {
            addVersion(model, version, alias, data);
            ModelVersion.Details details = version.details();
            int percent = percent(version, alias);
            text.row(
                    version.number(),
                    state(version, alias) + (percent % 100 == 0 ? "" : " (%d %%)".formatted(percent)),
                    Sizes.text(details.bytes()),
                    String.join(", ", details.inputs()),
                    details.job().map(Capsules::brief),
                    added(version),
                    details.description());
        }
        return new Shown(text.text(), data);
    }

    Table version(String model, ModelVersion version) {
        Table table = table(VERSION);
        addVersion(model, version, registry.findAlias(model), table);
        return single(table);
    }

    private void addVersion(String model, ModelVersion version, Optional<ModelAlias> alias, Table table) {
        ModelVersion.Details details = version.details();
        table.row(
                model,
                version.number(),
                version.id().toString(),
                state(version, alias),
                percent(version, alias),
                version.content().toString(),
                details.bytes(),
                details.inputs(),
                details.outputs(),
                details.job().map(Cid::toString),
                names.apply(version.capsule().signer()),
                added(version),
                details.description());
    }

    static String state(ModelVersion version, Optional<ModelAlias> alias) {
        Optional<Cid> id = Optional.of(version.id());
        if (alias.map(ModelAlias::live).equals(id)) {
            return "live";
        }
        return alias.flatMap(ModelAlias::candidate).equals(id) ? "candidate" : "";
    }

    private static int percent(ModelVersion version, Optional<ModelAlias> alias) {
        int split = alias.map(ModelAlias::split).orElse(0);
        return switch (state(version, alias)) {
            case "live" -> 100 - split;
            case "candidate" -> split;
            default -> 0;
        };
    }
}
