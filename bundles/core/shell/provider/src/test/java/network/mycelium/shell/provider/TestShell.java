package network.mycelium.shell.provider;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.logging.Logger;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandRecorder;
import network.mycelium.node.command.LoadableCommands;
import network.mycelium.shell.Shell;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.command.CommandGroups;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.felix.service.command.CommandProcessor;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.startlevel.FrameworkStartLevel;

/// The shell with Gogo as it is, in a framework that holds only its commands.
public final class TestShell {
    public static final User OPERATOR = new User("operator", "somebody", Access.FULL, Origin.TERMINAL);

    /// What a command answered.
    public record Answer(int exit, String out, String err) {}

    private final Path home;
    /// There is one for the process.
    private static final ThreadIOImpl THREADS = new ThreadIOImpl();

    static {
        // The console handler takes System.err when it is created, and the log must not go to a command's caller.
        Logger.getLogger("").getHandlers();
        THREADS.start();
    }

    private final CommandProcessorImpl gogo;
    private final List<ServiceReference<?>> commands = new CopyOnWriteArrayList<>();
    /// What was put on record.
    public final List<String> record = new CopyOnWriteArrayList<>();

    public final BundleContext context;
    public final GogoShell shell;
    public final CommandGroups groups;
    /// Commands of components that are not loaded.
    public LoadableCommands loadable;

    /// Whether Gogo is not yet told of new commands, as while they are being registered.
    public boolean gogoLags;

    final BootGate boot;
    private final int startLevel;
    private volatile ServiceListener listener;
    private long lastService;

    public TestShell(Path home) {
        this(home, 1);
    }

    /// @param startLevel 0 for a node that still starts
    TestShell(Path home, int startLevel) {
        this.home = home;
        this.startLevel = startLevel;
        this.gogo = new CommandProcessorImpl(THREADS);
        this.context = context();
        this.groups = new CommandGroups(context);
        this.boot = new BootGate(context);
        this.shell = new GogoShell(context, gogo, THREADS, boot, groups);
        recorder(a -> record.add(a.toString()));
    }

    /// What puts commands on record from now on.
    public void recorder(Consumer<List<Object>> note) {
        shell.recorders =
                List.of(Fakes.of(CommandRecorder.class, Map.of("isReady", a -> true, "note", Fakes.doing(note))));
    }

    public static User member(Access access) {
        return new User("member", "12D3KooWmember", access, Origin.MEMBER);
    }

    private BundleContext context() {
        var level = Fakes.of(FrameworkStartLevel.class, Map.of("getStartLevel", a -> startLevel));
        var system = Fakes.of(Bundle.class, Map.of("adapt", a -> level));
        return Fakes.of(
                BundleContext.class,
                Map.of(
                        "getBundle", a -> system,
                        "addFrameworkListener", a -> null,
                        "addBundleListener", a -> null,
                        "addServiceListener", Fakes.doing(a -> listener = (ServiceListener) a.getFirst()),
                        "getProperty", a -> a.getFirst().equals("mycelium.home") ? home.toString() : null,
                        "getAllServiceReferences", a -> commands.toArray(ServiceReference<?>[]::new),
                        "getServiceReference",
                                a -> loadable == null ? null : Fakes.of(ServiceReference.class, Map.of()),
                        "getService", a -> loadable,
                        "ungetService", a -> true,
                        "registerService", a -> register(a.get(1), (Dictionary<?, ?>) a.get(2))));
    }

    private ServiceRegistration<?> register(Object target, Dictionary<?, ?> properties) {
        if (properties == null) {
            // No command.
            return Fakes.of(ServiceRegistration.class, Map.of("unregister", a -> null));
        }
        ServiceReference<?> reference =
                Fakes.of(ServiceReference.class, Map.of("getProperty", a -> properties.get(a.getFirst())));
        commands.add(reference);
        String scope = properties.get(CommandProcessor.COMMAND_SCOPE).toString();
        String name = properties.get(CommandProcessor.COMMAND_FUNCTION).toString();
        if (!gogoLags) {
            gogo.addCommand(scope, target, name);
        }
        listener.serviceChanged(new ServiceEvent(ServiceEvent.REGISTERED, reference));
        return Fakes.of(ServiceRegistration.class, Map.of("unregister", Fakes.doing(a -> {
            commands.remove(reference);
            listener.serviceChanged(new ServiceEvent(ServiceEvent.UNREGISTERING, reference));
            gogo.removeCommand(scope, name, target);
        })));
    }

    /// Brings commands.
    ///
    /// @return the number of its service
    public long add(CommandGroup group) {
        groups.bind(group, Map.of(Constants.SERVICE_ID, ++lastService));
        return lastService;
    }

    /// A command of another bundle: it says nothing of itself.
    public void foreign(String scope, String name, Object target) {
        foreign(scope, name, target, Map.of());
    }

    /// The same with what its service says of it.
    public void foreign(String scope, String name, Object target, Map<String, Object> says) {
        Dictionary<String, Object> properties = new Hashtable<>(says);
        properties.put(CommandProcessor.COMMAND_SCOPE, scope);
        properties.put(CommandProcessor.COMMAND_FUNCTION, name);
        register(target, properties);
    }

    public Answer run(User user, String... words) {
        var out = new ByteArrayOutputStream();
        var error = new ByteArrayOutputStream();
        int exit = shell.execute(Arrays.asList(words), out, error, user);
        return new Answer(exit, out.toString(StandardCharsets.UTF_8), error.toString(StandardCharsets.UTF_8));
    }

    public Shell.Call begin(User user, String... words) {
        return shell.begin(
                new ArrayList<>(Arrays.asList(words)),
                InputStream.nullInputStream(),
                new ByteArrayOutputStream(),
                new ByteArrayOutputStream(),
                user);
    }
}
