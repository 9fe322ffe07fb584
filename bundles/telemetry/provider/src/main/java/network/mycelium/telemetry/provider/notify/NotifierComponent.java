package network.mycelium.telemetry.provider.notify;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.mycelium.component.ComponentManager;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.telemetry.channel.AlertChannel;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Runs the [ChannelQueues], with or without a network.
@Component(
        immediate = true,
        service = {Notifier.class, NotifierComponent.class, MetricSource.class, HealthCheck.class})
public final class NotifierComponent implements Notifier, MetricSource, HealthCheck {
    final ChannelQueues dispatcher;
    final StatusProtocol protocol;

    private final ChannelTypes types;
    private final ControlLoop loop = ControlLoop.adaptive("telemetry-notify", Duration.ofSeconds(5), this::pass);
    private final AutoCloseable serving;

    @Activate
    public NotifierComponent(
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference ComponentManager components,
            @Reference Stores stores) {
        types = new ChannelTypes(components);
        dispatcher = new ChannelQueues(types, stores, InstantSource.system(), System::nanoTime, loop::wake);
        protocol = new StatusProtocol(host);
        serving = protocol.serve(dispatcher::statuses, identity);
    }

    private Duration pass() {
        return dispatcher.pass();
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindNetwork(NetworkChannels channels) {
        dispatcher.use(Optional.of(channels));
    }

    void unbindNetwork(NetworkChannels channels) {
        // A replacement is bound before the old service is unbound.
        dispatcher.use(dispatcher.network().filter(current -> current != channels));
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindType(AlertChannel service) {
        types.add(service);
    }

    void unbindType(AlertChannel service) {
        types.remove(service);
    }

    @Activate
    void activate() {
        loop.start();
    }

    @Deactivate
    void deactivate() throws Exception {
        loop.close();
        try (serving) {
            dispatcher.close();
            loop.join(Duration.ofSeconds(5));
        }
    }

    @Override
    public List<ChannelPolicy> channels() {
        return dispatcher.channels();
    }

    @Override
    public CompletableFuture<Void> send(String channel, Notification notification) {
        return dispatcher.send(channel, notification);
    }

    @Override
    public List<Metric> read() {
        return dispatcher.metrics.all.read();
    }

    @Override
    public String name() {
        return "alert-channels";
    }

    @Override
    public Finding look() {
        return ChannelHealth.look(dispatcher, Instant.now());
    }
}
