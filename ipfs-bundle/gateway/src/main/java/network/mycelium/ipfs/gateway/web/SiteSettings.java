package network.mycelium.ipfs.gateway.web;

import java.util.List;
import java.util.Locale;
import network.mycelium.ipfs.gateway.dns.DnsLink;

/// The host names under which the gateway serves web sites.
///
/// @param domains the subdomain gateways, such as `localhost` for `CID.ipfs.localhost`
/// @param dnslink the domains that a client may have resolved: `example.org`, `*.example.org`, or `*` for all. No other
///     name in a request makes the node query DNS
public record SiteSettings(List<String> domains, List<String> dnslink) {
    /// Only a path gateway, without DNSLink.
    public static final SiteSettings NONE = new SiteSettings(List.of(), List.of());

    public SiteSettings {
        domains = domains.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        dnslink = dnslink.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        for (String domain : domains) {
            if (!DnsLink.isDomain("ipfs." + domain)) {
                throw new IllegalArgumentException(
                        "Invalid gateway domain '%s': expected a name without a port, such as localhost"
                                .formatted(domain));
            }
        }
        for (String pattern : dnslink) {
            if (!pattern.equals("*") && !DnsLink.isDomain(pattern.replaceFirst("^\\*\\.", "any."))) {
                throw new IllegalArgumentException(
                        "Invalid DNSLink domain '%s': expected example.org, *.example.org or *".formatted(pattern));
            }
        }
    }

    boolean resolves(String domain) {
        return DnsLink.isDomain(domain) && (dnslink.contains("*") || lists(domain));
    }

    /// Whether a pattern other than `*` matches the domain.
    boolean lists(String domain) {
        return dnslink.stream()
                .anyMatch(one -> one.startsWith("*.") ? domain.endsWith(one.substring(1)) : domain.equals(one));
    }
}
