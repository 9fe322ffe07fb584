package network.mycelium.identity.provider.command;

import static network.mycelium.node.command.ValueType.KEY_VALUES;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.integer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberHoldings;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.NodeControl;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `network` commands for members and their keys.
@Component(service = CommandGroup.class)
public final class MembershipCommands implements CommandGroup {
    private final NetworkIdentity identity;
    private final Host host;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Activate
    public MembershipCommands(@Reference NetworkIdentity identity, @Reference Host host) {
        this.identity = identity;
        this.host = host;
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile NodeControl node;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<MemberHoldings> holdings = List.of();

    @Override
    public CommandList commands() {
        Command members = Command.named("members", "List the members, their states and when their certificates expire")
                .access(Access.READ_ONLY)
                .answers("[name, peer, access, roles:texts, labels:texts, issued:time, state, former keys:texts,"
                        + " expires:time?]")
                .runs(a -> MembershipTables.members(identity.memberStatuses()));
        Command rename = aboutMember("rename", "Change the name of a member")
                .details("An operator's name is in the charter; change it with `network charter rename`.")
                .argument("NAME", "The new name")
                .example("node-4fQx2a birch")
                .runs(a -> said(identity.rename(identity.named(a.text("MEMBER")).peer(), a.text("NAME"))));
        Command label = aboutMember("label", "Set or remove labels of a member")
                .details("Other labels stay. Components that are selected by a changed label are rescheduled.")
                .argument("[LABEL...]", KEY_VALUES, "A label to set, as KEY=VALUE")
                .option("--remove KEY,...", "Keys of the labels to remove")
                .example("birch zone=b disk=ssd --remove rack")
                .runs(this::label);
        Command revoke = aboutMember("revoke", "Revoke a membership; no data is deleted")
                .example("birch")
                .runs(this::revoke);
        Command readmit = aboutMember("readmit", "Readmit a revoked member with a new key")
                .argument("PEER", NetworkArguments.PEER, "Peer ID of the new key")
                .example("birch " + NetworkArguments.SOME_PEER)
                .runs(a -> said(identity.readmit(member(a), a.get("PEER", PeerId.class))));
        Command leave = Command.named("leave", "Leave the network; the other members list this node as left")
                .option("--force", "Leave even if this node is the only operator")
                .usesKey()
                .localOnly()
                .example("--force")
                .runs(a -> leave(a.has("--force")));
        Command rotate = Command.named("rotate-key", "Replace this node's key and restart the node")
                .option("--code FILE", PATH, NetworkArguments.CODES)
                .topic(CharterCommands.TOPIC)
                .usesKey()
                .localOnly()
                .example("--code codes.txt")
                .runs(this::rotateKey);
        Command confirm = aboutMember(
                        "confirm", "Confirm a member's key after a rotation, which invalidates its old keys")
                .alias("confirm-key")
                .topic(CharterCommands.TOPIC)
                .example("birch")
                .runs(a -> said(identity.confirm(member(a))));
        Command recover = aboutMember("recover", "Replace a member's lost or stolen key")
                .alias("replace-key")
                .argument("PEER", NetworkArguments.PEER, "Peer ID of the new key")
                .topic(CharterCommands.TOPIC)
                .example("birch " + NetworkArguments.SOME_PEER)
                .runs(a -> said(identity.recover(member(a), a.get("PEER", PeerId.class))));
        Command alone = Command.named(
                        "alone", "Allow this node to sign statements before it has synced with another member")
                .alias("skip-sync")
                .topic("Maintenance")
                .usesKey()
                .localOnly()
                .runs(a -> alone());
        Command audit = Command.named("audit", "List the changes made from this node, or verify that log")
                .option("--check", "Compare the log with the hashes that other members have stored")
                .option("--lines N", integer(1), "List only the last N entries. Default: all")
                .option("--before NUMBER", integer(Integer.MIN_VALUE), "List only the entries before this number")
                .topic("Maintenance")
                .access(Access.READ_ONLY)
                .answers("[number:integer, time:time, who, key, action, details, outcome, hash] | [member, "
                        + "entries:integer, state]")
                .example("--lines 20")
                .runs(a -> MembershipTables.audit(identity, a));
        return CommandList.of(
                        "network", members, rename, label, revoke, readmit, leave, rotate, confirm, recover, alone,
                        audit)
                .topic("Members");
    }

    private static CommandBuilder aboutMember(String name, String summary) {
        return Command.named(name, summary)
                .argument("MEMBER", NetworkArguments.MEMBER)
                .usesKey();
    }

    private PeerId member(Arguments a) {
        return NetworkArguments.anyMember(identity, a.text("MEMBER")).peer();
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return NetworkArguments.names(identity, kind);
    }

    private Object label(Arguments a) throws IdentityException {
        if (!a.has("LABEL") && !a.has("--remove")) {
            throw new UsageException("Missing argument LABEL or option --remove.");
        }
        Member member = identity.named(a.text("MEMBER"));
        Map<String, String> labels = new TreeMap<>(member.labels());
        for (String key : a.list("--remove", "")) {
            if (labels.remove(key) == null) {
                throw new IllegalArgumentException(
                        "%s has no label %s; `network members` lists the labels.".formatted(member.name(), key));
            }
        }
        for (String pair : String.join(",", a.all("LABEL")).split(",")) {
            String[] parts = pair.strip().split("=", 2);
            if (parts.length == 2) {
                if (parts[0].isEmpty()) {
                    throw new UsageException("Invalid LABEL \"%s\": the key is empty.".formatted(pair));
                }
                labels.put(parts[0], parts[1]);
            }
        }
        return said(identity.relabel(member.peer(), labels));
    }

    private Object alone() throws IdentityException {
        identity.alone();
        return "This node now signs statements without having synced with another member.";
    }

    private Object leave(boolean forced) throws Exception {
        long left = forced ? 0 : leftWithoutOperator();
        if (left > 0) {
            throw new IdentityException(
                    Kind.STATE,
                    "This node is the only operator, so nobody could manage the other members (%d). Add an operator with `network charter add NAME`, or use --force"
                            .formatted(left));
        }
        String held = held(host.id());
        boolean unreached = identity.members().stream()
                        .anyMatch(m -> !m.revoked() && !m.peer().equals(host.id()))
                && host.connections().isEmpty();
        identity.leave();
        return "This node has left the network."
                + (unreached ? " It reached no member, so they list it as unreachable until `network revoke`." : "")
                + held;
    }

    /// What a member stores, as further lines of a command's output.
    private String held(PeerId peer) {
        List<String> all = holdings.stream()
                .flatMap(source -> source.heldBy(peer).stream())
                .toList();
        return all.isEmpty()
                ? ""
                : "\nThis data stays on that node's disk, but the network cannot reach it:\n  "
                        + String.join("\n  ", all);
    }

    /// @return how many members would have no operator without this node
    private long leftWithoutOperator() {
        List<Member> present =
                identity.members().stream().filter(m -> !m.revoked()).toList();
        List<PeerId> operators = present.stream()
                .filter(m -> m.access() == Access.FULL)
                .map(Member::peer)
                .toList();
        return operators.equals(List.of(host.id())) ? present.size() - 1 : 0;
    }

    private Object revoke(Arguments a) throws IdentityException {
        PeerId peer = member(a);
        String held = held(peer);
        identity.revoke(peer);
        return "Member %s is revoked.%s".formatted(a.text("MEMBER"), held);
    }

    private Object rotateKey(Arguments arguments) throws Exception {
        PeerId next = identity.rotateKey(NetworkArguments.codes(arguments));
        NodeControl control = node;
        if (control != null) {
            control.restart();
        }
        return "This node's peer ID is now %s. %s Have an operator run `network confirm`: until then, anyone with the old key can lock this node out."
                .formatted(next, control == null ? "Restart the node." : "Restarting.");
    }

    private Object said(Statement said) {
        return NetworkIdentity.needed(statements).told(said.kind(), said.key());
    }
}
