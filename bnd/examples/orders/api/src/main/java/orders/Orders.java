package orders;

import org.osgi.annotation.versioning.ProviderType;

/// Takes orders. Thread-safe.
@ProviderType
public interface Orders {
    /// Stores an order.
    ///
    /// @return the receipt, as JSON
    String place(String item);
}
