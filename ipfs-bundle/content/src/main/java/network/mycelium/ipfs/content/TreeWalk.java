package network.mycelium.ipfs.content;

import java.io.File;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;

/// Writes an untrusted tree to a target. A name that escapes the tree is an error, and symlinks that lead out of it are
/// skipped unless they are requested.
final class TreeWalk {
    /// More entries than a disk has inodes for.
    private static final long MAX_ENTRIES = 20_000_000;

    private static final boolean WINDOWS = File.separatorChar == '\\';

    private record Step(String path, Stat stat, Iterator<Item> entries) {}

    private final Reading reading;
    private final TreeTarget target;
    private final Symlinks symlinks;
    private final Deque<Step> way = new ArrayDeque<>();
    private final List<String> leftOut = new ArrayList<>();
    private final boolean resolves;
    private long entries;
    private boolean hasSymlink;
    private boolean hasResolved;

    private TreeWalk(Reading reading, TreeTarget target, Symlinks symlinks, boolean resolves) {
        this.symlinks = symlinks;
        this.reading = reading;
        this.target = target;
        this.resolves = resolves;
    }

    /// @param name of the root
    /// @return the symlinks that were left out, with where they lead; the first thousand
    static List<String> give(Cid root, String name, Reading reading, TreeTarget target, Symlinks symlinks)
            throws IOException {
        return new TreeWalk(reading, target, symlinks, false).run(root, name);
    }

    /// The same with all symlinks, and with entry names that are relative paths inside the root.
    static void giveResolved(Cid root, String name, Reading reading, TreeTarget target) throws IOException {
        new TreeWalk(reading, target, Symlinks.ALL, true).run(root, name);
    }

    private List<String> run(Cid root, String name) throws IOException {
        give(root, checked(name, root));
        while (!way.isEmpty()) {
            Step step = way.peek();
            if (step.entries().hasNext()) {
                Item item = step.entries().next();
                give(item.cid(), path(step, item.name()));
            } else {
                way.pop();
                target.finished(step.path(), step.stat());
            }
        }
        return leftOut;
    }

    private String path(Step parent, String name) throws IOException {
        Cid where = parent.stat().cid();
        if (!resolves || name.startsWith("/") || !(name.contains("/") || name.equals(".."))) {
            return parent.path() + "/" + checked(name, where);
        }
        hasResolved = true;
        List<String> names = new ArrayList<>(List.of(parent.path().split("/")));
        for (String part : name.split("/")) {
            if (part.equals("..") && names.size() > 1) {
                names.removeLast();
            } else if (!part.equals(".")) {
                names.add(checked(part, where));
            }
        }
        return String.join("/", names);
    }

    private static String checked(String name, Cid where) throws IOException {
        boolean isOdd = name.isEmpty()
                || name.equals(".")
                || name.equals("..")
                || name.indexOf('/') >= 0
                || name.indexOf(0) >= 0
                || WINDOWS && name.matches(".*[\\\\:].*");
        if (isOdd) {
            throw new IOException("%s has an entry with an invalid file name: '%s'.".formatted(where, name));
        }
        return name;
    }

    private void give(Cid cid, String path) throws IOException {
        // This also ends trees that are small and have endless paths.
        if (path.length() > target.longestPath() || way.size() > target.longestPath()) {
            throw new IOException("A path in the tree exceeds the limit of %d characters: %s…"
                    .formatted(target.longestPath(), path.substring(0, Math.min(60, path.length()))));
        }
        if (++entries > MAX_ENTRIES) {
            throw new IOException("The tree has more than %d entries.".formatted(MAX_ENTRIES));
        }
        Stat stat = reading.stat(cid);
        hasSymlink |= stat.type() == Type.SYMLINK;
        if (hasSymlink && hasResolved) {
            // Such a name could lead through the symlink when the archive is unpacked.
            throw new IOException("The tree has both symlinks and an entry with an invalid file name, at " + path);
        }
        if (stat.isDirectory()) {
            target.directory(path, stat);
            way.push(new Step(path, stat, reading.list(cid).iterator()));
        } else if (stat.type() == Type.SYMLINK) {
            String to = reading.target(cid);
            if (symlinks == Symlinks.ALL && (to.isEmpty() || to.indexOf(0) >= 0)) {
                throw new IOException("The symlink %s has an invalid target.".formatted(path));
            }
            if (symlinks == Symlinks.INSIDE && leadsOut(path, to)) {
                if (leftOut.size() < 1_000) {
                    leftOut.add(path + " -> " + to);
                }
            } else {
                target.symlink(path, stat, to);
            }
        } else if (stat.type() == Type.FILE) {
            target.file(path, stat, reading);
        } else {
            throw new IOException("%s is not a file, directory or symlink.".formatted(cid));
        }
    }

    /// Whether a symlink might lead out of the tree. It may go up only at its beginning, where all is directories that
    /// were made here: behind a name, which may be another symlink, nobody knows where `..` is.
    private static boolean leadsOut(String path, String to) {
        boolean isWhole = to.startsWith("/") || WINDOWS && to.matches(".*[\\\\:].*");
        if (to.isEmpty() || isWhole || to.indexOf(0) >= 0) {
            return true;
        }
        long up = 0;
        boolean isNamed = false;
        for (String name : to.split("/")) {
            if (name.equals("..")) {
                if (isNamed) {
                    return true;
                }
                up++;
            } else if (!name.isEmpty() && !name.equals(".")) {
                isNamed = true;
            }
        }
        return up >= path.chars().filter(c -> c == '/').count();
    }
}
