package network.mycelium.kubernetes.core.schema.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;

/// The rules of Services, Ingresses and NetworkPolicies.
final class NetworkChecks {
    private static final long MAX_AFFINITY_SECONDS = 86_400;

    private NetworkChecks() {}

    static void service(Checked spec) {
        String type = spec.at("type").text();
        Checked address = spec.at("clusterIP");
        if (type.equals("ExternalName")) {
            externalName(spec);
        } else if (address.is("None")) {
            spec.at("clusterIPs").items().stream()
                    .limit(1)
                    .forEach(first -> first.invalidIf(
                            !type.equals("ClusterIP"), "may not be set to 'None' for %s services".formatted(type)));
        } else {
            spec.at("ports").require("");
            spec.at("clusterIPs").items().forEach(one -> Formats.check("ip", one));
        }
        if (spec.at("clusterIPs").isSet()) {
            spec.at("clusterIPs")
                    .invalidIf(
                            !spec.at("clusterIPs").items().getFirst().is(address.value()),
                            "first value must match `clusterIP`");
        }
        ports(spec, type);
        if (!type.equals("LoadBalancer")) {
            spec.present("loadBalancerClass", "allocateLoadBalancerNodePorts")
                    .forEach(field -> field.forbid("may only be used when `type` is 'LoadBalancer'"));
            Checked ranges = spec.at("loadBalancerSourceRanges");
            ranges.forbid("may only be used when `type` is 'LoadBalancer'");
        }
        spec.at("loadBalancerSourceRanges")
                .items()
                .forEach(range -> Formats.check("cidr", range.with(range.text().strip())));
        Checked policy = spec.at("externalTrafficPolicy");
        policy.invalidIf(
                policy.isSet() && !GeneratedFields.isExternal(spec.object()),
                "may only be set for externally-accessible services");
        Checked timeout = spec.at("sessionAffinityConfig", "clientIP", "timeoutSeconds");
        timeout.invalidIf(
                timeout.isSet() && (timeout.number() <= 0 || timeout.number() > MAX_AFFINITY_SECONDS),
                "must be greater than 0 and less than 86400");
    }

    private static void externalName(Checked spec) {
        spec.present("clusterIPs", "ipFamilies", "ipFamilyPolicy")
                .forEach(field -> field.forbid("may not be set for ExternalName services"));
        Checked name = spec.at("externalName");
        name.require("");
        if (name.isSet()) {
            Formats.check("subdomain", name.with(Formats.withoutFinalDot(name.text())));
        }
    }

    private static void ports(Checked spec, String type) {
        List<Checked> ports = spec.at("ports").items();
        Set<String> names = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        Set<String> nodePorts = new HashSet<>();
        for (Checked port : ports) {
            if (ports.size() > 1) {
                port.at("name").require("");
            }
            port.at("name").unique(names);
            port.with(JsonObject.object(
                            "protocol",
                            port.at("protocol").value(),
                            "port",
                            port.at("port").value()))
                    .unique(numbers);
            Checked nodePort = port.at("nodePort");
            nodePort.forbiddenIf(
                    nodePort.isSet() && type.equals("ClusterIP"), "may not be used when `type` is 'ClusterIP'");
            if (nodePort.isSet() && !nodePorts.add(port.at("protocol").text() + nodePort.number())) {
                nodePort.add(field -> FieldError.duplicate(field, nodePort.value()));
            }
        }
    }

    static void ingress(Checked spec) {
        spec.with(null)
                .invalidIf(
                        spec.present("defaultBackend", "rules").isEmpty(),
                        "either `defaultBackend` or `rules` must be specified");
    }

    static void ingressPath(Checked rule) {
        Checked path = rule.at("path").with(rule.at("path").text());
        boolean exactSyntax =
                rule.at("pathType").is("Exact") || rule.at("pathType").is("Prefix");
        path.invalidIf((exactSyntax || !path.is("")) && !path.text().startsWith("/"), "must be an absolute path");
        if (exactSyntax) {
            for (String part : List.of("//", "/./", "/../", "%2f", "%2F")) {
                path.invalidIf(path.text().contains(part), "must not contain '" + part + "'");
            }
            for (String end : List.of("/..", "/.")) {
                path.invalidIf(path.text().endsWith(end), "cannot end with '" + end + "'");
            }
        }
    }

    static void backend(Checked backend) {
        int targets = backend.present("service", "resource").size();
        backend.with("")
                .invalidIf(
                        targets != 1,
                        targets == 0
                                ? "resource or service backend is required"
                                : "cannot set both resource and service backends");
        if (targets == 1 && backend.at("service").isSet()) {
            int ports = backend.at("service", "port").present("name", "number").size();
            backend.with("").invalidIf(ports == 2, "cannot set both port name & port number");
            if (ports == 0) {
                backend.missing("port name or number is required");
            }
        }
    }

    static void policyPort(Checked rule) {
        Checked end = rule.at("endPort");
        if (!end.isSet()) {
            return;
        }
        Checked port = rule.at("port");
        end.invalidIf(!port.isSet(), "may not be specified when `port` is not specified");
        end.invalidIf(port.value() instanceof String, "may not be specified when `port` is non-numeric");
        end.with(port.value()).invalidIf(end.number() < port.number(), "must be greater than or equal to `port`");
    }

    static void peer(Checked peer) {
        if (peer.object().isEmpty()) {
            peer.missing("must specify a peer");
        }
        peer.forbiddenIf(
                peer.at("ipBlock").isSet() && peer.object().size() > 1,
                "may not specify both ipBlock and another peer");
        String network = peer.at("ipBlock", "cidr").text();
        for (Checked except : peer.at("ipBlock", "except").items()) {
            except.invalidIf(
                    Formats.isNetwork(network)
                            && Formats.isNetwork(except.text())
                            && !Formats.isStrictlyInside(except.text(), network),
                    "must be a strict subset of `cidr`");
        }
    }
}
