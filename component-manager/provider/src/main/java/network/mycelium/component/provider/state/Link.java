package network.mycelium.component.provider.state;

/// A wire as the journal stores it. Wires to the core are not stored, because the core is updated on its own.
///
/// @param capability `NAMESPACE=NAME`, or [#SERVICE]
/// @param provider digest of the bundle that declares the capability
public record Link(String capability, String provider) {
    /// Stands for all requirements that the framework does not wire, such as those on services.
    public static final String SERVICE = "service";

    /// In place of a provider: the core, the bundle itself, or nobody.
    public static final String NONE = "";

    public boolean isService() {
        return capability.equals(SERVICE);
    }
}
