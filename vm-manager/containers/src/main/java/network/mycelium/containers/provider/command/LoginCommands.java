package network.mycelium.containers.provider.command;

import static network.mycelium.node.command.ValueType.PATH;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.registry.Login;
import network.mycelium.containers.provider.Engine;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container:login`, which sets and removes the credentials for registries.
@Component(service = CommandGroup.class)
public final class LoginCommands implements CommandGroup {
    private final Engine engine;
    private final Statements statements;

    @Activate
    public LoginCommands(@Reference Engine engine, @Reference Statements statements) {
        this.engine = engine;
        this.statements = statements;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        Command.named("login", "Set or remove the credentials for a registry")
                                .details("On an operator's node they become a secret that standard members can read.")
                                .argument("REGISTRY", "The registry's host name or URL")
                                .option(
                                        "--user|--username NAME",
                                        "The user name. Without it, the credentials are removed")
                                .option(
                                        "--file FILE",
                                        PATH.orElse("-"),
                                        "File with the password, or - for standard input")
                                .option("--local", "Change only this node's own credentials")
                                .localOnly()
                                .example("registry.example --user ci --file token.txt")
                                .runs(this::login))
                .topic("Images");
    }

    private String login(Arguments a) throws IOException, IdentityException {
        String registry = network.mycelium.containers.images.model.Reference.registry(a.text("REGISTRY"));
        String user = a.option("--user", "");
        boolean shared = engine.isOperator() && !a.has("--local");
        if (user.isEmpty()) {
            return logout(registry, shared);
        }
        if (!user.matches("[^\\s:]+") || !registry.matches("[\\w.:\\[\\]-]+")) {
            throw new UsageException("REGISTRY must be a host name, and --user must not contain spaces or colons.");
        }
        // Not an argument, which the process list would show.
        var login = new Login(user, a.firstLineOf(a.text("--file")));
        String warning = check(registry, login);
        String where = shared
                ? " as a secret of the network. " + told(engine.logins().share(registry, Optional.of(login)))
                : " on this node.";
        // This node's own would take precedence over the network's.
        engine.logins().set(registry, shared ? Optional.empty() : Optional.of(login));
        return "%sStored the credentials for %s, user %s,%s".formatted(warning, registry, user, where);
    }

    /// @return a warning if the registry gave no answer
    private String check(String registry, Login login) {
        try {
            if (engine.images().accepts(registry, login)) {
                return "";
            }
        } catch (IOException e) {
            return "Warning: the credentials were not checked. %s: %s.\n".formatted(registry, ImageFault.reason(e));
        }
        throw new IllegalArgumentException(
                "%s refused the user %s or its password. Nothing was stored.".formatted(registry, login.user()));
    }

    private String logout(String registry, boolean shared) throws IOException, IdentityException {
        engine.logins().set(registry, Optional.empty());
        String removed = "Removed the credentials for %s.".formatted(registry);
        if (!engine.logins().isShared(registry)) {
            return removed;
        }
        return shared
                ? removed + " " + told(engine.logins().share(registry, Optional.empty()))
                : removed + " This node now uses those of the network.";
    }

    private String told(Statement statement) {
        return statements.told(statement.kind(), statement.key());
    }
}
