package network.mycelium.node.provider.resources;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.support.host.HostProbe;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.metatype.annotations.Designate;

/// The books of this machine, by the settings. It looks at the machine when somebody first asks, not at boot.
@Component(service = MachineResources.class, configurationPid = MachineResources.PID)
@Designate(ocd = ResourcesConfig.class)
public final class MachineResources {
    static final String PID = "network.mycelium.node.resources";

    private interface Detected<T> {
        T find() throws IOException;
    }

    private final Ledger ledger;
    private final Machine machine;

    @Activate
    public MachineResources(BundleContext context, ResourcesConfig config) {
        this.machine = new Machine(HostProbe.LOCAL, Path.of(context.getProperty("mycelium.home")));
        this.ledger = new Ledger(totals(config));
    }

    @Modified
    void modified(ResourcesConfig config) {
        ledger.totals(totals(config));
    }

    Ledger ledger() {
        return ledger;
    }

    private Totals totals(ResourcesConfig config) {
        boolean auto = List.of(config.gpus()).equals(List.of("auto"));
        return new Totals(
                config.memory_bytes() >= 0 ? config.memory_bytes() : found("memory", machine::memory, 0L),
                config.disk_bytes() >= 0 ? config.disk_bytes() : found("disk", machine::disk, 0L),
                1000L * cpus(config, HostProbe.cpus()),
                auto ? found("gpus", machine.host()::gpuDevices, List.of()) : List.of(config.gpus()));
    }

    /// `cpus` overrides its older name, `processors`.
    static int cpus(ResourcesConfig config, int available) {
        int configured = config.cpus() >= 0 ? config.cpus() : config.processors();
        return configured >= 0 ? configured : available;
    }

    private static <T> T found(String what, Detected<T> detected, T otherwise) {
        try {
            return detected.find();
        } catch (IOException | UncheckedIOException e) {
            System.getLogger(MachineResources.class.getName())
                    .log(
                            Level.WARNING,
                            "it cannot be found out what there is of %s; set it in %s".formatted(what, PID),
                            e);
            return otherwise;
        }
    }
}
