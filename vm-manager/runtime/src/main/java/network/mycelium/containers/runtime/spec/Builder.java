package network.mycelium.containers.runtime.spec;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Makes a [ContainerSpec] of what differs from the usual: no limits, no mounts, a network of its own, no restarts,
/// `TERM` and ten seconds to stop in. For one thread.
public final class Builder {
    private final String id;
    private final List<Path> layers;
    private final List<String> command;
    private Optional<String> hostname = Optional.empty();
    private Map<String, String> environment = Map.of();
    private String directory = "";
    private String user = "";
    private Limits limits = Limits.NONE;
    private List<Mount> mounts = List.of();
    private Optional<Path> networkNamespace = Optional.empty();
    private Map<String, String> labels = Map.of();
    private Security security = Security.USUAL;
    private Restart restart = Restart.NO;
    private String stopSignal = "TERM";
    private Duration stopTimeout = Duration.ofSeconds(10);
    private Optional<Path> fenceFile = Optional.empty();
    private Optional<Health> health = Optional.empty();
    private boolean input;
    private Probes probes = Probes.NONE;
    private Options options = Options.NONE;

    Builder(String id, List<Path> layers, List<String> command) {
        this.id = id;
        this.layers = layers;
        this.command = command;
    }

    public Builder hostname(String value) {
        hostname = Optional.of(value);
        return this;
    }

    public Builder environment(Map<String, String> values) {
        environment = values;
        return this;
    }

    public Builder directory(String value) {
        directory = value;
        return this;
    }

    public Builder user(String value) {
        user = value;
        return this;
    }

    public Builder limits(Limits value) {
        limits = value;
        return this;
    }

    public Builder mounts(List<Mount> values) {
        mounts = values;
        return this;
    }

    public Builder networkNamespace(Path value) {
        networkNamespace = Optional.of(value);
        return this;
    }

    /// Beside those that it has.
    public Builder labels(Map<String, String> values) {
        labels = new HashMap<>(labels);
        labels.putAll(values);
        return this;
    }

    public Builder security(Security value) {
        security = value;
        return this;
    }

    public Builder restart(Restart value) {
        restart = value;
        return this;
    }

    public Builder stop(String signal, Duration timeout) {
        stopSignal = signal;
        stopTimeout = timeout;
        return this;
    }

    public Builder fenceFile(Path value) {
        fenceFile = Optional.of(value);
        return this;
    }

    public Builder health(Health value) {
        health = Optional.of(value);
        return this;
    }

    public Builder probes(Probes value) {
        probes = value;
        return this;
    }

    public Builder options(Options value) {
        options = value;
        return this;
    }

    /// The program can be written to.
    public Builder input() {
        input = true;
        return this;
    }

    /// @throws IllegalArgumentException with words that say what cannot be
    public ContainerSpec build() {
        return new ContainerSpec(
                id,
                hostname,
                layers,
                command,
                environment,
                directory,
                user,
                limits,
                mounts,
                networkNamespace,
                labels,
                security,
                restart,
                stopSignal,
                stopTimeout,
                fenceFile,
                health,
                input,
                probes,
                options);
    }
}
