package network.mycelium.http.command;

import java.util.function.Predicate;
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
        return path.startsWith(ROOT)
                && routes.find(runner.commands(), path.substring(ROOT.length()))
                        .filter(route -> route.access() == Access.LIMITED)
                        .isPresent();
    }
}
