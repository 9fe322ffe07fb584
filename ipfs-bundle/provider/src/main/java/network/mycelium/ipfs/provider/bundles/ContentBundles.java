package network.mycelium.ipfs.provider.bundles;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleSource;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// Fetches bundles from peers as IPFS files: see [BundleDag]. The caller verifies the digest.
@Component(
        service = {},
        immediate = true,
        configurationPid = BundlesConfig.PID)
@Designate(ocd = BundlesConfig.class)
public final class ContentBundles implements BundleSource {
    /// The network's members have 0.
    private static final int BEFORE_MEMBERS = 10;

    private static final int AFTER_MEMBERS = -10;

    private final IpfsNode node;
    private Optional<ServiceRegistration<BundleSource>> offer = Optional.empty();

    @Activate
    public ContentBundles(BundleContext context, BundlesConfig config, @Reference IpfsNode node) {
        this(node);
        int rank = config.first() ? BEFORE_MEMBERS : AFTER_MEMBERS;
        offer = Optional.of(context.registerService(
                BundleSource.class, this, FrameworkUtil.asDictionary(Map.of(Constants.SERVICE_RANKING, rank))));
    }

    ContentBundles(IpfsNode node) {
        this.node = node;
    }

    @Deactivate
    void deactivate() {
        offer.ifPresent(ServiceRegistration::unregister);
    }

    @Override
    public String name() {
        return "ipfs";
    }

    @Override
    public boolean mayHave(BundleRef bundle) {
        return BundleDag.of(bundle).isPresent();
    }

    @Override
    public InputStream open(BundleRef bundle) throws IOException {
        Optional<BundleDag> dag = BundleDag.of(bundle);
        if (dag.isEmpty()) {
            throw new IOException("the index does not list the chunks of %s".formatted(bundle.id()));
        }
        return node.content().open(new ContentPath(dag.get().root(), List.of()), node.patience());
    }
}
