package network.mycelium.component.director.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.Ordinals;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Provides [InstanceStates] from this node's ledger.
@Component
public final class NetworkStates implements InstanceStates {
    private final NodeLedger ledger;
    private final Director director;

    @Activate
    public NetworkStates(@Reference NodeLedger ledger, @Reference Director director) {
        this.ledger = ledger;
        this.director = director;
    }

    @Override
    public List<Located> copies() {
        StateView view = ledger.view();
        Map<String, Directive> directives = director.directives().stream()
                .flatMap(one -> Ordinals.expand(one).stream())
                .collect(Collectors.toMap(Directive::key, Function.identity(), (first, _) -> first));
        Map<String, NodeReport> nodes =
                director.nodes().stream().collect(Collectors.toMap(NodeReport::peer, Function.identity()));
        List<Located> all = new ArrayList<>();
        view.inventories().forEach((peer, inventory) -> {
            NodeReport node = nodes.get(peer);
            inventory
                    .allCopies()
                    .forEach(copy -> all.add(new Located(
                            peer,
                            node == null ? view.name(peer) : node.name(),
                            node != null && node.alive(),
                            copy,
                            view.role(peer, copy, Optional.ofNullable(directives.get(copy.key()))))));
        });
        all.sort(Comparator.<Located, String>comparing(one -> one.copy().key())
                .thenComparing(one -> one.copy().name())
                .thenComparing(Located::node));
        return all;
    }

    @Override
    public List<StateBinding> bindings(String key) {
        return ledger.ownership().bindings(key).stream().map(Binding::exported).toList();
    }

    @Override
    public StateBinding acquire(String key) throws IOException {
        return ledger.ownership().acquire(key);
    }

    @Override
    public void commit(String key) throws IOException {
        change(() -> ledger.ownership().commit(key));
    }

    @Override
    public void standbys(String key, List<String> peers) throws IOException {
        change(() -> ledger.ownership().standbys(key, peers));
    }

    @Override
    public void takeOver(String key, long token) throws IOException {
        change(() -> ledger.ownership().takeOver(key, token));
    }

    @Override
    public void move(String key, String target) throws IOException {
        change(() -> ledger.ownership().move(key, target));
    }

    @Override
    public void handOver(String key) throws IOException {
        change(() -> ledger.ownership().handOver(key));
    }

    @Override
    public void discard(String key) throws IOException {
        change(() -> ledger.ownership().discard(key));
    }

    private void change(NodeLedger.Change change) throws IOException {
        long before = ledger.digest();
        change.run();
        if (ledger.digest() != before) {
            ledger.changed();
        }
    }

    @Override
    public void choose(String key, int replica, String peer, boolean empty) throws RefusedException {
        if (director.nodes().stream().noneMatch(node -> node.peer().equals(peer))) {
            throw new RefusedException(ledger.view().name(peer) + " is not a member of the network.", null);
        }
        try {
            director.change(
                    key,
                    now -> Homes.choose(
                            now.orElseThrow(() -> new IllegalArgumentException(key + " is not deployed.")),
                            ledger.view(),
                            replica,
                            peer,
                            empty),
                    true);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(e.getMessage(), e);
        }
    }

    @Override
    public void assign(String key, int replica, String peer, boolean empty) throws IOException {
        change(() -> ledger.ownership().assign(key, replica, peer, empty));
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        return ledger.listen(listener);
    }
}
