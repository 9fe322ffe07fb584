package network.mycelium.containers.core.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.containers.core.Discovery;
import network.mycelium.containers.core.Discovery.Backends;
import network.mycelium.containers.core.Port;
import network.mycelium.support.json.FieldException;
import network.mycelium.support.json.Fields;

/// Reads the DNS names of a deployment, and the fields of a service document.
final class DiscoveryReader {
    private static final Pattern HOST = Pattern.compile("(?=.{1,160}$)[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63})*");
    private static final Pattern EXTERNAL = Pattern.compile("(?=.{1,253}$)[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63})*");
    private static final Set<String> SERVICE = Set.of(
            "kind",
            "name",
            "namespace",
            "uid",
            "revision",
            "address",
            "ports",
            "targets",
            "selector",
            "externalName",
            "aliases",
            "headless",
            "access",
            "endpoint",
            "placement",
            "labels");

    private enum Kind {
        DEPLOYMENT,
        SERVICE
    }

    private DiscoveryReader() {}

    /// Adds [Discovery#SERVICE_FIELDS] to a service document.
    ///
    /// @throws FieldException if a service document has a field of containers
    static Map<String, Object> completed(Map<String, Object> fields) {
        Map<String, Object> all = new LinkedHashMap<>(fields);
        if ("service".equals(fields.get("kind"))) {
            fields.forEach((name, value) -> {
                if (!SERVICE.contains(name)
                        && !name.startsWith("x-")
                        && value != null
                        && !value.equals(Discovery.SERVICE_FIELDS.get(name))) {
                    throw new FieldException(Fields.shown(name), "a service document does not have this field");
                }
            });
            all.putAll(new TreeMap<>(Discovery.SERVICE_FIELDS));
        }
        return all;
    }

    static Discovery read(Fields fields, List<Port> ports) {
        List<String> aliases = fields.texts("aliases", DeploymentReader.MOST_ITEMS).stream()
                .map(alias -> alias.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        check(fields, "aliases", aliases, HOST, "a host name of letters, digits, hyphens, underscores and dots");
        List<String> blocks = fields.texts(Discovery.ADDRESS_BLOCKS, DeploymentReader.MOST_ITEMS);
        check(fields, Discovery.ADDRESS_BLOCKS, blocks, DeploymentReader.ADDRESS, "an IPv4 address");
        boolean headless = fields.truth("headless", false);
        boolean publishes = ports.stream().anyMatch(Port::isPublished);
        if (fields.has("machine") && (headless || publishes)) {
            throw fields.fault(headless ? "headless" : "ports", "a VM can be neither headless nor published");
        }
        for (String rule : List.of("namespaces", "networks")) {
            if (fields.has("machine") && fields.object("access").has(rule)) {
                throw fields.fault("access." + rule, "access rules do not apply to a VM; use its own firewall");
            }
        }
        Optional<Backends> backends = fields.choice("kind", Kind.DEPLOYMENT) == Kind.SERVICE
                ? Optional.of(backends(fields, ports, headless))
                : Optional.empty();
        return new Discovery(aliases, headless, blocks, backends);
    }

    private static Backends backends(Fields fields, List<Port> ports, boolean headless) {
        List<String> targets = fields.texts("targets", DeploymentReader.MOST_ITEMS);
        check(fields, "targets", targets, DeploymentReader.LABEL, "the name of a deployment in the same namespace");
        Map<String, String> selector = fields.pairs("selector", DeploymentReader.MOST_ITEMS);
        String external =
                fields.text("externalName", "").toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if ((targets.isEmpty() ? 0 : 1) + (selector.isEmpty() ? 0 : 1) + (external.isEmpty() ? 0 : 1) != 1) {
            throw fields.fault("kind", "a service needs exactly one of targets, selector and externalName");
        }
        if (!external.isEmpty()) {
            check(fields, "externalName", List.of(external), EXTERNAL, "a DNS name");
            if (headless || fields.has("access") || ports.stream().anyMatch(Port::isPublished)) {
                throw fields.fault("externalName", "this is only a DNS name: remove headless, access and published");
            }
        } else if (ports.isEmpty() && !headless) {
            throw fields.fault("ports", "a service needs a port, unless it is headless");
        }
        if (fields.object("endpoint").has("replicas")) {
            throw fields.fault("endpoint.replicas", "a service has no replicas of its own; set this on its targets");
        }
        return new Backends(targets, selector, external);
    }

    static void check(Fields fields, String field, List<String> values, Pattern form, String meaning) {
        for (String value : values) {
            if (!form.matcher(value).matches()) {
                throw fields.fault(field, "\"%s\" is not %s".formatted(Fields.shown(value), meaning));
            }
        }
    }
}
