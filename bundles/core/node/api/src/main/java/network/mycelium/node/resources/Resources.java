package network.mycelium.node.resources;

import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/// Reservations of what the machine has. It keeps the books, so that no two bundles count on the same memory; who
/// reserved something keeps to it by its own means (the size of a virtual machine, a quota). Each bundle has a service
/// object of its own, and what it reserved is released when the bundle stops. Thread-safe.
@ProviderType
public interface Resources {
    /// Reserves all of it, or nothing.
    ///
    /// @param purpose for people: `virtual machine web-1`
    /// @param amounts each more than zero; what is not named is not reserved
    /// @return closing it releases it
    /// @throws ResourcesException if there is less, with what was wanted and what is free
    Reservation reserve(String purpose, Map<Resource, Long> amounts) throws ResourcesException;

    /// How it stands with each resource.
    Map<Resource, Usage> usage();

    /// What all bundles have reserved, the oldest first. A grant is listed with the amounts that its parts leave.
    List<Reserved> reserved();

    /// @param total what may be reserved, as the settings say or was found out
    /// @param reserved may be more than the total, where a setting was lowered
    record Usage(long total, long reserved) {
        public long free() {
            return Math.max(0, total - reserved);
        }
    }

    /// @param bundle symbolic name of who reserved it
    record Reserved(String bundle, String purpose, Map<Resource, Long> amounts) {}
}
