package network.mycelium.federation.provider.content;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.federation.core.Export;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.stream.Bridges;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Serves this network's exported content while the component `ipfs` runs on this node. Thread-safe.
@Component(
        immediate = true,
        service = {ExportedContent.class, HealthCheck.class, MetricSource.class})
public final class ExportedContent implements HealthCheck, MetricSource {
    private record Serving(ContentSharing sharing, BlockServer server, AutoCloseable handler) {}

    private final Bridges bridges;
    private final AutoCloseable listener;
    private final Metrics metrics = new Metrics();
    private volatile Optional<Serving> serving = Optional.empty();

    @Activate
    public ExportedContent(@Reference Bridges bridges) {
        this.bridges = bridges;
        this.listener =
                bridges.listen(() -> serving.ifPresent(now -> now.server().retain(bridges.grants())));
        metrics.gauge("mycelium_federation_exported_cids", "CIDs that this network exports.", this::roots);
        metrics.gauge(
                "mycelium_federation_imported_cids",
                "CIDs that other networks export to this one.",
                () -> count(Grant::importedContent));
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public synchronized void setSharing(ContentSharing sharing) throws Exception {
        stop();
        var server = new BlockServer(sharing);
        serving = Optional.of(new Serving(sharing, server, bridges.handle(Operation.BLOCKS, server)));
    }

    /// In an update, the new service arrives before the old one goes.
    synchronized void unsetSharing(ContentSharing sharing) throws Exception {
        if (serving.filter(now -> now.sharing() == sharing).isPresent()) {
            stop();
        }
    }

    private void stop() throws Exception {
        Optional<Serving> former = serving;
        serving = Optional.empty();
        if (former.isPresent()) {
            try (BlockServer _ = former.get().server()) {
                former.get().handler().close();
            }
        }
    }

    /// Checks exports before they are signed. Without `ipfs` on this node, only the bridges check them.
    ///
    /// @throws IOException if content is unavailable, or must not leave the network
    public void check(List<Export> exports) throws IOException {
        Optional<ContentSharing> sharing = serving.map(Serving::sharing);
        for (Export export : exports) {
            if (export.kind() == Export.Kind.CID && sharing.isPresent()) {
                try (ExportSet blocks = sharing.get().exportSet()) {
                    blocks.add(Cid.parse(export.name()));
                }
            }
        }
    }

    private long roots() {
        return count(Grant::exportedContent);
    }

    private long count(Function<Grant, Collection<Cid>> content) {
        return bridges.grants().stream()
                .flatMap(grant -> content.apply(grant).stream())
                .distinct()
                .count();
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }

    @Override
    public String name() {
        return "exported content";
    }

    @Override
    public Finding look() {
        return new Finding(
                "roots: " + roots(),
                serving.stream()
                        .flatMap(now -> now.server().problems().stream())
                        .map(problem -> new Problem(problem, "pin the content, or remove the export"))
                        .toList());
    }

    @Deactivate
    synchronized void deactivate() throws Exception {
        try (listener) {
            stop();
        }
    }
}
