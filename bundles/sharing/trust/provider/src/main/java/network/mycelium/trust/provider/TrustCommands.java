package network.mycelium.trust.provider;

import static network.mycelium.node.command.ValueType.decimal;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.keyword;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Evidence;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Standing;
import network.mycelium.trust.Trust;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `trust` commands.
@Component
public final class TrustCommands implements CommandGroup {
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private final Trust trust;
    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Activate
    public TrustCommands(@Reference Trust trust, @Reference NetworkIdentity identity) {
        this.trust = trust;
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "trust",
                Command.named("list", "List this node's trust scores for members and publishers")
                        .access(Access.READ_ONLY)
                        .answers("[who, score:number, lowerBound:number, evidence:integer]")
                        .runs(a -> list()),
                aboutSubject("why", "Show a trust score and its evidence, newest first")
                        .alias("explain")
                        .option("--limit N", integer(1).orElse(20), "Number of entries to show")
                        .option("--offset N", integer(0).orElse(0), "Number of entries to skip")
                        .access(Access.READ_ONLY)
                        .answers("{who, score:number, lowerBound:number, evidence:records, more:integer, ...}")
                        .example("birch --limit 50")
                        .runs(a -> why(subject(a.text("WHO")), a.number("--offset"), a.number("--limit"))),
                aboutSubject("report", "Record an observation about a member or publisher")
                        .argument("ASPECT", keyword(Aspect.class), "The part of the score that it affects")
                        .argument("OUTCOME", keyword(Outcome.class), "How the subject behaved")
                        .argument("DESCRIPTION", "What you observed")
                        .usesKey()
                        .example("birch reliability wrong 'lost a replica'")
                        .runs(this::report),
                aboutSubject("limit", "Set an upper limit for a trust score on all nodes")
                        .argument("MAX", decimal(0, 1), "The highest score; 1 removes the limit")
                        .argument("REASON", "The reason, which is signed with the decision")
                        .usesKey()
                        .example("birch 0.3 'unreliable disk'")
                        .runs(this::limit));
    }

    private static CommandBuilder aboutSubject(String name, String summary) {
        return Command.named(name, summary).argument("WHO", "A member's name, a peer ID or a publisher's key");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("WHO")
                ? identity.members().stream().map(Member::name).toList()
                : List.of();
    }

    private static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private Table list() {
        Table table = Table.of("who", "score", "lowerBound", "evidence");
        Stream.concat(identity.members().stream().map(Member::peer), trust.subjects().stream())
                .distinct()
                .forEach(subject -> {
                    Standing standing = trust.of(subject);
                    table.row(
                            name(subject),
                            rounded(standing.score()),
                            rounded(standing.lowerBound()),
                            standing.evidence());
                });
        return table;
    }

    private String name(PeerId subject) {
        return identity.member(subject).map(Member::name).orElse(subject.toString());
    }

    private static double rounded(double value) {
        return Math.round(value * 100) / 100.0;
    }

    private Shown why(PeerId subject, int offset, int limit) {
        Standing standing = trust.of(subject);
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("who", name(subject));
        values.put("score", rounded(standing.score()));
        values.put("lowerBound", rounded(standing.lowerBound()));
        standing.terms().forEach((aspect, term) -> values.put(text(aspect), rounded(term)));
        Table evidence = Table.of("time", "aspect", "outcome", "what");
        List<Evidence> all = trust.evidence(subject);
        all.stream()
                .skip(offset)
                .limit(limit)
                .forEach(e -> evidence.row(e.time(), text(e.aspect()), text(e.outcome()), e.what()));
        String text = Table.single(values).text() + "\n\n" + evidence.text();
        values.put("evidence", evidence);
        int shown = offset + evidence.rows().size();
        int more = Math.max(0, all.size() - shown);
        values.put("more", more);
        return new Shown(more == 0 ? text : "%s\n%d more: add --offset %d".formatted(text, more, shown), values);
    }

    /// The signers that the charter names decide the limit for all nodes.
    private String limit(Arguments a) throws Exception {
        Statements said = NetworkIdentity.needed(statements);
        var limit = new TrustLimit(a.decimal("MAX"), a.text("REASON"));
        String subject = subject(a.text("WHO")).toString();
        said.publish(TrustLimit.KIND, subject, limit.body(), FOREVER);
        return said.told(TrustLimit.KIND, subject);
    }

    private Shown report(Arguments a) {
        PeerId subject = subject(a.text("WHO"));
        boolean counts = trust.report(
                subject, a.get("ASPECT", Aspect.class), a.get("OUTCOME", Outcome.class), a.text("DESCRIPTION"));
        return new Shown(
                counts
                        ? "Recorded. The score of %s is now %s."
                                .formatted(
                                        name(subject),
                                        PublisherPolicy.shown(trust.of(subject).score()))
                        : "Ignored: the same was reported less than a minute ago, or the subject is this node.",
                Map.of("counts", counts));
    }

    /// A member by its name, a node by its peer id, or a publisher by its key.
    private PeerId subject(String who) {
        if (Publishers.isId(who)) {
            return Publishers.subject(who);
        }
        try {
            return PeerId.parse(who);
        } catch (IllegalArgumentException notAnId) {
            return identity.named(who).peer();
        }
    }
}
