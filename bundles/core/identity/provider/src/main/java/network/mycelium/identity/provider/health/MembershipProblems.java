package network.mycelium.identity.provider.health;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.MemberStatus.State;
import network.mycelium.identity.provider.membership.CertificateRenewal;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;

/// Turns a [MembershipReport] into the finding of the health check `membership`.
public final class MembershipProblems {
    private static final int MAX_NAMES = 10;
    private static final String RENEW = "start an operator's node, which renews certificates; if one runs, see"
            + " `node log --level WARNING` there";

    private final MembershipReport report;
    private final List<Problem> problems = new ArrayList<>();

    private MembershipProblems(MembershipReport report) {
        this.report = report;
    }

    public static Finding of(MembershipReport report, Instant now) {
        var found = new MembershipProblems(report);
        report.clones().forEach(found::cloned);
        // What a rejected node knows of the others is out of date.
        report.rejection()
                .ifPresentOrElse(
                        rejection -> found.problems.add(new Problem(rejection.reason(), rejection.remedy())), () -> {
                            found.certificates(now);
                            found.connections();
                        });
        return new Finding(found.counts(), found.problems);
    }

    private String counts() {
        List<String> parts = new ArrayList<>();
        for (State state : State.values()) {
            int count = members(state).size();
            if (count > 0) {
                parts.add(count + " " + (state == State.MEMBER ? "valid" : state.text()));
            }
        }
        return String.join(", ", parts);
    }

    private List<Member> members(State state) {
        return report.members().stream()
                .filter(status -> status.state() == state)
                .map(MemberStatus::member)
                .toList();
    }

    private void cloned(PeerId peer, List<Multiaddr> addresses) {
        String where = addresses.stream().map(Multiaddr::toString).collect(Collectors.joining(" and "));
        String name = names(List.of(peer));
        problems.add(new Problem(
                peer.equals(report.self())
                        ? "this node is cloned: another node runs with the key of %s, at %s".formatted(name, where)
                        : "%s is cloned: two nodes run with its key, at %s".formatted(name, where),
                "stop the copy, and join that host with a new home. If nobody made a copy, the key is stolen:"
                        + " see `network recover`"));
    }

    private void certificates(Instant now) {
        List<Member> expired = members(State.EXPIRED);
        if (!expired.isEmpty()) {
            problems.add(new Problem("certificates have expired: " + namesOf(expired), RENEW));
        }
        List<Member> ending = members(State.MEMBER).stream()
                .filter(member -> member.expires().isBefore(now.plus(CertificateRenewal.OVERDUE)))
                .sorted(Comparator.comparing(Member::expires))
                .toList();
        if (!ending.isEmpty()) {
            Instant first = ending.getFirst().expires();
            problems.add(new Problem(
                    "certificates expire in %d days, the first at %s: %s"
                            .formatted(
                                    Math.max(0, Duration.between(now, first).toDays()),
                                    first.truncatedTo(ChronoUnit.SECONDS),
                                    namesOf(ending)),
                    RENEW));
        }
    }

    private void connections() {
        add(
                report.refusedBy(),
                "members refuse this node, because they know no valid certificate of it: ",
                "compare `network members` and the clocks there. If this node was revoked, run `network leave`");
        add(
                report.forked(),
                "members follow another charter, so no changes are exchanged with them: ",
                "see `network charter log`; `network charter pin` decides");
        add(
                report.outdated(),
                "members run an older version, which ignores compactions and keeps only 256 objects of an operator: ",
                "upgrade them");
        if (report.unsynced()) {
            problems.add(new Problem(
                    "this node has not synced with a member since it started, so it refuses changes",
                    "connect it to a member (`p2p connect`); if all others are gone, run `network alone`"));
        }
    }

    private void add(Collection<PeerId> peers, String problem, String remedy) {
        if (!peers.isEmpty()) {
            problems.add(new Problem(problem + names(peers), remedy));
        }
    }

    private String names(Collection<PeerId> peers) {
        return joined(peers.stream()
                .map(peer -> report.members().stream()
                        .map(MemberStatus::member)
                        .filter(member -> member.peer().equals(peer))
                        .map(Member::name)
                        .findFirst()
                        .orElse(peer.toString()))
                .sorted()
                .toList());
    }

    private static String namesOf(List<Member> members) {
        return joined(members.stream().map(Member::name).toList());
    }

    private static String joined(List<String> names) {
        return names.size() <= MAX_NAMES
                ? String.join(", ", names)
                : "%s and %d more (`network members`)"
                        .formatted(String.join(", ", names.subList(0, MAX_NAMES)), names.size() - MAX_NAMES);
    }
}
