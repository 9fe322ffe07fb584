package network.mycelium.bft.provider.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.bft.core.ledger.Ledger.Open;
import network.mycelium.bft.provider.decision.OpenVotes;
import network.mycelium.bft.provider.decision.RefusalLog.Refusal;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.node.command.Table;

/// The tables of what is voted on, what was refused and what was decided.
///
/// @param names of members, by their keys
record VoteTables(OpenVotes votes, Function<Key, String> names, Collection<StatementDescriber> describers) {
    private static final int BRIEF = 12;

    static String brief(Hash document) {
        return document.toString().substring(0, BRIEF);
    }

    Table open() {
        Table table = Table.of("id", "kind", "key", "number", "yes", "no", "needed", "proposed by", "detail");
        for (Open open : votes.ballots()) {
            StatementDocument statement = open.statement().content();
            List<Key> proposers = votes.proposers(open);
            table.row(
                    brief(open.statement().hash()),
                    statement.kind(),
                    statement.register().key(),
                    statement.sequence(),
                    named(open.yes()),
                    named(open.no()),
                    votes.ledger().validators().quorum(),
                    proposers.isEmpty() ? "unknown, relayed by " + names.apply(open.author()) : joined(proposers),
                    detail(statement));
        }
        return table;
    }

    Table refused(List<Refusal> refusals) {
        Table table = Table.of("id", "kind", "key", "time", "proposed by", "outcome", "detail");
        Set<Hash> listed = new HashSet<>();
        for (Refusal refusal : refusals) {
            listed.add(refusal.statement().hash());
            List<String> detail = new ArrayList<>(detail(refusal.statement().content()));
            refusal.objections().forEach(why -> detail.add("this node objects: " + why));
            String outcome =
                    refusal.no().isEmpty() ? "overtaken by another decision" : "refused by " + joined(refusal.no());
            row(table, refusal.statement(), Optional.of(refusal.time()), joined(refusal.proposers()), outcome, detail);
        }
        // A node that was away got the ledger without the blocks that tell who refused.
        for (Document<StatementDocument> waiting : votes.waiting()) {
            Hash current = votes.current(waiting.hash());
            if (votes.ledger().isRefused(current) && listed.add(current)) {
                row(table, waiting, Optional.empty(), "", "refused", detail(waiting.content()));
            }
        }
        return table;
    }

    private static void row(
            Table table,
            Document<StatementDocument> document,
            Optional<Instant> time,
            String proposers,
            String outcome,
            List<String> detail) {
        StatementDocument statement = document.content();
        table.row(
                brief(document.hash()), statement.kind(), statement.register().key(), time, proposers, outcome, detail);
    }

    Table decided() {
        Table table = Table.of("id", "kind", "key", "state");
        Set<Hash> unsigned = unsigned();
        votes.ledger()
                .decided()
                .forEach(one -> table.row(
                        brief(one.document()),
                        one.register().kind(),
                        one.register().key(),
                        unsigned.contains(one.document()) ? "lacks signatures" : "signed"));
        return table;
    }

    Set<Hash> unsigned() {
        return votes.waiting().stream().map(Document::hash).collect(Collectors.toSet());
    }

    private List<String> named(Collection<Key> keys) {
        return keys.stream().map(names).sorted().toList();
    }

    private String joined(Collection<Key> keys) {
        return String.join(", ", named(keys));
    }

    private List<String> detail(StatementDocument statement) {
        return StatementDescriber.describe(
                describers,
                new Statement(
                        statement.kind(),
                        statement.register().key(),
                        statement.sequence(),
                        Instant.ofEpochMilli(statement.said()),
                        statement.expires() == 0 ? Statement.NEVER : Instant.ofEpochMilli(statement.expires()),
                        statement.body(),
                        List.of()));
    }
}
