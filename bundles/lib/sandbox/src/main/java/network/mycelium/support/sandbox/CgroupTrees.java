package network.mycelium.support.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.List;
import java.util.function.Predicate;

/// Finds the cgroup under which a node creates those of its workers.
///
/// @param mounts the lines of `/proc/self/mountinfo`
/// @param memberships the lines of `/proc/self/cgroup`
/// @param delegation whether the init system has handed a cgroup of version 2 to this process
record CgroupTrees(List<String> mounts, List<String> memberships, Predicate<Path> delegation) {
    /// In version 2, a cgroup with processes cannot pass controllers on. The node's processes move to this child.
    private static final String LEAF = "node";

    private static final int MAX_MOVES = 5;

    /// @param unified whether it belongs to version 2
    record Parent(Path directory, boolean unified) {}

    /// A mounted tree, and this process's cgroup in it.
    private record Position(Path top, Path own) {}

    static CgroupTrees ofThisProcess() throws IOException {
        Path groups = Path.of("/proc/self/cgroup");
        if (!Files.exists(groups)) {
            return new CgroupTrees(List.of(), List.of(), _ -> false);
        }
        return new CgroupTrees(lines(Path.of("/proc/self/mountinfo")), lines(groups), CgroupTrees::isDelegated);
    }

    /// Other mounts may have names in any encoding.
    private static List<String> lines(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /// Returns a cgroup whose children have the controller.
    ///
    /// @throws IOException with the reason and the remedy
    Parent parent(String controller) throws IOException {
        for (String line : memberships) {
            String[] fields = line.split(":", 3);
            if (List.of(fields[1].split(",", -1)).contains(controller)) {
                Path own = position("cgroup", controller, fields[2]).own();
                if (!Files.isWritable(own)) {
                    throw new IOException("the node may not create cgroups; cgroup v1 requires root");
                }
                return new Parent(own, false);
            }
        }
        for (String line : memberships) {
            if (line.startsWith("0::")) {
                return new Parent(unifiedParent(position("cgroup2", "", line.substring(3)), controller), true);
            }
        }
        throw new IOException(memberships.isEmpty() ? "this host has no cgroups" : lacks(controller));
    }

    private Position position(String type, String option, String group) throws IOException {
        for (String line : mounts) {
            String[] halves = line.split(" - ", 2);
            String[] mount = halves[0].split(" ", -1);
            String[] source = halves[1].split(" ", -1);
            if (source[0].equals(type)
                    && (option.isEmpty() || List.of(source[2].split(",", -1)).contains(option))
                    && Path.of(group).startsWith(mount[3])) {
                Path top = Path.of(mount[4]);
                return new Position(top, top.resolve(Path.of(mount[3]).relativize(Path.of(group))));
            }
        }
        throw new IOException("the node's cgroup is not mounted");
    }

    /// Without a delegated cgroup, root uses the top of the tree: the node's own belongs to the init system.
    private Path unifiedParent(Position position, String controller) throws IOException {
        if (!lists(position.top().resolve("cgroup.controllers"), controller)) {
            throw new IOException(lacks(controller));
        }
        Path own = position.own();
        Path service = own.endsWith(LEAF) ? own.getParent() : own;
        boolean delegated = !service.equals(position.top()) && delegation.test(service);
        Path parent = delegated ? service : position.top();
        if (!Files.isWritable(parent) || !lists(parent.resolve("cgroup.controllers"), controller)) {
            throw new IOException("the node may not create cgroups; run it in a systemd service with Delegate=yes");
        }
        Path enabled = parent.resolve("cgroup.subtree_control");
        if (!lists(enabled, controller)) {
            if (delegated) {
                moveToLeaf(parent);
            }
            Files.writeString(enabled, "+" + controller);
        }
        return parent;
    }

    /// systemd hands such a cgroup to the service's user, and from version 251 also marks it.
    private static boolean isDelegated(Path group) {
        if (!Files.isWritable(group) || !Files.isWritable(group.getParent())) {
            return Files.isWritable(group);
        }
        try {
            return Files.getFileAttributeView(group, UserDefinedFileAttributeView.class)
                    .list()
                    .contains("delegate");
        } catch (IOException _) {
            // Before Linux 5.7, cgroups have no such attributes.
            return false;
        }
    }

    /// Repeats, because a process may start another before it is moved.
    private static void moveToLeaf(Path group) throws IOException {
        Path leaf = Files.createDirectories(group.resolve(LEAF)).resolve("cgroup.procs");
        for (int round = 0; round < MAX_MOVES; round++) {
            for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
                try {
                    Files.writeString(leaf, pid);
                } catch (IOException e) {
                    if (ProcessHandle.of(Long.parseLong(pid)).isPresent()) {
                        throw e;
                    }
                }
            }
        }
    }

    private static boolean lists(Path file, String controller) throws IOException {
        return List.of(Files.readString(file).strip().split(" ", -1)).contains(controller);
    }

    private static String lacks(String controller) {
        return "this host lacks the cgroup controller " + controller + " (`mycelium doctor` prints the fix)";
    }
}
