package network.mycelium.shell.provider.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.Json;
import network.mycelium.shell.Shell;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Commands of callers that come by another way than a shell, given as calls of the shell.
@Component
public final class CallerCommands implements CommandRunner {
    /// Longer errors say no more.
    private static final int MAX_ERROR = 16 << 10;

    private final Shell shell;
    private final CommandGroups groups;

    @Activate
    public CallerCommands(@Reference Shell shell, @Reference CommandGroups groups) {
        this.shell = shell;
        this.groups = groups;
    }

    @Override
    public List<CommandList> commands() {
        return groups.given();
    }

    @Override
    public Answer run(List<String> words, Caller caller, Limits limits) {
        List<String> call = new ArrayList<>(words);
        call.add("--json");
        Shell.Origin origin = caller.signs() ? Shell.Origin.HTTP_OPERATOR : Shell.Origin.HTTP;
        var user = new Shell.User(caller.name(), caller.key(), caller.access(), origin);
        var out = new Bounded(limits.bytes());
        var error = new Bounded(MAX_ERROR);
        int exit = shell.begin(call, InputStream.nullInputStream(), out, error, user)
                .await(limits.time());
        if (out.full() || error.full()) {
            return new Answer(
                    End.TOO_LARGE,
                    exit,
                    "",
                    Json.error("The output of %s has more than %d bytes, which is the limit. Request less data."
                            .formatted(name(words), limits.bytes())));
        }
        if (exit == Shell.CANCELLED) {
            return new Answer(
                    End.OUT_OF_TIME,
                    exit,
                    "",
                    Json.error("%s was cancelled: it took longer than %d seconds, or the node is stopping."
                            .formatted(name(words), limits.time().toSeconds())));
        }
        return new Answer(End.BY_ITSELF, exit, out.text(), error.text());
    }

    private static String name(List<String> words) {
        return String.join(" ", words.subList(0, Math.min(2, words.size())));
    }

    /// Takes so many bytes and no more.
    private static final class Bounded extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final int limit;
        private boolean full;

        Bounded(int limit) {
            this.limit = limit;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] from, int offset, int length) throws IOException {
            if (length > limit - bytes.size()) {
                full = true;
                throw new IOException("more than %d bytes".formatted(limit));
            }
            bytes.write(from, offset, length);
        }

        synchronized boolean full() {
            return full;
        }

        synchronized String text() {
            return bytes.toString(StandardCharsets.UTF_8).strip();
        }
    }
}
