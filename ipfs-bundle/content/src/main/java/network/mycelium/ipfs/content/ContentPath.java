package network.mycelium.ipfs.content;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.mycelium.libp2p.multiformats.Cid;

/// Where something is: a CID, and the names that lead on from there.
///
/// @param names none of them is empty, `.` or `..`: the constructor resolves those, and refuses to go above the root
public record ContentPath(Cid root, List<String> names) {
    private static final List<String> BEFORE = List.of("/ipfs/", "ipfs://", "/ipld/");

    public ContentPath {
        List<String> resolved = new ArrayList<>();
        for (String name : names) {
            if (name.equals("..")) {
                if (resolved.isEmpty()) {
                    throw new IllegalArgumentException("The path leads out of %s.".formatted(root));
                }
                resolved.removeLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                resolved.add(name);
            }
        }
        names = List.copyOf(resolved);
    }

    /// Reads `/ipfs/CID/a/b`, `ipfs://CID/a/b` and `CID/a/b`. Names are taken as they stand: nothing in them is
    /// encoded.
    ///
    /// @throws IllegalArgumentException if it is none
    public static ContentPath parse(String text) {
        String rest = text;
        for (String before : BEFORE) {
            if (text.startsWith(before)) {
                rest = text.substring(before.length());
            }
        }
        if (rest.startsWith("/")) {
            throw new IllegalArgumentException(
                    "Invalid path %s: expected /ipfs/CID or a CID at its start.".formatted(text));
        }
        List<String> parts = Arrays.stream(rest.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("The path '%s' has no CID.".formatted(text));
        }
        return new ContentPath(root(parts.getFirst()), parts.subList(1, parts.size()));
    }

    private static Cid root(String text) {
        try {
            return Cid.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Invalid CID %s: %s".formatted(text, e.getMessage()), e);
        }
    }

    /// As others write it.
    @Override
    public String toString() {
        return "/ipfs/" + root + (names.isEmpty() ? "" : "/" + String.join("/", names));
    }
}
