package network.mycelium.http.command;

import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.http.access.Token;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRunner;

/// The paths of the commands that require limited access. All other requests that change something require standard.
public final class LimitedPaths implements Predicate<String> {
    private static final String ROOT = "/api/v1";

    private final CommandRunner runner;
    private final CommandRoutes routes = new CommandRoutes();

    public LimitedPaths(CommandRunner runner) {
        this.runner = runner;
    }

    @Override
    public boolean test(String path) {
        return route(path).filter(route -> route.access() == Access.LIMITED).isPresent();
    }

    /// Whether a path is that of a command that can be limited to namespaces.
    public boolean isScoped(String path) {
        return route(path)
                .filter(route -> route.command().valued().contains(Token.SCOPE_OPTION))
                .isPresent();
    }

    private Optional<CommandRoutes.Route> route(String path) {
        return path.startsWith(ROOT) ? routes.find(runner.commands(), path.substring(ROOT.length())) : Optional.empty();
    }
}
