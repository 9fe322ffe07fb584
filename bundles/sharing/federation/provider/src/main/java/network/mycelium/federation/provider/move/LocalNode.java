package network.mycelium.federation.provider.move;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.Director;
import network.mycelium.component.state.DrainParticipant;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.command.NodeControl;

/// The node that this component runs on.
///
/// @param director empty until the node has loaded its network
record LocalNode(
        Path home,
        Host host,
        NetworkIdentity identity,
        ComponentManager manager,
        NodeControl control,
        Supplier<Optional<Director>> director,
        Supplier<List<DrainParticipant>> participants)
        implements MovingNode {
    static final String COMPONENT = "federation";
    static final String HOLDER = "move";
    private static final int ATTEMPTS = 10;

    /// How long a node that has just started tries to reach a member before it leaves.
    private static final Duration FAREWELL = Duration.ofSeconds(30);

    private void unload(ComponentStatus component) throws IOException {
        var change = new Change(Change.Kind.UNLOAD, component.name() + "@" + component.version(), HOLDER, true);
        for (int attempt = 1; ; attempt++) {
            try {
                manager.run(manager.plan(change), ComponentManager.Progress.NONE);
                return;
            } catch (ComponentException e) {
                if (e.kind() == ComponentException.Kind.NOT_FOUND) {
                    return;
                }
                if (e.kind() != ComponentException.Kind.STALE || attempt == ATTEMPTS) {
                    throw new IOException(e.getMessage(), e);
                }
            }
        }
    }

    @Override
    public Optional<Instant> maintenance() {
        return director.get().stream()
                .flatMap(there -> there.nodes().stream())
                .filter(report -> report.peer().equals(host.id().toString()))
                .findFirst()
                .flatMap(Director.NodeReport::maintenance);
    }

    @Override
    public void maintain(Optional<Instant> until) throws IOException {
        Optional<Director> there = director.get();
        if (there.isEmpty() && until.isEmpty() && !isMember()) {
            return;
        }
        try {
            there.orElseThrow(() -> new IOException("This node has not loaded its network."))
                    .maintain(until);
        } catch (Director.RefusedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Also before the node has loaded its network.
    boolean isMember() {
        return Files.exists(home.resolve("state/network/genesis"));
    }

    @Override
    public Optional<List<Remaining>> undrained() {
        return director.get().flatMap(Director::undrained).map(directed -> {
            List<Remaining> all = new ArrayList<>(directed);
            participants.get().forEach(one -> all.addAll(one.remaining()));
            return all;
        });
    }

    @Override
    public void leaveFor(String ticket, String name) throws IOException, InterruptedException {
        if (!isMember()) {
            return;
        }
        await(() -> identity.members().size() == 1 || !host.connections().isEmpty());
        try {
            identity.leaveFor(ticket, name);
        } catch (IdentityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + FAREWELL.toNanos();
        while (!condition.getAsBoolean() && System.nanoTime() - end < 0) {
            Thread.sleep(50);
        }
    }

    @Override
    public void unloadOthers() throws IOException {
        for (int round = 2 * manager.components().size(); round >= 0; round--) {
            Optional<ComponentStatus> next = manager.components().stream()
                    .filter(status -> !List.of(COMPONENT, "core").contains(status.name()))
                    .filter(status -> status.neededBy().stream().noneMatch(user -> user.startsWith(COMPONENT)))
                    .min(Comparator.comparingInt(status -> status.neededBy().size()));
            if (next.isEmpty()) {
                return;
            }
            unload(next.get());
        }
        throw new IOException("Components of the former network are loaded again and again.");
    }

    @Override
    public void restart() throws IOException {
        control.restart();
    }
}
