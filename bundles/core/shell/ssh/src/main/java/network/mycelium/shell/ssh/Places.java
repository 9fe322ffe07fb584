package network.mycelium.shell.ssh;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.command.CommandRecorder;
import network.mycelium.node.command.Secrets;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.login.LoginPlace;
import network.mycelium.shell.Shell;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// What people log in to beside the shell, by the name before the `@`; and where each login is put on record.
@Component(service = Places.class)
public final class Places {
    private static final Logger LOG = System.getLogger(Places.class.getName());

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile Collection<LoginPlace> all = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile Collection<CommandRecorder> recorders = List.of();

    Optional<LoginPlace> find(String name) {
        return all.stream().filter(place -> place.has(name)).findFirst();
    }

    /// Puts a login on record, and into the log.
    ///
    /// @throws IOException if the record cannot be kept: then nobody gets in
    void note(Shell.User user, String name, String command, String outcome) throws IOException {
        String text =
                TerminalText.line(Secrets.hide(command.isEmpty() ? "login " + name : "login " + name + ": " + command));
        LOG.log(Level.INFO, "{0} {1}: {2}", user, text, outcome);
        for (CommandRecorder recorder : recorders) {
            recorder.note(user.name(), user.key(), text, outcome);
        }
    }
}
