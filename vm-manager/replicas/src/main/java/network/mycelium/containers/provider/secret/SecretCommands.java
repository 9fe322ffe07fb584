package network.mycelium.containers.provider.secret;

import static network.mycelium.identity.SealedStatements.CONFIG;
import static network.mycelium.identity.SealedStatements.SECRET;
import static network.mycelium.node.command.ValueType.ACCESS;
import static network.mycelium.node.command.ValueType.KEY_VALUES;
import static network.mycelium.node.command.ValueType.PATH;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.document.SecretVariables;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `container:secret` and `container:config`. A value comes from a file or standard input, never from an argument. A
/// secret is never shown.
@Component(service = CommandGroup.class)
public final class SecretCommands implements CommandGroup {
    private static final int RANDOM_BYTES = 32;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile SealedStatements sealed;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        Command.named("secret", "Manage passwords and keys for containers")
                                .details("A secret is never shown. Mount it with `container deploy --secret NAME`.")
                                .subcommand(listCommand(SECRET, "List secrets"))
                                .subcommand(setCommand("Create or replace a secret")
                                        .option("--random", "Generate a random value of 256 bits")
                                        .example("db-password --file password.txt --roles db")
                                        .runs((a, out) -> set(SECRET, a, out)))
                                .subcommand(removeCommand(SECRET, "Remove a secret"))
                                .usesKey()
                                .localOnly()
                                .build(),
                        Command.named("config", "Manage configuration files for containers")
                                .details("Mount a value with `container deploy --config NAME`.")
                                .subcommand(listCommand(CONFIG, "List configuration values"))
                                .subcommand(setCommand("Create or replace a configuration value")
                                        .example("site.conf --file site.conf")
                                        .runs((a, out) -> set(CONFIG, a, out)))
                                .subcommand(Command.named("get", "Print a configuration value")
                                        .argument("NAME", "The value to print")
                                        .example("site.conf")
                                        .runs(a -> new String(
                                                new LargeValues(store()).read(CONFIG, a.text("NAME")),
                                                StandardCharsets.UTF_8)))
                                .subcommand(removeCommand(CONFIG, "Remove a configuration value"))
                                .usesKey()
                                .localOnly()
                                .build())
                .topic("Configuration");
    }

    private Command listCommand(String kind, String summary) {
        return Command.named("list", summary).alias("ls").runs(_ -> list(store(), kind));
    }

    private static CommandBuilder setCommand(String summary) {
        return Command.named("set", summary)
                .argument("NAME", "The name that deployments refer to")
                .option(
                        "--file FILE",
                        PATH,
                        "File with the value, or - for standard input. Default: prompt for one line")
                .option(
                        "--min-access|--least ACCESS",
                        ACCESS.orElse("standard"),
                        "Lowest access level of nodes that may read it")
                .option("--roles ROLE,...", "Only nodes with one of these roles may read it")
                .option("--labels KEY=VALUE,...", KEY_VALUES, "Only nodes with all of these labels may read it");
    }

    private Command removeCommand(String kind, String summary) {
        return Command.named("remove", summary)
                .alias("rm")
                .argument("NAME", "The value to remove")
                .example("old-value")
                .runs(a -> {
                    requireUnused(a.text("NAME"), SecretVariables.SEALED, SecretVariables.GENERATED);
                    new SecretService(store()).remove(SecretService.kind(kind), a.text("NAME"));
                    return told(kind, a.text("NAME"));
                });
    }

    /// A generated value is the only copy of its variables or its file.
    private void requireUnused(String name, Pattern... generated) {
        if (Stream.of(generated).noneMatch(pattern -> pattern.matcher(name).matches())) {
            return;
        }
        for (Directive directive : NetworkIdentity.needed(director).directives()) {
            if (Directed.withRollback(directive).anyMatch(document -> document.contains(name))) {
                throw new IllegalStateException(
                        "%s has variables or a file of %s. Change them with `deploy`; `undeploy %2$s` removes them."
                                .formatted(name, directive.instance()));
            }
        }
    }

    private SealedStatements store() {
        return NetworkIdentity.needed(sealed);
    }

    private static Table list(SealedStatements sealed, String kind) throws IdentityException {
        Table table = Table.of("name", "version", "set", "readers", "known to former readers");
        for (Statement statement : sealed.of(kind)) {
            if (LargeValues.isPart(statement.key())) {
                continue;
            }
            table.row(
                    statement.key(),
                    statement.sequence(),
                    statement.issued(),
                    shown(sealed.readers(kind, statement.key())),
                    sealed.formerReaders(kind, statement.key()).stream()
                            .map(Member::name)
                            .toList());
        }
        return table;
    }

    private static String shown(Readers readers) {
        var text = new StringBuilder(readers.least().text());
        if (!readers.roles().isEmpty()) {
            text.append(", ").append(String.join(" or ", readers.roles()));
        }
        readers.labels()
                .forEach((name, value) ->
                        text.append(", ").append(name).append('=').append(value));
        return text.toString();
    }

    private String set(String kind, Arguments arguments, PrintStream out) throws Exception {
        SealedStatements here = store();
        String name = arguments.text("NAME");
        try {
            SecretService.checkName(name);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
        requireUnused(name, SecretVariables.SEALED);
        var readers = new Readers(
                arguments.get("--min-access", Access.class),
                arguments.list("--roles", ""),
                arguments.pairs("--labels"));
        new SecretService(here).put(SecretService.kind(kind), name, value(arguments, name, out), readers);
        return told(kind, name);
    }

    private static byte[] value(Arguments arguments, String name, PrintStream out) throws IOException {
        if (arguments.has("--random")) {
            byte[] random = new byte[RANDOM_BYTES];
            new SecureRandom().nextBytes(random);
            return Base64.getUrlEncoder().withoutPadding().encode(random);
        }
        if (arguments.has("--file")) {
            return arguments.contentOf(arguments.text("--file"), SealedStatements.MAX_CONTENT);
        }
        out.println("Type the value of " + name + ", on one line:");
        String line = arguments.firstLineOf("-");
        if (line.isEmpty()) {
            throw new UsageException("No value was given.");
        }
        return line.getBytes(StandardCharsets.UTF_8);
    }

    private String told(String kind, String name) {
        Statements all = statements;
        return all == null ? "Signed." : all.told(kind, name);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        SealedStatements here = sealed;
        return here == null || !kind.equals("NAME")
                ? List.of()
                : here.of(command.equals("secret") ? SECRET : CONFIG).stream()
                        .map(Statement::key)
                        .toList();
    }
}
