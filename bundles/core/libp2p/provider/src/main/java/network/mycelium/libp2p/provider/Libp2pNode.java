package network.mycelium.libp2p.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Admission;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.NodeKeys;
import network.mycelium.libp2p.PeerDiscovery;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.PeerRouting;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.Sealing;
import network.mycelium.libp2p.Transport;
import network.mycelium.libp2p.core.gossip.GossipConfig;
import network.mycelium.libp2p.core.gossip.ScoreConfig;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.seal.NodeSealing;
import network.mycelium.libp2p.provider.channel.NamelessCertificates;
import network.mycelium.libp2p.provider.command.NetworkAccess;
import network.mycelium.libp2p.provider.gossip.GossipService;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.protocols.Perf;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.libp2p.provider.yamux.Uplink;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Puts this node on the network, by its settings, and keeps the whiteboard: handlers, gates and listeners that are
/// registered as services. [Host] is registered when the node listens; boot does not wait for that.
@Component(service = Libp2pNode.class, immediate = true, configurationPid = Libp2pNode.PID)
@Designate(ocd = Libp2pConfig.class)
public final class Libp2pNode {
    static final String PID = "network.mycelium.libp2p";
    /// Where the node keeps which network it belongs to: once it does, nothing is open to strangers.
    private static final String MEMBERSHIP = "network/genesis";
    /// When the key is proved if nothing was signed before: the node has better things to do while it boots.
    private static final Duration PROOF = Duration.ofSeconds(1);
    /// What a node that stops waits for open streams, in all. It takes its protocols back one after the other, and its
    /// launcher ends it after 15 seconds, with whatever is not closed by then.
    private static final Duration LAST_DRAIN = Duration.ofSeconds(5);

    private static final Logger LOG = System.getLogger(Libp2pNode.class.getName());

    private final BundleContext context;
    private final Path state;
    private final PeerBook book = new PeerBook();
    private final Uplink uplink = new Uplink();
    private final PeerFile peers;
    private final Offers offers = new Offers();
    private final SynchronousBundleListener stopListener = this::bundleChanged;
    private volatile Libp2pConfig config;
    // Both are made by the starter, for making and reading keys takes time that boot should not wait for.
    private volatile Swarm swarm;
    private volatile GossipService gossip;
    private volatile Listening listening;
    private volatile SeparateHosts separateHosts;
    private Thread starter;
    private Thread prover;
    private final List<ServiceRegistration<?>> registrations = new ArrayList<>();
    private boolean stopped;

    @Activate
    public Libp2pNode(BundleContext context, Libp2pConfig config) {
        this.context = context;
        this.config = config;
        this.state = Path.of(context.getProperty("mycelium.home"), "state");
        this.peers = new PeerFile(state.resolve("peers"), book);
        uplink.limit(NodeSettings.uploadLimit(config));
    }

    @Activate
    synchronized void activate() {
        context.addBundleListener(stopListener);
        starter = Thread.ofVirtual().name("libp2p-start").start(this::start);
    }

    private void bundleChanged(BundleEvent event) {
        boolean nodeStops = event.getType() == BundleEvent.STOPPING
                && event.getBundle().getBundleId() == Constants.SYSTEM_BUNDLE_ID;
        if (nodeStops && swarm != null) {
            swarm.limitDrains(LAST_DRAIN);
        }
    }

    private void start() {
        Path keyFile = state.resolve("node.key");
        Optional<Passphrase> passphrase;
        NodeKey key;
        try {
            Files.createDirectories(state);
            passphrase = Passphrase.read(System.getenv(Passphrase.VARIABLE));
            key = KeyFile.readOrMake(keyFile, passphrase);
            separateHosts = new SeparateHosts(passphrase, uplink);
            swarm = new Swarm(key, NodeSettings.of(config), book, uplink);
            gossip = new GossipService(swarm, swarm.book(), key, GossipConfig.DEFAULT, ScoreConfig.DEFAULT);
        } catch (IOException e) {
            LOG.log(Level.ERROR, "this node is not on the network: " + e.getMessage(), e);
            return;
        }
        try {
            peers.read();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the known peers cannot be read: " + e.getMessage(), e);
        }
        swarm.admissions().expect(Files.exists(state.resolve(MEMBERSHIP)));
        swarm.start();
        gossip.start();
        if (config.perf()) {
            swarm.handle(Perf.PROTOCOL, Perf::answer);
        }
        swarm.listen(new ConnectionListener() {
            @Override
            public void identified(PeerInfo peer) {
                peers.writeSoon();
            }
        });
        // Gates and admissions that are there count from the first connection on.
        offers.begin();
        listening = new Listening(swarm, state.resolve("ports"));
        offers.later(() -> listening.apply(config));
        synchronized (this) {
            if (stopped) {
                return;
            }
            prover = Thread.ofVirtual().name("libp2p-key").start(() -> prove(key, keyFile));
            register(NodeKeys.class, new FileNodeKeys(keyFile, passphrase));
            register(Envelopes.class, new NodeEnvelopes(key));
            register(Sealing.class, new NodeSealing(key, new SecureRandom()));
            register(UnusableSettings.class, listening);
            register(Host.class, swarm);
            register(HostFactory.class, separateHosts);
            register(MetricSource.class, swarm::protocolMetrics);
            register(AddressManager.class, swarm.addressManager());
            register(PeerDiscovery.class, swarm.discovery());
            registrations.add(context.registerService(
                    ContentRouting.class,
                    swarm.routers(),
                    FrameworkUtil.asDictionary(Map.of("libp2p.routing", "all"))));
            register(PubSub.class, gossip);
            register(NetworkAccess.Complete.class, new NetworkAccess.Complete());
        }
        for (String address : NodeSettings.values(config.connect())) {
            Thread.startVirtualThread(() -> connect(address));
        }
    }

    private <T> void register(Class<T> type, T service) {
        registrations.add(context.registerService(type, service, null));
    }

    private void prove(NodeKey key, Path file) {
        try {
            Thread.sleep(PROOF);
            key.prove();
        } catch (InterruptedException e) {
            // The node stops.
        } catch (IllegalStateException e) {
            LOG.log(
                    Level.ERROR,
                    ("this node leaves the network, because %s cannot be used: %s. Restore the file; without it"
                                    + " this node has a different identity.")
                            .formatted(file, e.getMessage()));
            leave();
        }
    }

    private void leave() {
        synchronized (this) {
            registrations.forEach(ServiceRegistration::unregister);
            registrations.clear();
        }
        if (listening != null) {
            listening.close();
        }
        separateHosts.close();
        gossip.close();
        swarm.close();
    }

    private void connect(String address) {
        try {
            swarm.connect(Multiaddr.parse(address));
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "{0}: connect: {1}", PID, e.getMessage());
        }
    }

    /// Addresses and the upload limit change at once, while connections stay; the others from the next start on.
    @Modified
    void modified(Libp2pConfig changed) {
        boolean same = NodeSettings.of(changed).equals(NodeSettings.of(config)) && changed.perf() == config.perf();
        boolean elsewhere = !Arrays.equals(changed.listen(), config.listen())
                || !Arrays.equals(changed.announce(), config.announce());
        config = changed;
        uplink.limit(NodeSettings.uploadLimit(changed));
        if (elsewhere) {
            offers.later(() -> listening.apply(config));
        }
        if (!same) {
            LOG.log(Level.WARNING, "the limits of {0} take effect when the node restarts", PID);
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addHandler(ProtocolHandler handler, Map<String, Object> properties) {
        offers.take(ProtocolHandler.class, handler, () -> OfferedProtocols.take(swarm, handler, properties));
    }

    void removeHandler(ProtocolHandler handler) {
        offers.giveBack(ProtocolHandler.class, handler);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addTransport(Transport transport) {
        offers.take(Transport.class, transport, () -> swarm.addTransport(transport));
    }

    void removeTransport(Transport transport) {
        offers.giveBack(Transport.class, transport);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addGate(ConnectionGate gate) {
        offers.take(ConnectionGate.class, gate, () -> {
            swarm.gates().add(gate);
            return () -> swarm.gates().remove(gate);
        });
    }

    void removeGate(ConnectionGate gate) {
        offers.giveBack(ConnectionGate.class, gate);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addAdmission(Admission admission) {
        offers.take(Admission.class, admission, () -> {
            swarm.admissions().add(admission);
            return () -> {
                swarm.admissions().expect(Files.exists(state.resolve(MEMBERSHIP)));
                swarm.admissions().remove(admission);
            };
        });
    }

    void removeAdmission(Admission admission) {
        offers.giveBack(Admission.class, admission);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addListener(ConnectionListener listener) {
        offers.take(ConnectionListener.class, listener, () -> swarm.listen(listener));
    }

    void removeListener(ConnectionListener listener) {
        offers.giveBack(ConnectionListener.class, listener);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addPeerRouting(PeerRouting router) {
        offers.take(PeerRouting.class, router, () -> {
            swarm.routers().add(router);
            return () -> swarm.routers().remove(router);
        });
    }

    void removePeerRouting(PeerRouting router) {
        offers.giveBack(PeerRouting.class, router);
    }

    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            target = "(!" + ContentRouting.ALL + ")")
    void addContentRouting(ContentRouting router) {
        offers.take(ContentRouting.class, router, () -> {
            swarm.routers().add(router);
            return () -> swarm.routers().remove(router);
        });
    }

    void removeContentRouting(ContentRouting router) {
        offers.giveBack(ContentRouting.class, router);
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        context.removeBundleListener(stopListener);
        synchronized (this) {
            stopped = true;
            if (prover != null) {
                prover.interrupt();
            }
        }
        starter.join();
        if (swarm == null) {
            return;
        }
        leave();
        NamelessCertificates.uninstall();
        peers.close();
    }
}
