package network.mycelium.containers.provider.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.node.command.Access;
import network.mycelium.node.login.Login;
import network.mycelium.node.login.LoginPlace;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Lets who may do anything on this node log in to its containers, by the shell of their images.
@Component(service = LoginPlace.class)
public final class ContainerLogins implements LoginPlace {
    private static final String SHELL = "/bin/sh";
    /// The better shell, where the image has it.
    private static final String BEST = "command -v bash >/dev/null 2>&1 && exec bash -l || exec " + SHELL + " -l";

    private final LocalContainers containers;

    @Activate
    public ContainerLogins(@Reference LocalContainers containers) {
        this.containers = containers;
    }

    @Override
    public boolean has(String name) {
        return containers.find(name).isPresent();
    }

    /// What is in a container is as secret as what it was given.
    @Override
    public Access access() {
        return Access.FULL;
    }

    @Override
    public Login begin(String name, String command, Optional<Screen> screen) throws IOException {
        Container container = containers
                .find(name)
                .orElseThrow(() -> new IOException("The container %s was removed.".formatted(name)));
        var what = new ExecSpec(
                List.of(SHELL, "-c", command.isEmpty() ? BEST : command),
                screen.map(s -> Map.of("TERM", s.type())).orElse(Map.of()),
                "",
                "",
                screen.map(s -> new ExecSpec.Size(s.columns(), s.rows())));
        try {
            return new ContainerLogin(container.exec(what));
        } catch (RuntimeFault e) {
            throw new IOException(
                    "Cannot log in to %s. Check that its image has %s: %s".formatted(name, SHELL, e.getMessage()), e);
        }
    }

    private record ContainerLogin(Exec exec) implements Login {
        @Override
        public OutputStream in() {
            return exec.in();
        }

        @Override
        public InputStream out() {
            return exec.out();
        }

        @Override
        public InputStream error() {
            return exec.err();
        }

        @Override
        public void resize(int columns, int rows) {
            exec.resize(new ExecSpec.Size(columns, rows));
        }

        @Override
        public int await() throws InterruptedException {
            return exec.waitFor();
        }

        @Override
        public void close() {
            exec.close();
        }
    }
}
