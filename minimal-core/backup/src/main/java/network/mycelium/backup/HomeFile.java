package network.mycelium.backup;

import java.util.List;
import java.util.regex.Pattern;

/// Which names a file of a node home may have in a backup. So nothing that is restored lands elsewhere.
final class HomeFile {
    /// The directories of a home that can be in a backup. What is in the others is of one run of the node.
    private static final List<String> FOLDERS = List.of("config", "state", "data", "cache", "cores");

    private static final int LONGEST = 1024;
    private static final Pattern PART = Pattern.compile("(?!\\.{1,2}$)[^/\\\\\\p{Cntrl}]{1,255}");

    private HomeFile() {}

    /// @throws BackupException if it leads out of a home, or is no name that every system has
    static void check(String path) throws BackupException {
        String[] parts = path.split("/", -1);
        boolean isGood = path.length() <= LONGEST && parts.length > 1 && FOLDERS.contains(parts[0]);
        for (String part : parts) {
            isGood &= PART.matcher(part).matches();
        }
        if (!isGood) {
            throw new BackupException("\"%s\" is no name of a file that a backup can have."
                    .formatted(path.replaceAll("\\p{Cntrl}", "?")));
        }
    }
}
