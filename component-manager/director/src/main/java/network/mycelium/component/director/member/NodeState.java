package network.mycelium.component.director.member;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.component.Directive.Resources;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.statement.Texts;
import network.mycelium.identity.Presence;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What a node tells all others of itself, with its presence. What a report says that makes no sense is left
/// out when it is read, so that no member can say anything that others cannot work with.
///
/// @param running what it runs, and what became of rollouts there
/// @param maintenance until when it is in maintenance, if it is
/// @param roles that it has taken
/// @param untaken roles that it should have and has not, with why
/// @param status what other bundles tell of themselves, by name
/// @param leftOut how many components had no room in the report
/// @param problem what of the report was not understood, or empty
/// @param offer what it has for instances
/// @param ledger the digest of the inventories that it has; 0 if its version has none
/// @param listed the components that have listed all their data in its inventory; empty if its version does not say
public record NodeState(
        List<Running> running,
        Optional<Instant> maintenance,
        Set<String> roles,
        Map<String, String> untaken,
        Resources resources,
        Map<String, String> status,
        int leftOut,
        String problem,
        Offer offer,
        long ledger,
        Optional<Set<String>> listed) {
    public static final String ACTIVE = "ACTIVE";
    /// An instance is starting, or a component is being downloaded or started.
    public static final String STARTING = "STARTING";
    /// It should do something and does not.
    public static final String FAILED = "FAILED";
    /// A node cannot run an instance.
    public static final String UNFIT = "UNFIT";
    public static final String MISSING = "MISSING";
    /// A node tried the version of a directive and went back; the number of the directive stands for a version.
    public static final String REJECTED = "REJECTED";
    /// A node saw too many fail; likewise.
    public static final String HALTED = "HALTED";

    static final int MAX_RUNNING = 1024;
    static final int MAX_ROLES = 64;
    static final int MAX_LISTED = 64;
    /// Of all that other bundles tell, so that it leaves room for what runs.
    private static final int MAX_STATUS_BYTES = 4096;
    public static final int MAX_TEXT = 300;
    /// Of why a component does not run, which may be an exception with its causes.
    public static final int MAX_REASON = 2000;
    /// Of all such reasons together, while each still gets [#MAX_TEXT].
    private static final int MAX_REASONS = 4000;
    /// What a reason gets at least, so that a hundred failing instances still fit a report.
    private static final int MIN_REASON = 60;

    private static final Set<String> PLACED = Set.of(ACTIVE, STARTING, FAILED, UNFIT);
    static final Set<String> ROLLOUT = Set.of(REJECTED, HALTED);

    public static final NodeState UNKNOWN = unknown("");

    private static NodeState unknown(String problem) {
        return new NodeState(
                List.of(),
                Optional.empty(),
                Set.of(),
                Map.of(),
                Resources.NONE,
                Map.of(),
                0,
                problem,
                Offer.NONE,
                0,
                Optional.empty());
    }

    public NodeState(
            List<Running> running,
            Optional<Instant> maintenance,
            Set<String> roles,
            Map<String, String> untaken,
            Resources resources) {
        this(running, maintenance, roles, untaken, resources, Map.of(), 0, "", Offer.NONE, 0, Optional.empty());
    }

    /// The same with what other bundles tell.
    public NodeState with(Map<String, String> told) {
        return new NodeState(
                running, maintenance, roles, untaken, resources, told, leftOut, problem, offer, ledger, listed);
    }

    /// The same of a node that runs something else.
    public NodeState running(List<Running> other) {
        return new NodeState(
                other, maintenance, roles, untaken, resources, status, leftOut, problem, offer, ledger, listed);
    }

    /// The same with what it has for instances.
    public NodeState with(Offer offered) {
        return new NodeState(
                running, maintenance, roles, untaken, resources, status, leftOut, problem, offered, ledger, listed);
    }

    /// The same with the digest of its inventories.
    public NodeState withLedger(long digest) {
        return new NodeState(
                running, maintenance, roles, untaken, resources, status, leftOut, problem, offer, digest, listed);
    }

    /// The same with the components that have listed their data.
    public NodeState withListed(Set<String> components) {
        return new NodeState(
                running,
                maintenance,
                roles,
                untaken,
                resources,
                status,
                leftOut,
                problem,
                offer,
                ledger,
                Optional.of(components));
    }

    /// Whether that is said of an instance that was placed on a node, not of a rollout.
    public static boolean isPlaced(String state) {
        return PLACED.contains(state);
    }

    /// As a report, of [Presence#MAX_REPORT] bytes at most: rollouts come first, then what does not run,
    /// then the rest; what finds no room is counted.
    public byte[] toBytes() {
        var out = new ProtoWriter();
        maintenance.ifPresent(until -> out.varint(2, until.toEpochMilli()));
        roles.stream().limit(MAX_ROLES).forEach(role -> out.text(3, role));
        out.varint(4, resources.memoryMiB()).varint(5, resources.processors());
        int roleReason = Math.clamp(MAX_REASON / Math.max(1, untaken.size()), MIN_REASON, MAX_REASON);
        untaken.entrySet().stream()
                .limit(MAX_ROLES)
                .forEach(e -> out.message(
                        7, new ProtoWriter().text(1, e.getKey()).text(2, Texts.reason(e.getValue(), roleReason))));
        if (!offer.isNone()) {
            out.message(10, offer.message());
        }
        if (ledger != 0) {
            out.varint(11, ledger);
        }
        listed.ifPresent(components -> {
            var listing = new ProtoWriter();
            components.stream().sorted().limit(MAX_LISTED).forEach(component -> listing.text(1, component));
            out.message(12, listing);
        });
        int statusRoom = MAX_STATUS_BYTES;
        for (var line : new TreeMap<>(status).entrySet()) {
            var entry = new ProtoWriter().text(1, line.getKey()).text(2, line.getValue());
            statusRoom -= entry.toBytes().length + 4;
            if (statusRoom >= 0) {
                out.message(8, entry);
            }
        }
        int room = Presence.MAX_REPORT - out.toBytes().length - 16;
        int left = 0;
        List<Running> important = running.stream()
                .sorted(Comparator.comparingInt(NodeState::importance))
                .toList();
        long reasons = running.stream()
                .filter(one -> !isInstance(one) && !one.problem().isEmpty())
                .count();
        int reasonLength = Math.clamp(MAX_REASONS / Math.max(1, reasons), MAX_TEXT, MAX_REASON);
        long failing = running.stream()
                .filter(one -> isInstance(one) && !one.problem().isEmpty())
                .count();
        int instanceReason = Math.clamp(MAX_REASONS / Math.max(1, failing), MIN_REASON, MAX_REASON);
        int told = 0;
        for (Running one : important) {
            byte[] entry =
                    entry(one, isInstance(one) ? instanceReason : reasonLength).toBytes();
            if (entry.length + 4 > room || told == MAX_RUNNING) {
                left++;
                continue;
            }
            told++;
            room -= entry.length + 4;
            out.bytes(isInstance(one) ? 9 : 1, entry);
        }
        if (left > 0) {
            out.varint(6, left);
        }
        return out.toBytes();
    }

    /// Where instances run decides where others go, so they come before components.
    private static int importance(Running one) {
        return ROLLOUT.contains(one.state())
                ? 0
                : isInstance(one) ? 1 : one.state().equals(ACTIVE) ? 3 : 2;
    }

    private static boolean isInstance(Running one) {
        return one.component().indexOf('/') > 0;
    }

    private static ProtoWriter entry(Running one, int reasonLength) {
        // Earlier versions accept STARTING only for instances.
        boolean loading = !isInstance(one) && one.state().equals(STARTING);
        var entry = new ProtoWriter()
                .text(1, one.component())
                .text(2, one.version())
                .text(3, loading ? MISSING : one.state())
                .text(4, Texts.reason(one.problem(), reasonLength));
        if (loading) {
            entry.varint(6, 1);
        }
        return one.replicas() > 1 ? entry.varint(5, one.replicas()) : entry;
    }

    /// What a member said of itself; whatever of that is not understood is left out, and named in `problem`.
    public static NodeState parse(byte[] report) {
        var parsed = new ReportParser();
        try {
            return parsed.parse(new ProtoReader(report));
        } catch (IllegalArgumentException e) {
            return unknown("invalid report: " + e.getMessage());
        }
    }
}
