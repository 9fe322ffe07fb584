package network.mycelium.ipfs.replication.mfs;

import java.util.ArrayList;
import java.util.List;

/// An absolute path in the file system, without `.` and `..`.
///
/// @param isDirectory whether the text ended with a slash
public record MfsPath(List<String> names, boolean isDirectory) {
    static final int MAX_DEPTH = 128;

    /// The root directory.
    public static final MfsPath ROOT = new MfsPath(List.of(), true);

    public MfsPath {
        names = List.copyOf(names);
        if (names.size() > MAX_DEPTH) {
            throw new IllegalArgumentException("A path is limited to %d names.".formatted(MAX_DEPTH));
        }
    }

    /// @throws IllegalArgumentException if it is not absolute
    public static MfsPath parse(String text) {
        if (!text.startsWith("/") || text.indexOf(0) >= 0) {
            throw new IllegalArgumentException(
                    "Invalid path \"%s\": paths must start with a leading slash, and have no NUL.".formatted(text));
        }
        List<String> names = new ArrayList<>();
        for (String name : text.split("/", -1)) {
            if (name.equals("..")) {
                if (!names.isEmpty()) {
                    names.removeLast();
                }
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return new MfsPath(names, text.endsWith("/"));
    }

    public boolean isRoot() {
        return names.isEmpty();
    }

    /// The last name; empty for the root.
    public String name() {
        return isRoot() ? "" : names.getLast();
    }

    /// The path with the first names only.
    MfsPath prefix(int length) {
        return new MfsPath(names.subList(0, length), false);
    }

    MfsPath parent() {
        return prefix(Math.max(0, names.size() - 1));
    }

    /// The path of an entry of this directory.
    public MfsPath resolve(String name) {
        return parse(this + "/" + name);
    }

    /// Where something of this name goes: into the directory if the path ends with a slash, else to the path itself.
    public MfsPath target(String name) {
        return isDirectory ? resolve(name) : this;
    }

    @Override
    public String toString() {
        return "/" + String.join("/", names);
    }
}
