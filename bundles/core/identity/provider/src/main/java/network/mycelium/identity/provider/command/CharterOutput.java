package network.mycelium.identity.provider.command;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Charters.Charter;
import network.mycelium.identity.Charters.Effect;
import network.mycelium.identity.Charters.Operator;
import network.mycelium.identity.Charters.Proposal;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Table;

/// The output of `network charter`.
final class CharterOutput {
    /// Digits of a hash that are shown.
    static final int BRIEF = 12;

    private static final int MAX_LISTED = 50;

    private CharterOutput() {}

    static Map<String, Object> values(Charter charter, List<String> alarms) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("version", charter.version());
        values.put("hash", charter.hash());
        values.put("made", charter.made().toString());
        values.put(
                "operators",
                charter.operators().stream()
                        .map(o -> "%s %s since version %d".formatted(o.name(), o.peer(), o.since()))
                        .toList());
        values.put(
                "recovery keys",
                charter.recovery().stream().map(PeerId::toString).toList());
        values.put("next charter takes", charter.threshold());
        int holders = charter.operators().size() + charter.recovery().size();
        values.put("keys that may be lost", holders - charter.threshold());
        values.put(
                "rules",
                charter.rules().stream()
                        .map(r -> "%s: %s%s"
                                .formatted(
                                        r.kind(),
                                        r.operators() == 0 ? "quorum" : Integer.toString(r.operators()),
                                        r.once() ? ", once" : ""))
                        .toList());
        values.put(
                "validators",
                charter.validators().stream().map(PeerId::toString).toList());
        values.put("lists that stand", charter.roots().size());
        values.put("closed before version", charter.floor());
        values.put("alarms", alarms);
        return values;
    }

    static Object log(Charters office) {
        Table table = Table.of("version", "hash", "made", "operators", "takes", "state");
        office.path().forEach(charter -> row(table, charter, "holds"));
        office.proposals()
                .forEach(p -> row(
                        table,
                        p.charter(),
                        "%d missing; signed by %s"
                                .formatted(
                                        p.missing(),
                                        p.signers().stream().map(PeerId::brief).collect(Collectors.joining(", ")))));
        office.rivals().forEach(charter -> row(table, charter, "lost"));
        return table;
    }

    private static void row(Table table, Charter charter, String state) {
        table.row(
                charter.version(),
                charter.hash().substring(0, BRIEF),
                charter.made(),
                charter.operators().stream().map(Operator::name).toList(),
                charter.threshold(),
                state);
    }

    static void show(Effect effect, PrintStream out, boolean quiet) {
        if (quiet) {
            return;
        }
        list("Invalidates", effect.falls(), out);
        list("Restores", effect.comesBack(), out);
        out.println(
                effect.mayBeLost() == 0
                        ? "After this change, the charter can no longer be changed if any key is lost."
                        : "After this change, the charter tolerates the loss of %d of its keys."
                                .formatted(effect.mayBeLost()));
    }

    private static void list(String title, List<Statement> all, PrintStream out) {
        all.stream()
                .limit(MAX_LISTED)
                .forEach(s -> out.printf("%s: %s %s, revision %d%n", title, s.kind(), s.key(), s.sequence()));
        if (all.size() > MAX_LISTED) {
            out.printf("%s: %d more%n", title, all.size() - MAX_LISTED);
        }
    }

    static String state(Proposal proposal) {
        String hash = proposal.charter().hash().substring(0, BRIEF);
        return proposal.missing() == 0
                ? "Charter %d (%s) is in effect.".formatted(proposal.charter().version(), hash)
                : "Charter %d (%s) needs more signatures (%d). Run `network charter sign %s` on another operator's node, or with --code."
                        .formatted(proposal.charter().version(), hash, proposal.missing(), hash);
    }
}
