package network.mycelium.storage.provider.disk;

import java.io.IOException;

/// Is given the files of a store as they are at one moment, as for a backup.
public interface FileTaker {
    /// @param name in the directory of the store, divided by `/`
    /// @param file open for this call
    /// @param bytes so many of it count, from its beginning; what is behind them is being written
    void take(String name, DiskFile file, long bytes) throws IOException;

    /// All files of a directory that nobody writes to.
    default void takeAll(Disk disk) throws IOException {
        for (String name : disk.names()) {
            try (DiskFile file = disk.open(name)) {
                take(name, file, file.size());
            }
        }
    }

    /// Takes what is in a directory of the store.
    default FileTaker in(String folder) {
        return (name, file, bytes) -> take(folder + "/" + name, file, bytes);
    }
}
