package network.mycelium.tar;

import java.util.Map;

/// What an archive says of one file.
///
/// @param link the target of a link, else empty
/// @param mode the twelve bits of permissions
/// @param modified in seconds since 1970, also before it
/// @param nanos of the second in which it was modified
/// @param attributes extended ones, by their whole names
public record TarEntry(
        Type type,
        String name,
        String link,
        long size,
        int mode,
        int user,
        int group,
        long modified,
        int nanos,
        Map<String, byte[]> attributes) {
    public enum Type {
        FILE,
        HARD_LINK,
        SYMLINK,
        CHARACTER_DEVICE,
        BLOCK_DEVICE,
        FOLDER,
        PIPE
    }
}
