package network.mycelium.containers.runtime.session;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/// An open directory or file of a volume. It is found without following any symbolic link, so a container that
/// changes the volume meanwhile cannot redirect it.
public final class VolumeEntry implements AutoCloseable {
    /// The mode is last, because a change of the owner can clear its set-ID bits.
    private static final List<String> INHERITED = List.of("unix:uid", "unix:gid", "unix:mode");

    private final InRoot handle;

    private VolumeEntry(InRoot handle) {
        this.handle = handle;
    }

    /// @param path relative to the volume
    /// @param create whether missing directories are created, with the owner and mode of the volume's root
    /// @throws IOException if it leads upward or through a symbolic link, or to a special file
    public static VolumeEntry open(Path volume, String path, boolean create) throws IOException {
        InRoot at = InRoot.of(volume);
        try {
            for (String name : path.split("/", -1)) {
                InRoot next = child(volume, at, name, create);
                at.close();
                at = next;
            }
            if (!Files.isDirectory(at.path()) && !Files.isRegularFile(at.path())) {
                throw new IOException("it is neither a directory nor a file");
            }
            return new VolumeEntry(at);
        } catch (IOException e) {
            at.close();
            String reason = e instanceof NoSuchFileException ? "it does not exist" : e.getMessage();
            throw new IOException("The subPath %s cannot be mounted: %s".formatted(path, reason), e);
        }
    }

    private static InRoot child(Path volume, InRoot parent, String name, boolean create) throws IOException {
        if (name.isEmpty() || name.equals("..")) {
            throw new IOException("it leads out of the volume");
        }
        boolean isNew = create && created(parent.path().resolve(name));
        InRoot child = parent.child(name);
        if (child == null) {
            throw new IOException(name + " is a symbolic link");
        }
        try {
            for (String attribute : isNew && Files.isDirectory(child.path()) ? INHERITED : List.<String>of()) {
                Files.setAttribute(child.path(), attribute, Files.getAttribute(volume, attribute));
            }
            return child;
        } catch (IOException e) {
            child.close();
            throw e;
        }
    }

    private static boolean created(Path directory) throws IOException {
        try {
            Files.createDirectory(directory);
            return true;
        } catch (FileAlreadyExistsException _) {
            return false;
        }
    }

    /// Names this very entry until it is closed, also for child processes.
    public Path path() {
        return Path.of("/proc/%d/fd/%d"
                .formatted(ProcessHandle.current().pid(), handle.descriptor().number()));
    }

    @Override
    public void close() {
        handle.close();
    }
}
