package network.mycelium.containers.provider.run;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.session.Attached;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// A container without a program, that is as a test says.
final class FakeContainer implements Container {
    final String id;
    final Map<String, String> labels;
    volatile State state = State.RUNNING;
    volatile Condition condition = Condition.STARTING;
    volatile int restarts;
    volatile int exit = -1;

    FakeContainer(String id, Map<String, String> labels) {
        this.id = id;
        this.labels = labels;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public Condition condition() {
        return condition;
    }

    @Override
    public int exitCode() {
        return exit;
    }

    @Override
    public String fault() {
        return state == State.RUNNING ? "" : "it ended with " + exit;
    }

    @Override
    public int restarts() {
        return restarts;
    }

    @Override
    public long pid() {
        return 1;
    }

    @Override
    public Map<String, String> labels() {
        return labels;
    }

    @Override
    public void signal(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void await() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void stop() {
        state = State.ENDED;
    }

    @Override
    public void remove() {
        state = State.REMOVED;
    }

    @Override
    public ContainerSpec spec() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Exec exec(ExecSpec what) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Attached attach() {
        throw new UnsupportedOperationException();
    }

    @Override
    public InputStream logs(LogQuery query) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void copyIn(Path source, String target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void copyOut(String source, Path target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Usage usage() {
        return Usage.NONE;
    }
}
