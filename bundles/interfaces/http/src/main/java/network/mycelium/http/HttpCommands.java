package network.mycelium.http;

import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.keyword;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.http.access.Token;
import network.mycelium.http.access.Tokens;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `http status` and `http token`: where the API is, and who may use it. Tokens are made in the node's own shell only,
/// so that no token makes others.
@Component(service = CommandGroup.class)
public final class HttpCommands implements CommandGroup {
    private final Tokens tokens;
    private final HttpNode node;

    @Activate
    public HttpCommands(@Reference Tokens tokens, @Reference HttpNode node) {
        this.tokens = tokens;
        this.node = node;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "http",
                Command.named("status", "Show the address and the connections of the HTTP API")
                        .access(Access.READ_ONLY)
                        .answers("{listens:text?, problem:text?, certificate:text?, connections:integer, "
                                + "maxConnections:integer, tokens:integer}")
                        .runs(a -> Table.single(node.status())),
                Command.named("token", "Create, list or revoke tokens for the HTTP API")
                        .subcommand(Command.named("new", "Create a token and print its secret once")
                                .alias("create")
                                .argument("NAME", "A name for the token, shown in the audit record")
                                .option(
                                        "--access LEVEL",
                                        keyword("read-only", "limited", "standard", "full")
                                                .orElse("read-only"),
                                        "The access level of the token")
                                .option("--operator", "Grant full access and the right to sign with the node's key")
                                .option(
                                        "--namespaces NAMESPACE,...",
                                        "Allow only the commands on deployments in these namespaces")
                                .option(
                                        "--ttl|--days DURATION",
                                        duration(ChronoUnit.DAYS)
                                                .between("0", "3650d")
                                                .orElse("90d"),
                                        "The lifetime of the token, or 0 for no expiry")
                                .example("grafana --ttl 30d")
                                .runs(this::create))
                        .subcommand(Command.named("list", "List the tokens").runs(a -> list()))
                        .subcommand(Command.named("revoke", "Revoke a token")
                                .argument("NAME", "The name or the ID of the token")
                                .example("grafana")
                                .runs(this::revoked))
                        .localOnly()
                        .build());
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NAME") && before.equals(List.of("revoke"))
                ? tokens.list().stream().map(Token::name).toList()
                : List.of();
    }

    private Table create(Arguments a) throws IOException {
        boolean signs = a.has("--operator");
        if (signs && a.has("--access")) {
            throw new UsageException("Options --operator and --access are mutually exclusive.");
        }
        List<String> namespaces = a.list("--namespaces", "");
        if (a.has("--namespaces") && namespaces.isEmpty()) {
            throw new UsageException("Option --namespaces requires at least one namespace.");
        }
        Tokens.Made made = tokens.make(
                a.text("NAME"),
                signs ? Access.FULL : Access.parse(a.text("--access")),
                signs,
                Optional.of(a.duration("--ttl")).filter(ttl -> !ttl.isZero()),
                namespaces);
        Map<String, Object> values = values(made.token());
        values.put("token", made.secret());
        return Table.single(values);
    }

    private static Map<String, Object> values(Token token) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("name", token.name());
        values.put("id", token.id());
        values.put(
                "access",
                (token.signs() ? "operator" : token.access().text())
                        + (token.namespaces().isEmpty() ? "" : " in " + String.join(",", token.namespaces())));
        values.put("made", token.made());
        values.put("expires", token.expires());
        return values;
    }

    private Table list() {
        Table table = Table.of("name", "id", "access", "made", "expires");
        tokens.list().forEach(token -> table.row(values(token).values().toArray()));
        return table;
    }

    private String revoked(Arguments a) throws IOException {
        return "The token %s is revoked."
                .formatted(tokens.revoke(a.text("NAME")).name());
    }
}
