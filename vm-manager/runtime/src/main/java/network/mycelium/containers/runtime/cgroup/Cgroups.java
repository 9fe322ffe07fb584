package network.mycelium.containers.runtime.cgroup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The cgroup mounts of this host: version 2 in one tree, version 1 in one tree per controller, or both. Immutable.
///
/// Groups are named as runc is told them, from the root: `/mycelium/web`.
public final class Cgroups {
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final List<String> LIMITING = List.of("cpu", "memory", "pids");
    private static final String SWAP = "memory.swap.max";

    /// @param controllers empty for version 2
    private record Tree(Path folder, Set<String> controllers) {}

    private final List<Tree> trees;
    private final boolean unified;

    private Cgroups(List<Tree> trees) {
        this.trees = trees;
        // As runc decides it: whatever has version 1 beside version 2 is used by version 1.
        this.unified = trees.stream().allMatch(tree -> tree.controllers().isEmpty());
    }

    public static Cgroups ofMachine() throws IOException {
        return of(Files.readAllLines(MOUNTS));
    }

    /// @param mounts lines as in `/proc/self/mountinfo`
    public static Cgroups of(List<String> mounts) {
        var trees = new ArrayList<Tree>();
        for (String line : mounts) {
            String[] halves = line.split(" - ", 2);
            String[] kind = halves.length == 2 ? halves[1].split(" ") : new String[0];
            if (kind.length == 3 && (kind[0].equals("cgroup") || kind[0].equals("cgroup2"))) {
                boolean second = kind[0].equals("cgroup2");
                trees.add(new Tree(
                        Path.of(halves[0].split(" ")[4]),
                        second ? Set.of() : Set.copyOf(Arrays.asList(kind[2].split(",")))));
            }
        }
        return new Cgroups(trees);
    }

    /// Whether there are any; without them nothing can be limited, frozen or counted.
    public boolean there() {
        return !trees.isEmpty();
    }

    /// Whether the machine has version 2 alone.
    public boolean unified() {
        return unified;
    }

    /// The directory of a controller's cgroup, which need not exist.
    public Path folder(String controller, String group) {
        return trees.stream()
                .filter(tree -> unified || tree.controllers().contains(controller))
                .findFirst()
                .map(tree -> within(tree, group))
                .orElse(Path.of("/nonexistent"));
    }

    /// The directories by which an init system tracks the processes of a service, and kills them with it.
    public List<Path> services(String group) {
        Predicate<Tree> counts =
                tree -> tree.controllers().isEmpty() || tree.controllers().contains("name=systemd");
        return trees.stream().filter(counts).map(tree -> within(tree, group)).toList();
    }

    /// The controllers for limits that this host lacks, as Raspberry Pi OS lacks `memory`.
    public List<String> missing() {
        try {
            return readMissing();
        } catch (IOException _) {
            // No limit is dropped on a guess, and `warning` reports the failure.
            return List.of();
        }
    }

    /// Says what is [#missing] and what to do, or why that is unknown.
    public Optional<String> warning() {
        try {
            return Optional.of(String.join(" and ", readMissing()))
                    .filter(names -> !names.isEmpty())
                    .map(names -> names + " limits are not enforced, because this host lacks that cgroup controller"
                            + " (`mycelium doctor` prints the fix)");
        } catch (IOException e) {
            return Optional.of("the cgroup controllers of this host cannot be read, so limits may fail: " + e);
        }
    }

    private List<String> readMissing() throws IOException {
        Set<String> present = new HashSet<>();
        for (Tree tree : trees) {
            present.addAll(unified ? enabled(tree) : tree.controllers());
        }
        return LIMITING.stream().filter(one -> !present.contains(one)).toList();
    }

    private static List<String> enabled(Tree tree) throws IOException {
        return List.of(Files.readString(tree.folder().resolve("cgroup.controllers"))
                .strip()
                .split(" "));
    }

    /// Whether programs can be kept from using the disk as memory.
    public boolean limitsSwap() {
        Path root = folder("memory", "/");
        if (!unified) {
            return Files.exists(root.resolve("memory.memsw.limit_in_bytes"));
        }
        // The root has the file only inside a cgroup namespace.
        return Files.exists(root.resolve(SWAP)) || hasGroupWith(root, SWAP);
    }

    private static boolean hasGroupWith(Path root, String file) {
        File[] groups = root.toFile().listFiles(File::isDirectory);
        return groups != null && Arrays.stream(groups).anyMatch(group -> new File(group, file).exists());
    }

    /// Removes a group from all trees. Those that have processes or further groups stay.
    ///
    /// @return whether nothing is left of it
    public boolean remove(String group) {
        boolean gone = true;
        for (Tree tree : trees) {
            Path folder = within(tree, group);
            // Not by deleteIfExists: it takes a busy group's EBUSY for a fault of the disk.
            gone &= !Files.exists(folder) || folder.toFile().delete();
        }
        return gone;
    }

    /// A number from a group's file; 0 if the group or the file is not there.
    ///
    /// @param key the first word of its line; empty if the file is one number
    public static long number(Path file, String key) {
        try {
            for (String line : Files.readAllLines(file)) {
                if (key.isEmpty() || line.startsWith(key + " ")) {
                    return Long.parseLong(line.substring(key.isEmpty() ? 0 : key.length() + 1));
                }
            }
            return 0;
        } catch (IOException | NumberFormatException e) {
            // The group goes with its last process, at any moment.
            return 0;
        }
    }

    private static Path within(Tree tree, String group) {
        return tree.folder().resolve(group.substring(1));
    }
}
