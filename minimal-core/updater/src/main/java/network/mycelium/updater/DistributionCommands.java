package network.mycelium.updater;

import static network.mycelium.node.command.ValueType.PATH;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import network.mycelium.component.ComponentProgress.Pending;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.updater.archive.ArchiveBundles;
import network.mycelium.updater.archive.ArchiveBundles.Release;
import network.mycelium.updater.archive.PublishedArchives;
import network.mycelium.updater.archive.RefusedArchiveException;
import network.mycelium.updater.archive.SignedArchive;
import network.mycelium.updater.slot.Distribution;
import network.mycelium.updater.slot.Slots;

/// The commands of the scope `distribution`.
///
/// @param wake has the updater take a step
record DistributionCommands(
        Updater updater, Installer installer, UpdatedNode node, Updater.Settings settings, Runnable wake) {
    private static final int MAX_SIGNATURE_BYTES = 4096;

    /// @param commands is asked only when a command runs, because the build lists the commands without a node
    static CommandList list(Supplier<DistributionCommands> commands) {
        return CommandList.of(
                "distribution",
                Command.named("status", "Show the distribution that this node runs, and the state of its update")
                        .access(Access.READ_ONLY)
                        .answers("{version, slot, platform, wanted?, state, detail, failure}")
                        .runs(_ -> commands.get().status()),
                Command.named("slots", "List the distributions that this node has on its disk")
                        .access(Access.READ_ONLY)
                        .answers("[slot, version, state, directory]")
                        .runs(_ -> commands.get().slots()),
                Command.named("pack", "Convert the signed archives of a release into bundles that can be published")
                        .details("Each archive needs its signature beside it, as ARCHIVE.sig. Publish the bundles with"
                                + " `network import` or `repo publish`, and direct the component `distribution`.")
                        .argument("ARCHIVE...", PATH, "A .tgz file of `mycelium dist`, one for each platform")
                        .requiredOption("--to DIRECTORY", PATH, "Where to write the bundles")
                        .answers("[file, bytes:integer]")
                        .example("mycelium-0.2.0-linux-aarch64.tgz --to bundles")
                        .runs(arguments -> commands.get().pack(arguments)),
                Command.named("retry", "Try the directed distribution again after it failed on this node")
                        .answers("text")
                        .runs(_ -> commands.get().retry()));
    }

    private Table status() throws IOException {
        Optional<String> wanted = node.wantedVersion();
        Optional<Pending> pending =
                updater.pending(wanted.orElse(updater.running().version()));
        Slots slots = installer.slots();
        String reason = slots.reason();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("version", updater.running().version());
        values.put("slot", updater.running().slot());
        values.put("platform", PublishedArchives.hostPlatform());
        values.put("wanted", wanted);
        values.put("state", state(pending));
        values.put("detail", pending.map(Pending::detail).or(settings::disabled).orElse(""));
        values.put(
                "failure",
                slots.lastFailed().map(entry -> entry.version() + ": " + reason).orElse(""));
        return Table.single(values);
    }

    private String state(Optional<Pending> pending) {
        if (pending.isEmpty()) {
            return settings.disabled().isPresent() ? "disabled" : "current";
        }
        if (pending.get().failed()) {
            return "failed";
        }
        return updater.isOnTrial() ? "trial" : "installing";
    }

    private Table slots() throws IOException {
        Slots slots = installer.slots();
        String failed = slots.lastFailed().map(Slots.Entry::slot).orElse("");
        Table table = Table.of("slot", "version", "state", "directory");
        for (String slot : Slots.NAMES) {
            Distribution distribution = slots.distribution(slot);
            if (!distribution.version().isEmpty()) {
                String state =
                        slot.equals(updater.running().slot()) ? "running" : slot.equals(failed) ? "failed" : "spare";
                table.row(
                        slot,
                        distribution.version(),
                        state,
                        distribution.directory().toString());
            }
        }
        return table;
    }

    private Table pack(Arguments arguments) throws IOException, CommandException {
        Map<Release, SignedArchive> archives = new LinkedHashMap<>();
        for (String name : arguments.all("ARCHIVE")) {
            try {
                SignedArchive archive = read(arguments.path(name), arguments);
                Release release = ArchiveBundles.identify(archive);
                if (archives.put(release, archive) != null) {
                    throw new RefusedArchiveException("another archive is for %s too".formatted(release.platform()));
                }
            } catch (RefusedArchiveException e) {
                throw new CommandException(
                        1, "%s is refused: %s. Nothing was written.".formatted(name, e.getMessage()));
            }
        }
        Path directory = arguments.file("--to");
        AtomicFiles.createFolders(directory);
        List<Path> files = new ArrayList<>();
        // A rollout needs the running version too, to return to it.
        Set<String> versions = new TreeSet<>(Set.of(updater.running().version()));
        for (var archive : archives.entrySet()) {
            files.addAll(ArchiveBundles.writeParts(archive.getValue(), archive.getKey(), directory));
            versions.add(archive.getKey().version());
        }
        for (String version : versions) {
            files.add(ArchiveBundles.writeComponent(version, directory));
        }
        Table table = Table.of("file", "bytes");
        for (Path file : files) {
            table.row(file.toString(), Files.size(file));
        }
        return table;
    }

    private SignedArchive read(Path file, Arguments arguments) throws IOException {
        String signature = file + ".sig";
        if (!Files.isRegularFile(file)) {
            throw new RefusedArchiveException(
                    Files.isDirectory(file) ? "it is a directory; give the .tgz file" : "there is no such file");
        }
        if (!Files.isRegularFile(Path.of(signature))) {
            throw new RefusedArchiveException(
                    "%s is missing; download it with the archive, or run `./mycelium dist installer` in a source checkout"
                            .formatted(signature));
        }
        var archive = new SignedArchive(
                () -> Files.newInputStream(file),
                Files.size(file),
                SignedArchive.parseSignature(arguments.textOf(signature, MAX_SIGNATURE_BYTES)));
        archive.verify(Installer.pinnedKey(installer.home()));
        return archive;
    }

    private String retry() throws CommandException {
        if (updater.failure().isEmpty() && updater.obstacle().isEmpty()) {
            throw new CommandException(1, "No update has failed on this node. See `distribution status`.");
        }
        updater.retry();
        wake.run();
        return "The node tries the update again.";
    }
}
