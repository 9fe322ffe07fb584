package network.mycelium.trust.provider;

import java.io.PrintStream;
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
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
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

/// `trust:` how far others can be relied on.
@Component
public final class TrustCommands implements CommandGroup {
    private static final int SHOWN = 20;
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
                        List.of(
                                Command.of("list", "", "How far this node trusts whom", 0, 0),
                                Command.of(
                                                "why",
                                                "WHO [--limit N] [--offset N]",
                                                "Show a score and its evidence, the latest 20 by default",
                                                1,
                                                1)
                                        .valued("--limit", "--offset"),
                                Command.of(
                                        "report",
                                        "WHO ASPECT OUTCOME WORDS",
                                        "Tell what you saw of a member or a publisher",
                                        4,
                                        4),
                                Command.of(
                                        "limit",
                                        "WHO MOST REASON",
                                        "Have no node trust somebody more than that, 0 to 1; 1 ends it",
                                        3,
                                        3)))
                .allow(Access.READ_ONLY, "list", "why")
                .usesKey("report", "limit")
                .answers("[who, score:number, lowerBound:number, evidence:integer]", "list")
                .answers("{who, score:number, lowerBound:number, evidence:records, more:integer, ...}", "why");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "WHO" -> identity.members().stream().map(Member::name).toList();
            case "ASPECT" -> names(Aspect.values());
            case "OUTCOME" -> names(Outcome.values());
            default -> List.of();
        };
    }

    private static List<String> names(Enum<?>... values) {
        return Stream.of(values).map(TrustCommands::text).toList();
    }

    private static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "list" -> list();
            case "why" -> why(subject(a.word(0)), a.number("--offset", 0), a.number("--limit", SHOWN));
            case "report" -> report(a);
            case "limit" -> limit(a);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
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
        if (offset < 0 || limit < 1) {
            throw new UsageException("--limit is 1 or more, and --offset 0 or more.");
        }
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

    /// Whoever the charter names for that decides it, for all nodes.
    private String limit(Arguments a) throws Exception {
        Statements said = NetworkIdentity.needed(statements);
        var limit = new TrustLimit(a.word(1, Double::valueOf), a.word(2));
        String subject = subject(a.word(0)).toString();
        said.publish(TrustLimit.KIND, subject, limit.body(), FOREVER);
        return said.told(TrustLimit.KIND, subject);
    }

    private Shown report(Arguments a) {
        PeerId subject = subject(a.word(0));
        boolean counts =
                trust.report(subject, one(Aspect.values(), a.word(1)), one(Outcome.values(), a.word(2)), a.word(3));
        return new Shown(
                counts
                        ? "It counts: %s has %s now."
                                .formatted(
                                        name(subject),
                                        PublisherPolicy.shown(trust.of(subject).score()))
                        : "It does not count: the same was told less than a minute ago, or it is of this node itself.",
                Map.of("counts", counts));
    }

    private static <E extends Enum<E>> E one(E[] values, String word) {
        return Stream.of(values)
                .filter(value -> text(value).equals(word))
                .findFirst()
                .orElseThrow(() -> new UsageException(
                        "There is no %s; there are %s.".formatted(word, String.join(", ", names(values)))));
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
