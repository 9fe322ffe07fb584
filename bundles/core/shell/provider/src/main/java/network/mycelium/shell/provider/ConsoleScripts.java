package network.mycelium.shell.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import network.mycelium.shell.provider.script.ScriptSession;
import network.mycelium.shell.provider.script.ScriptSession.State;

/// The Gogo sessions of one console. Each line has its own, because Gogo closes a session's streams for good when a
/// command is interrupted or closes its input. Variables and the working directory pass from line to line. Thread-safe.
final class ConsoleScripts implements AutoCloseable {
    /// Sessions that have not been closed: that of the current line, and those with background jobs.
    private final List<ScriptSession> open = new ArrayList<>();

    private State state;

    ConsoleScripts(State first) {
        this.state = first;
    }

    synchronized State state() {
        return state;
    }

    synchronized ScriptSession begin(Function<State, ScriptSession> create) {
        for (ScriptSession earlier : List.copyOf(open)) {
            if (!earlier.hasJobs()) {
                close(earlier);
            }
        }
        open.add(create.apply(state));
        return open.getLast();
    }

    synchronized void end(ScriptSession session, boolean cancelled) {
        state = session.state();
        if (cancelled || !session.hasJobs()) {
            close(session);
        }
    }

    private void close(ScriptSession session) {
        open.remove(session);
        session.close();
    }

    @Override
    public synchronized void close() {
        List.copyOf(open).forEach(this::close);
    }
}
