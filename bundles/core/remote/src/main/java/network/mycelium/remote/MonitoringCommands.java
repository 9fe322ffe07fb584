package network.mycelium.remote;

import static network.mycelium.node.command.ValueType.integer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.UsageException;
import network.mycelium.shell.RemoteShell;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network stats` and `network logs`. Unlike `network on` they are offered over HTTP, so they run only fixed commands
/// that change nothing: the other node sees this node's access level, not the caller's.
@Component(service = CommandGroup.class)
public final class MonitoringCommands implements CommandGroup {
    private static final String STATS = "stats";
    private static final String NODE_HELP = "Name or peer ID of the member";

    private final NetworkIdentity identity;
    private final CommandRunner shell;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile RemoteShell remote;

    @Activate
    public MonitoringCommands(@Reference NetworkIdentity identity, @Reference CommandRunner shell) {
        this.identity = identity;
        this.shell = shell;
    }

    @Override
    public CommandList commands() {
        Command stats = Command.named(STATS, "Show the CPU and memory use of a node, or of its workloads")
                .argument("NODE", NODE_HELP)
                .argument("[SCOPE]", "Show `SCOPE stats` of that node instead of `node status`")
                .argument("[NAME]", "The argument of `SCOPE stats`")
                .access(Access.READ_ONLY)
                .example("birch")
                .example("birch container web")
                .runs((a, out) -> run(a, stats(shell.commands(), a.option("SCOPE", ""), a.option("NAME", "")), out));
        Command logs = Command.named("logs", "Show the latest entries of a node's log")
                .argument("NODE", NODE_HELP)
                .option("--lines|--tail N", integer(1).orElse("20"), "Number of entries, at most 10000")
                .usesKey()
                .example("birch --lines 100")
                .runs((a, out) -> run(a, List.of("node", "log", "--lines", "" + a.number("--lines")), out));
        return CommandList.of("network", stats, logs).topic("Remote commands");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NODE")
                ? identity.members().stream()
                        .filter(member -> !member.revoked())
                        .map(Member::name)
                        .toList()
                : List.of();
    }

    /// The command that `network stats` runs on the other node.
    ///
    /// @param known the commands of this node, which show whether `SCOPE stats` is read-only
    static List<String> stats(List<CommandList> known, String scope, String name) {
        if (scope.isEmpty()) {
            return List.of("node", "status");
        }
        // `network stats` itself would relay the request to a third node.
        boolean allowed = !scope.equals("network")
                && known.stream()
                        .filter(list -> list.scope().equals(scope))
                        .flatMap(list -> list.commands().stream())
                        .anyMatch(command -> command.name().equals(STATS) && isReadOnly(command));
        if (!allowed) {
            throw new UsageException(
                    "Invalid SCOPE \"%s\": expected a scope of this node with a read-only `stats`, such as container."
                            .formatted(scope));
        }
        if (name.startsWith("-")) {
            throw new UsageException("Invalid NAME \"%s\": expected a name, not an option.".formatted(name));
        }
        return name.isEmpty() ? List.of(scope, STATS) : List.of(scope, STATS, name);
    }

    private static boolean isReadOnly(Command command) {
        return command.access().compareTo(Access.READ_ONLY) <= 0 && !command.local() && !command.usesKey();
    }

    private Object run(Arguments a, List<String> command, PrintStream out) throws IOException, CommandException {
        String node = a.text("NODE");
        List<String> words = new ArrayList<>(command);
        if (a.has("--json")) {
            words.add("--json");
        }
        RemoteShell members = NetworkIdentity.needed(remote);
        var error = new ByteArrayOutputStream();
        int exit;
        try {
            exit = members.run(identity.named(node).peer(), words, out, error);
        } catch (IOException e) {
            throw new IOException("Cannot reach %s: %s".formatted(node, e.getMessage()), e);
        }
        if (exit != 0) {
            throw new CommandException(1, node + ": " + reason(error.toString(StandardCharsets.UTF_8)));
        }
        return null;
    }

    /// The text of an error, which is a JSON object if the command ran with `--json`.
    static String reason(String error) {
        return JsonText.isValue(error)
                        && JsonText.parse(error) instanceof Map<?, ?> object
                        && object.get("error") instanceof String text
                ? text
                : error.strip();
    }
}
