package network.mycelium.containers.provider.image;

import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.containers.provider.directive.Directed;

/// Keeps this component loaded after an image was imported or pushed. The node may have the only copy, and it serves
/// images only while the component runs.
public final class ImportHold {
    /// The holder of `component load`, so that `component unload` releases it.
    private static final String HOLDER = "operator";

    private ImportHold() {}

    public static void take(ComponentManager manager) throws ComponentException {
        for (ComponentStatus loaded : manager.components()) {
            if (loaded.name().equals(Directed.COMPONENT) && !loaded.holders().contains(HOLDER)) {
                var load = new Change(Change.Kind.LOAD, loaded.name() + "@" + loaded.version(), HOLDER, false);
                manager.run(manager.plan(load), ComponentManager.Progress.NONE);
            }
        }
    }
}
