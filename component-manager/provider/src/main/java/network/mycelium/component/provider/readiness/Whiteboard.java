package network.mycelium.component.provider.readiness;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.ServiceReference;

/// The whiteboards of OSGi Compendium 140 and 151, in their `javax` and `jakarta` versions.
enum Whiteboard {
    SERVLET(
            "servlet",
            "pax-web-whiteboard or felix-http",
            List.of(
                    "org.osgi.service.http.runtime.HttpServiceRuntime",
                    "org.osgi.service.servlet.runtime.HttpServiceRuntime"),
            List.of("javax.servlet", "jakarta.servlet"),
            List.of("osgi.http.whiteboard.servlet.pattern"),
            List.of(
                    "osgi.http.whiteboard.resource.pattern",
                    "osgi.http.whiteboard.filter.pattern",
                    "osgi.http.whiteboard.filter.regex",
                    "osgi.http.whiteboard.filter.servlet",
                    "osgi.http.whiteboard.listener",
                    "osgi.http.whiteboard.context.path")),
    JAX_RS(
            "JAX-RS",
            "aries-jax-rs-whiteboard",
            List.of(
                    "org.osgi.service.jaxrs.runtime.JaxrsServiceRuntime",
                    "org.osgi.service.jakartars.runtime.JakartarsServiceRuntime"),
            List.of("javax.ws.rs", "jakarta.ws.rs"),
            List.of(
                    "osgi.jaxrs.resource",
                    "osgi.jaxrs.application.base",
                    "osgi.jakartars.resource",
                    "osgi.jakartars.application.base"),
            List.of("osgi.jaxrs.extension", "osgi.jakartars.extension"));

    /// What a failure reason means for a service.
    enum Cause {
        /// Another service has its path or name.
        SHADOWED,
        /// It lacks another service.
        WAITS,
        /// Its properties or its class are wrong.
        INVALID,
        /// Its code has failed.
        THREW
    }

    record Reason(Cause cause, String text) {}

    private record Names(List<String> runtimes, List<String> apis, List<String> endpoints, List<String> others) {}

    final String title;
    final String features;

    @SuppressWarnings("ImmutableEnumChecker") // Its lists are unmodifiable.
    private final Names names;

    /// @param endpoints the properties of services that answer requests
    /// @param others the properties of its other services
    Whiteboard(
            String title,
            String features,
            List<String> runtimes,
            List<String> apis,
            List<String> endpoints,
            List<String> others) {
        this.title = title;
        this.features = features;
        this.names = new Names(runtimes, apis, endpoints, others);
    }

    List<String> runtimes() {
        return names.runtimes();
    }

    List<String> apis() {
        return names.apis();
    }

    /// The property by which a service is meant for this whiteboard.
    Optional<String> marker(ServiceReference<?> service) {
        return Stream.concat(names.endpoints().stream(), names.others().stream())
                .filter(key -> service.getProperty(key) != null
                        && !"false".equalsIgnoreCase(String.valueOf(service.getProperty(key))))
                .findFirst();
    }

    boolean isEndpoint(String marker) {
        return names.endpoints().contains(marker);
    }

    /// @param code of the whiteboard's `DTOConstants`
    Reason reason(int code) {
        var unknown = new Reason(Cause.INVALID, "the whiteboard gives the failure reason " + code);
        var shadowed = new Reason(Cause.SHADOWED, "another service has its path or name");
        var invalid = new Reason(Cause.INVALID, "its properties are invalid");
        var notGettable = new Reason(Cause.THREW, "its service object cannot be created; see `node log`");
        if (this == SERVLET) {
            return switch (code) {
                case 1 -> new Reason(Cause.WAITS, "no servlet context matches it");
                case 2 -> new Reason(Cause.WAITS, "its servlet context has failed");
                case 3 -> shadowed;
                case 4 -> new Reason(Cause.THREW, "its init method threw an exception; see `node log`");
                case 5 -> notGettable;
                case 6 -> invalid;
                case 7 -> new Reason(Cause.INVALID, "another context uses it, and it has no prototype scope");
                default -> unknown;
            };
        }
        return switch (code) {
            case 1, 6 -> shadowed;
            case 2 -> notGettable;
            case 3 -> invalid;
            case 4 -> new Reason(Cause.INVALID, "it is not of an extension type");
            case 5 -> new Reason(Cause.WAITS, "an extension that it requires is missing");
            case 7 -> new Reason(Cause.WAITS, "the application that it requires is missing");
            default -> unknown;
        };
    }
}
