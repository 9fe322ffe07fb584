package network.mycelium.http.access;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Keeps pages of other sites from using a browser that can reach this node: a request must name this node by an
/// address or a name that is known to be its own, for only a name can be made to lead elsewhere (DNS rebinding), and
/// must not come from another site's page.
public final class Origins {
    private static final String IPV4 = "[0-9]{1,3}(\\.[0-9]{1,3}){3}";
    private static final String IPV6 = "\\[[0-9a-fA-F:.]+\\]";

    private final Set<String> names;

    /// @param names of this node, besides `localhost` and addresses
    public Origins(List<String> names) {
        this.names = new TreeSet<>(
                names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList());
    }

    /// @param host the header `Host`, or null
    /// @param origin the header `Origin`, or null
    /// @param site the header `Sec-Fetch-Site`, or null
    /// @param scheme of the request
    /// @return why it is refused, for people
    Optional<String> refuse(String host, String origin, String site, String scheme) {
        if (host != null && !isOwn(host)) {
            return Optional.of(
                    "%s is not an allowed host name of this node. Use its address, or add the name to the setting hosts of network.mycelium.http."
                            .formatted(shortened(host)));
        }
        if (origin != null && !origin.equals(scheme + "://" + host)) {
            return Optional.of(
                    "Pages of other sites may not use this node: the origin is %s.".formatted(shortened(origin)));
        }
        if (site != null && !site.equals("same-origin") && !site.equals("none")) {
            return Optional.of(
                    "Pages of other sites may not use this node: Sec-Fetch-Site is %s.".formatted(shortened(site)));
        }
        return Optional.empty();
    }

    private boolean isOwn(String host) {
        int colon = host.lastIndexOf(':');
        boolean port = colon > host.lastIndexOf(']') && colon >= 0;
        String name = (port ? host.substring(0, colon) : host).toLowerCase(Locale.ROOT);
        return name.equals("localhost") || name.matches(IPV4) || name.matches(IPV6) || names.contains(name);
    }

    private static String shortened(String text) {
        return text.length() <= 80 ? text : text.substring(0, 80) + "…";
    }
}
