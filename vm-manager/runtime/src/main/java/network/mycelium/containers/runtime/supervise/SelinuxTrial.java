package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.oci.Confinement.Labels;
import network.mycelium.containers.runtime.oci.InitProgram;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Options;

/// Finds out whether the policy lets a labelled container do what images commonly do.
final class SelinuxTrial {
    private static final String ID = "mycelium-selinux-trial";
    private static final String SCRIPT = "echo >/file && echo >/volume/file && chown 1 /file && echo works";

    private SelinuxTrial() {}

    /// @see Selinux.Trial#problem
    static Optional<String> problem(ContainerHost machine, Labels shared) throws RuntimeFault, IOException {
        Optional<String> problem = run(machine, Optional.of(Categories.draw(shared, new Random())));
        if (problem.isPresent()) {
            // A full disk must not count as the policy's answer.
            Optional<String> without = run(machine, Optional.empty());
            if (without.isPresent()) {
                throw new RuntimeFault(without.get());
            }
        }
        return problem;
    }

    private static Optional<String> run(ContainerHost machine, Optional<Labels> labels)
            throws RuntimeFault, IOException {
        Path own = machine.home().resolve(ID);
        var place = new ContainerPaths(machine.state().resolve(ID), own, own.resolve("logs"));
        Supervised.remove(machine, place, ID);
        try {
            ContainerSpec spec = spec(own);
            Folders.secret(place.state());
            if (labels.isPresent()) {
                place.label(labels.get());
            }
            place.write(spec, machine);
            return outcome(machine, place, spec);
        } finally {
            Supervised.remove(machine, place, ID);
        }
    }

    /// The shell is a copy, because a policy may let containers start only with their own files.
    private static ContainerSpec spec(Path own) throws IOException {
        Path layer = Files.createDirectories(own.resolve("layer"));
        Files.copy(Path.of("/bin/sh"), layer.resolve("sh"));
        var mounts = new ArrayList<>(Mount.programs());
        mounts.add(new Mount(Files.createDirectory(own.resolve("volume")), "/volume", false, false));
        boolean hasInit = InitProgram.installed().isPresent();
        return ContainerSpec.of(ID, List.of(layer), List.of("/sh", "-c", SCRIPT))
                .options(new Options(hasInit, List.of(), Map.of(), Map.of(), Options.NONE.shmBytes(), false))
                .mounts(mounts)
                .build();
    }

    private static Optional<String> outcome(ContainerHost machine, ContainerPaths place, ContainerSpec spec)
            throws RuntimeFault, IOException {
        try {
            Supervised.start(machine, place, spec).await();
        } catch (RuntimeFault e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return Optional.of(e.getMessage().replace(ID + " cannot be started: ", ""));
        }
        String output = Files.readString(place.logs().resolve("log"), StandardCharsets.ISO_8859_1);
        if (output.lines().noneMatch("works"::equals)) {
            return Optional.of(output.lines().findFirst().orElse("it writes no output"));
        }
        return place.labels()
                .map(labels -> new MountLabels(machine, Categories.shared(labels.file())))
                .filter(mounts -> !mounts.isShared(place.own().resolve("volume/file")))
                .map(_ -> "other containers cannot read what it writes to a volume");
    }
}
