package network.mycelium.containers.provider.service;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Set;
import java.util.UUID;
import network.mycelium.component.Director;
import network.mycelium.containers.images.Image;
import network.mycelium.containers.images.Resolved;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.images.model.ImageConfig;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.deploy.ImagePinning;
import network.mycelium.containers.run.ContainerExit;
import network.mycelium.containers.run.ContainerRun;
import network.mycelium.containers.run.ContainerRunner;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Runs containers once for other bundles. Thread-safe.
@Component
public final class RunnerService implements ContainerRunner {
    private final Engine engine;
    private final Director director;

    @Activate
    public RunnerService(@Reference Engine engine, @Reference Director director) {
        this.director = director;
        this.engine = engine;
    }

    private static network.mycelium.containers.images.model.Reference parse(String reference) {
        return network.mycelium.containers.images.model.Reference.parse(reference);
    }

    @Override
    public String resolve(String image) throws IOException, InterruptedException {
        try {
            Resolved found = engine.images().renew(parse(image));
            if (found.isSuspect()) {
                ImagePinning.REFUSE.warn(found.warning().orElseThrow());
            } else if (found.warning().isPresent()) {
                ImagePinning.REFUSE.note(found.warning().get());
            }
            engine.images().fetchLayers(found.image());
            var pinned = found.image().reference();
            ImagePinning.fetchForOthers(
                    engine.images(),
                    pinned,
                    engine.images().architectures(pinned),
                    director.nodes(),
                    ImagePinning.REFUSE);
            return pinned.familiar();
        } catch (IOException e) {
            throw unlessInterrupted(e);
        }
    }

    @Override
    public Set<String> architectures(String image) throws IOException, InterruptedException {
        try {
            return Set.copyOf(engine.images().architectures(parse(image)));
        } catch (IOException e) {
            throw unlessInterrupted(e);
        }
    }

    @Override
    public ContainerExit run(ContainerRun run, OutputStream standardOutput, OutputStream standardError)
            throws IOException, InterruptedException {
        try {
            Engine.Parts parts = engine.parts();
            Image image = engine.images().find(parse(run.image()), Platform.here());
            try (Unpacked unpacked = engine.images().unpack(image)) {
                Builder program = program(run, image.config(), unpacked);
                ContainerExit exit = parts.runtime().runOnce(program, run, standardOutput, standardError);
                engine.runtimeProbe().shown();
                return exit;
            }
        } catch (UnfitException e) {
            throw unfit(e.getMessage(), e);
        } catch (RuntimeFault e) {
            throw unlessInterrupted(engine.runtimeProbe()
                    .ask()
                    .map(problem -> unfit(problem, e))
                    .orElseGet(() -> new IOException(e.getMessage(), e)));
        } catch (IOException e) {
            throw unlessInterrupted(e);
        }
    }

    private static Builder program(ContainerRun run, ImageConfig image, Unpacked unpacked) {
        var command = new ArrayList<>(image.entrypoint());
        command.addAll(run.arguments().isEmpty() ? image.command() : run.arguments());
        if (command.isEmpty() || command.getFirst().isEmpty()) {
            throw new IllegalArgumentException("The image has no command. Name a program in the arguments.");
        }
        var environment = new HashMap<>(image.environment());
        environment.putAll(run.environment());
        return ContainerSpec.of("once-" + UUID.randomUUID(), unpacked.layers(), command)
                .hostname("localhost")
                .environment(environment)
                .directory(image.directory())
                .user(image.user());
    }

    private static IOException unfit(String problem, Exception cause) {
        return new IOException("This node cannot run containers: " + problem, cause);
    }

    /// Downloads and file channels report an interrupt as an I/O failure.
    private static IOException unlessInterrupted(IOException failure) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException(failure.getMessage());
        }
        return failure;
    }
}
