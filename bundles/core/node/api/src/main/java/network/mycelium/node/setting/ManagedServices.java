package network.mycelium.node.setting;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/// Services that take settings from Configuration Admin directly (OSGi Compendium 104.5, 104.6).
public final class ManagedServices {
    private ManagedServices() {}

    /// The PIDs of a `ManagedService` or `ManagedServiceFactory`; none for any other service.
    ///
    /// @param property gives a property of the service, or null
    public static List<String> pids(Function<String, Object> property) {
        boolean managed = texts(property.apply("objectClass")).stream()
                .anyMatch(name -> name.startsWith("org.osgi.service.cm.ManagedService"));
        return managed ? texts(property.apply("service.pid")) : List.of();
    }

    private static List<String> texts(Object value) {
        return switch (value) {
            case String text -> List.of(text);
            case String[] several -> List.of(several);
            case Collection<?> several -> several.stream().map(String::valueOf).toList();
            case null, default -> List.of();
        };
    }
}
