package network.mycelium.storage.provider.stores;

import java.nio.file.Path;
import java.util.Map;
import network.mycelium.node.Fakes;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.Stores;

/// The stores of one bundle in a folder, as its node has them.
public record TestStores(StoreAdmin admin, Stores stores) implements AutoCloseable {
    public static TestStores in(Path folder, String bundle) {
        Reservation any = Fakes.of(Reservation.class, Map.of("change", a -> null, "close", a -> null));
        Resources endless = Fakes.of(Resources.class, Map.of("reserve", a -> any));
        var registry = new StoreRegistry(folder, () -> endless);
        return new TestStores(registry, new BundleStores(registry, bundle, bundle + " 1.0.0"));
    }

    @Override
    public void close() {
        ((BundleStores) stores).deactivate();
        ((StoreRegistry) admin).deactivate();
    }
}
