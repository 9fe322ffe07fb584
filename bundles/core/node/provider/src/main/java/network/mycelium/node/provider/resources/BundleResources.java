package network.mycelium.node.provider.resources;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ServiceScope;

/// What one bundle reserves; released with the service object, which goes with the bundle.
@Component(scope = ServiceScope.BUNDLE)
public final class BundleResources implements Resources, Grants {
    private final String bundle;
    private final Ledger ledger;
    private final Set<Ledger.Entry> own = ConcurrentHashMap.newKeySet();
    /// Guarded by this.
    private boolean released;

    @Activate
    public BundleResources(ComponentContext context, @Reference MachineResources machine) {
        this(context.getUsingBundle().getSymbolicName(), machine.ledger());
    }

    BundleResources(String bundle, Ledger ledger) {
        this.bundle = bundle;
        this.ledger = ledger;
    }

    @Deactivate
    synchronized void deactivate() {
        released = true;
        ledger.releaseAll(own);
    }

    @Override
    public synchronized Reservation reserve(String purpose, Map<Resource, Long> amounts) throws ResourcesException {
        requireActive();
        return own(ledger.reserve(bundle, purpose, amounts));
    }

    @Override
    public synchronized Reservation reserveIn(
            Provided grant, String purpose, Map<Resource, Long> amounts, Runnable onEnd) throws ResourcesException {
        requireActive();
        return own(ledger.reserveIn(grant, bundle, purpose, amounts, onEnd));
    }

    private void requireActive() {
        if (released) {
            throw new IllegalStateException(bundle + " has stopped, so it reserves nothing more.");
        }
    }

    private Reservation own(Ledger.Entry entry) {
        own.add(entry);
        return new OwnReservation(entry);
    }

    private final class OwnReservation implements Reservation {
        /// Guarded by this.
        private Ledger.Entry entry;

        OwnReservation(Ledger.Entry entry) {
            this.entry = entry;
        }

        @Override
        public synchronized List<String> gpus() {
            return entry.gpus();
        }

        @Override
        public synchronized void change(Map<Resource, Long> amounts) throws ResourcesException {
            Ledger.Entry changed = ledger.change(entry, amounts);
            own.remove(entry);
            own.add(changed);
            entry = changed;
        }

        @Override
        public synchronized void grant(String id, String holder) {
            ledger.grant(entry, id, holder);
        }

        @Override
        public synchronized void close() {
            if (own.remove(entry)) {
                ledger.release(entry);
            }
        }
    }

    @Override
    public List<Provided> provided() {
        return ledger.provided();
    }

    @Override
    public Map<Resource, Usage> usage() {
        return ledger.usage();
    }

    @Override
    public List<Reserved> reserved() {
        return ledger.reserved();
    }
}
