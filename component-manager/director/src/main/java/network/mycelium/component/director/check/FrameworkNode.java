package network.mycelium.component.director.check;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.NodeControl;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.FrameworkWiring;

/// Checks this node through the services of its framework. It looks them up for each check, because their absence is
/// what it has to find.
public record FrameworkNode(BundleContext context, ComponentManager manager) implements LocalNode {
    private static final CommandRunner.Caller CALLER =
            new CommandRunner.Caller("directive check", "", Access.READ_ONLY);
    private static final CommandRunner.Limits LIMITS = new CommandRunner.Limits(Duration.ofSeconds(30), 4 << 20);

    @Override
    public Optional<String> commandFailure(List<String> words) {
        return withShell(shell -> {
            CommandRunner.Answer answer = shell.run(words, CALLER, LIMITS);
            String name = "`%s` ".formatted(String.join(" ", words));
            return switch (answer.end()) {
                case OUT_OF_TIME ->
                    Optional.of(name
                            + "did not end within %d s".formatted(LIMITS.time().toSeconds()));
                case TOO_LARGE -> Optional.of(name + "printed too much");
                case BY_ITSELF ->
                    answer.exit() == 0
                            ? Optional.empty()
                            : Optional.of(
                                    (name + "exited with code %d %s".formatted(answer.exit(), answer.error())).strip());
            };
        });
    }

    @Override
    public Optional<String> controlFailure() {
        return commandFailure(List.of("component", "list"))
                .or(() -> commandFailure(List.of("network", "directives")))
                .or(() -> missing("component", "rollback"))
                .or(() -> missing("node", "stop"))
                .or(this::socketFailure)
                .or(this::stopFailure);
    }

    private Optional<String> missing(String scope, String name) {
        return withShell(shell -> shell.commands().stream()
                        .filter(list -> list.scope().equals(scope))
                        .flatMap(list -> list.commands().stream())
                        .anyMatch(command -> command.name().equals(name))
                ? Optional.empty()
                : Optional.of("the command `%s %s` is gone".formatted(scope, name)));
    }

    private Optional<String> socketFailure() {
        try {
            // The link leads to a path that is short enough for a socket.
            Path socket = Path.of(context.getProperty("mycelium.home"), "run", "control");
            SocketChannel.open(UnixDomainSocketAddress.of(socket.resolveSibling(Files.readSymbolicLink(socket))))
                    .close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the control socket accepts no connection: " + e);
        }
    }

    private Optional<String> stopFailure() {
        // Blocks while a bundle holds the framework's lock, as a stop would.
        context.getBundle(Constants.SYSTEM_BUNDLE_ID)
                .adapt(FrameworkWiring.class)
                .resolveBundles(List.of(context.getBundle()));
        return context.getServiceReference(NodeControl.class) == null
                ? Optional.of("the service that stops the node is gone")
                : Optional.empty();
    }

    @Override
    public Optional<String> rollbackFailure(String spec) {
        try {
            manager.plan(new Change(Change.Kind.ROLLBACK, spec, "", false));
            return Optional.empty();
        } catch (ComponentException e) {
            // The other kinds say that there is no earlier version to return to, as after a first load.
            return e.kind() == ComponentException.Kind.UNRESOLVABLE
                    ? Optional.of("a rollback cannot be planned: " + e.getMessage())
                    : Optional.empty();
        }
    }

    private Optional<String> withShell(Function<CommandRunner, Optional<String>> request) {
        ServiceReference<CommandRunner> reference = context.getServiceReference(CommandRunner.class);
        CommandRunner shell = reference == null ? null : context.getService(reference);
        if (shell == null) {
            return Optional.of("the shell does not run");
        }
        try {
            return request.apply(shell);
        } finally {
            context.ungetService(reference);
        }
    }
}
