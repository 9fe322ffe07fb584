package network.mycelium.identity.provider.command;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.AuditEntry;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;

/// The output of `network members` and `network audit`.
final class MembershipTables {
    static final String GUEST = "guest";

    private MembershipTables() {}

    /// In the order in which they joined.
    static Table members(List<MemberStatus> all) {
        Table table =
                Table.of("name", "peer", "access", "roles", "labels", "issued", "state", "former keys", "expires");
        all.stream().sorted(Comparator.comparing(one -> one.member().issued())).forEach(one -> {
            Member m = one.member();
            table.row(
                    m.name(),
                    m.peer(),
                    m.isGuest() ? GUEST : m.access().name().toLowerCase(Locale.ROOT),
                    roles(m),
                    labels(m),
                    m.issued(),
                    one.state().text(),
                    m.formerKeys().stream().map(PeerId::toString).toList(),
                    Optional.of(m.expires()).filter(end -> end.isBefore(Statement.NEVER)));
        });
        return table;
    }

    /// The role that marks a guest is shown as its access.
    static List<String> roles(Member member) {
        return member.isGuest() ? List.of() : member.roles();
    }

    static List<String> labels(Member member) {
        return member.labels().entrySet().stream()
                .map(Object::toString)
                .sorted()
                .toList();
    }

    static Object audit(NetworkIdentity identity, Arguments a) throws IdentityException {
        if (!a.has("--check")) {
            boolean isWhole = a.access().compareTo(Access.STANDARD) >= 0;
            return page(
                    isWhole ? identity.audit() : withoutArguments(identity.audit()),
                    a.number("--lines", Integer.MAX_VALUE),
                    a.number("--before", Integer.MAX_VALUE));
        }
        if (a.has("--lines") || a.has("--before")) {
            throw new UsageException("Option --check cannot be combined with --lines or --before.");
        }
        Table table = Table.of("member", "entries", "state");
        identity.checkAudit()
                .forEach(w -> table.row(w.member(), w.entries(), w.agrees() ? "agrees" : "THE LOG WAS REWRITTEN"));
        return table;
    }

    /// What a caller typed may be a job's input or a password, and the error of a command may quote it.
    private static List<AuditEntry> withoutArguments(List<AuditEntry> all) {
        return all.stream()
                .map(entry -> entry.deed().actor().isEmpty()
                        ? entry
                        : new AuditEntry(entry.number(), entry.time(), withoutArguments(entry.deed()), entry.hash()))
                .toList();
    }

    private static NetworkIdentity.Deed withoutArguments(NetworkIdentity.Deed deed) {
        return new NetworkIdentity.Deed(
                deed.actor(),
                deed.fingerprint(),
                deed.action(),
                deed.details().replaceFirst("(?s)\\s.*", " ..."),
                deed.outcome().replaceFirst("(?s):.*", ""));
    }

    private static Object page(List<AuditEntry> all, int lines, int before) {
        List<AuditEntry> earlier =
                all.stream().filter(entry -> entry.number() < before).toList();
        List<AuditEntry> page = earlier.subList(Math.max(0, earlier.size() - lines), earlier.size());
        Table table = Table.of("number", "time", "who", "key", "action", "details", "outcome", "hash");
        for (AuditEntry e : page) {
            NetworkIdentity.Deed d = e.deed();
            table.row(e.number(), e.time(), d.actor(), d.fingerprint(), d.action(), d.details(), d.outcome(), e.hash());
        }
        long first = page.isEmpty() ? 1 : page.getFirst().number();
        if (first == 1) {
            return table;
        }
        String note = page.size() < earlier.size()
                ? "%d earlier entries are not shown; add --before %d.".formatted(earlier.size() - page.size(), first)
                : "Entries before %d were dropped, because the log is limited to 8 MiB.".formatted(first);
        return new Shown(table.text() + "\n" + note, table);
    }
}
