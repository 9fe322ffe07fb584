package network.mycelium.containers.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.log.Logs;
import network.mycelium.containers.runtime.log.Times;
import network.mycelium.containers.runtime.session.Attached;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.supervise.ContainerHost;
import network.mycelium.containers.runtime.supervise.ContainerPaths;

/// A container that this process looks after.
final class Managed implements Container {
    private final ContainerHost machine;
    private final ContainerPaths place;
    private final ContainerSpec spec;
    private final Sessions sessions;
    private final Lifecycle life;
    private final Times times;
    private final Consumer<Managed> removed;

    Managed(ContainerHost machine, ContainerSpec spec, Consumer<Event> events, Consumer<Managed> removed) {
        this.machine = machine;
        this.place = machine.place(spec.id());
        this.spec = spec;
        this.sessions = new Sessions(machine, place, spec);
        this.life = new Lifecycle(machine, spec, sessions::run, events);
        this.times = new Times(place.logs(), place.times());
        this.removed = removed;
    }

    Lifecycle life() {
        return life;
    }

    /// What is to be done once a second: did the kernel kill a program for its memory, has the log grown?
    void look() {
        life.killed(usage().outOfMemory());
        try {
            times.note();
        } catch (IOException e) {
            // The container has just gone, or its memory is full: logs are then found by their files' times.
            return;
        }
    }

    @Override
    public String id() {
        return spec.id();
    }

    @Override
    public State state() {
        return life.now().state();
    }

    @Override
    public Condition condition() {
        return life.now().condition();
    }

    @Override
    public boolean hasStarted() {
        return life.hasStarted();
    }

    @Override
    public int exitCode() {
        return life.now().exitCode();
    }

    @Override
    public String fault() {
        return life.now().fault();
    }

    @Override
    public int restarts() {
        return life.now().restarts();
    }

    @Override
    public long pid() {
        return state() == State.RUNNING ? place.pid() : 0;
    }

    @Override
    public Map<String, String> labels() {
        return spec.labels();
    }

    @Override
    public ContainerSpec spec() {
        return spec;
    }

    @Override
    public Usage usage() {
        return state() == State.RUNNING ? machine.usage(id()) : Usage.NONE;
    }

    @Override
    public Exec exec(ExecSpec what) throws RuntimeFault {
        return sessions.exec(what);
    }

    @Override
    public Attached attach() throws RuntimeFault {
        return sessions.attach(logs(LogQuery.last(0).following()));
    }

    @Override
    public Logs logs(LogQuery query) throws RuntimeFault {
        try {
            return new Logs(place.logs(), place.times(), query, this::goesOn);
        } catch (IOException e) {
            throw new RuntimeFault("The log of " + id() + " cannot be read: " + e, e);
        }
    }

    private boolean goesOn() {
        return state() == State.RUNNING || state() == State.WAITING;
    }

    @Override
    public void copyIn(Path source, String target) throws RuntimeFault {
        sessions.copyIn(source, target);
    }

    @Override
    public void copyOut(String source, Path target) throws RuntimeFault {
        sessions.copyOut(source, target);
    }

    @Override
    public void signal(String name) throws RuntimeFault {
        machine.runc().kill(id(), name);
    }

    @Override
    public void await() throws RuntimeFault {
        life.await();
    }

    @Override
    public void stop() throws RuntimeFault {
        life.stop();
    }

    @Override
    public void kill() {
        life.forbidRestarts();
        Container.super.kill();
    }

    @Override
    public void remove() throws RuntimeFault {
        life.remove();
        removed.accept(this);
    }
}
