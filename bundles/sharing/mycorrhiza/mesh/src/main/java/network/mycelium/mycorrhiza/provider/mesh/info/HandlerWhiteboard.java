package network.mycelium.mycorrhiza.provider.mesh.info;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.mycorrhiza.mesh.InformationHandler;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Subscribes the [InformationHandler] services. It is a component of its own, so a handler may refer to
/// [network.mycelium.mycorrhiza.mesh.Propagation] without a cycle.
@Component(
        immediate = true,
        service = {})
public final class HandlerWhiteboard {
    private final Inbox inbox;
    private final Map<Object, Runnable> subscriptions = new ConcurrentHashMap<>();

    @Activate
    public HandlerWhiteboard(@Reference PacketComponent packets) {
        inbox = packets.service.inbox;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addHandler(InformationHandler handler, Map<String, Object> properties) {
        Set<String> types = switch (properties.get(InformationHandler.TYPE)) {
            case null -> Set.of();
            case String[] several -> Set.copyOf(Arrays.asList(several));
            case Collection<?> several -> several.stream().map(String::valueOf).collect(Collectors.toSet());
            case Object one -> Set.of(one.toString());
        };
        subscriptions.put(
                properties.get(Constants.SERVICE_ID),
                inbox.subscribe(
                        handler.getClass().getName(),
                        types,
                        Inbox.HANDLER_TIMEOUT,
                        (packet, path) -> handler.handle(packet.toPacket(path))));
    }

    void updatedHandler(InformationHandler handler, Map<String, Object> properties) {
        removeHandler(properties);
        addHandler(handler, properties);
    }

    void removeHandler(Map<String, Object> properties) {
        Runnable unsubscribe = subscriptions.remove(properties.get(Constants.SERVICE_ID));
        if (unsubscribe != null) {
            unsubscribe.run();
        }
    }
}
