package network.mycelium.identity.provider.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.files.AtomicFiles;

/// The ticket of a node that moves to another network, from when it leaves until it has joined. The file lies beside
/// the network's directory.
public final class PendingJoin {
    public static final String PROBLEM = "this node is moving to another network, and has not joined it yet";
    public static final String REMEDY =
            "see `node log` for the cause; `network join` takes another ticket, and `network leave` ends the move";

    /// @param name of this node in the new network
    public record Request(String ticket, String name) {}

    private final Path file;

    /// @param directory the network's directory
    public PendingJoin(Path directory) {
        this.file = directory.resolveSibling(directory.getFileName() + "-next");
    }

    public boolean exists() {
        return Files.exists(file);
    }

    /// Whether the home still has data of the former network. The journal of a move is set aside with that data.
    public boolean isHeldBack() {
        return exists() && Files.exists(file.resolveSibling("move"));
    }

    public void write(Request request) throws IOException {
        AtomicFiles.writePrivate(file, (request.ticket() + "\n" + request.name() + "\n").getBytes(UTF_8));
    }

    public Request read() throws IOException {
        List<String> lines = new String(Files.readAllBytes(file), UTF_8).lines().toList();
        if (lines.size() != 2) {
            throw new IOException(file + " is damaged: expected a ticket and a name");
        }
        return new Request(lines.get(0), lines.get(1));
    }

    public void clear() throws IOException {
        AtomicFiles.delete(file);
    }
}
