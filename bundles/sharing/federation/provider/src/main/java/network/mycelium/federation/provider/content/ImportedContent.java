package network.mycelium.federation.provider.content;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.Bridges;
import network.mycelium.ipfs.ContentOrigin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Offers this node's `ipfs` the content that other networks export to this one.
@Component
public final class ImportedContent implements ContentOrigin {
    /// @param root as the agreement spells it
    private record Import(String network, Cid root) {}

    private final Bridges bridges;
    private final AutoCloseable listener;

    /// By hash, because versions 0 and 1 of a CID name the same content.
    private volatile Map<Multihash, List<Import>> imports = Map.of();

    @Activate
    public ImportedContent(@Reference Bridges bridges) {
        this.bridges = bridges;
        this.listener = bridges.listen(this::refresh);
        refresh();
    }

    private synchronized void refresh() {
        Map<Multihash, List<Import>> next = new HashMap<>();
        for (Grant grant : bridges.grants()) {
            for (Cid root : grant.importedContent()) {
                next.computeIfAbsent(root.hash(), hash -> new ArrayList<>()).add(new Import(grant.network(), root));
            }
        }
        imports = next;
    }

    @Override
    public boolean offers(Cid root) {
        return imports.containsKey(root.hash());
    }

    @Override
    public Transfer open(Cid root, Duration timeout) throws IOException {
        IOException failure = new IOException("no network exports " + root);
        for (Import each : imports.getOrDefault(root.hash(), List.of())) {
            try {
                BridgeStream stream = bridges.open(
                        each.network(), Operation.BLOCKS, each.root().bytes());
                stream.timeout(timeout);
                return new BlockTransfer(stream);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    @Deactivate
    void deactivate() throws Exception {
        listener.close();
    }
}
