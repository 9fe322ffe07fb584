package network.mycelium.containers.provider.compose.translate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.containers.provider.compose.model.PortMapping;
import network.mycelium.containers.provider.compose.model.Project;

/// Translates a service's ports, names and networks.
final class NetworkFields {
    private static final String DEFAULT = "default";

    private NetworkFields() {}

    static void ports(Draft draft) {
        Node ports = draft.service.get("ports");
        if (SchedulingFields.isJob(draft.project, draft.name)) {
            draft.put("ports", List.of(), ports);
            if (!ports.list().isEmpty()) {
                draft.findings.ignore(ports, "a service that runs to completion has no ports");
            }
            return;
        }
        List<Map.Entry<PortMapping, Node>> all = new ArrayList<>();
        for (Node port : ports.list()) {
            var mapping = new PortMapping(
                    port.get("host_ip").text(),
                    port.get("published").text(),
                    Math.clamp(port.get("target").integer(), 0, Integer.MAX_VALUE),
                    port.get("protocol").text().toLowerCase(Locale.ROOT));
            if (!mapping.hasHostPort()) {
                draft.findings.warn(port, "not published: name one port of the host, as in 8080:" + mapping.target());
            }
            all.add(Map.entry(mapping, port));
        }
        for (Node port : draft.service.get("expose").list()) {
            PortMapping.of(port)
                    .forEach(one -> all.add(Map.entry(new PortMapping("", "", one.target(), one.protocol()), port)));
        }
        Set<String> published = all.stream()
                .map(Map.Entry::getKey)
                .filter(PortMapping::hasHostPort)
                .map(NetworkFields::containerPort)
                .collect(Collectors.toSet());
        all.stream()
                .filter(one -> one.getKey().hasHostPort() || !published.contains(containerPort(one.getKey())))
                .forEach(one -> draft.add("ports", one.getKey().fields(), one.getValue()));
    }

    private static String containerPort(PortMapping mapping) {
        return mapping.target() + "/" + mapping.protocol();
    }

    /// Every name by which Docker would resolve it.
    static void names(Draft draft) {
        Node service = draft.service;
        alias(draft, draft.name, service);
        for (String key : List.of("container_name", "hostname")) {
            alias(draft, service.get(key).text(), service.get(key));
        }
        for (Node network : service.get("networks").map().values()) {
            network.get("aliases").list().forEach(alias -> alias(draft, alias.text(), alias));
        }
        for (String other : draft.project.enabled()) {
            for (Node link : draft.project.service(other).get("links").list()) {
                if (link.text().startsWith(draft.name + ":")) {
                    alias(draft, link.text().substring(draft.name.length() + 1), link);
                }
            }
        }
        Node mode = service.get("deploy", "endpoint_mode");
        switch (mode.text()) {
            case "", "vip" -> {}
            case "dnsrr" -> draft.put("headless", true, mode);
            default -> throw mode.fault("expected vip or dnsrr");
        }
    }

    private static void alias(Draft draft, String name, Node source) {
        String alias = name.toLowerCase(Locale.ROOT);
        if (!alias.isEmpty() && !alias.equals(Translator.label(draft.name))) {
            draft.add("aliases", alias, source);
        }
    }

    /// Only services with a network in common may connect. An external network opens the service to all projects.
    static void access(Draft draft) {
        Project project = draft.project;
        Node mode = draft.service.get("network_mode");
        if (!Set.of("", "bridge", DEFAULT).contains(mode.text())) {
            throw mode.fault(
                    "not supported: a service has its own network; publish ports, or use sidecars under x-mycelium");
        }
        Node defined = project.model().get("networks");
        Node joined = draft.service.get("networks");
        boolean isOpen = false;
        for (String network : networks(draft.service)) {
            if (!network.equals(DEFAULT) && !defined.map().containsKey(network)) {
                throw joined.get(network).fault("the top-level key networks does not define " + network);
            }
            ComposeKeys.TOP.check(defined.get(network), "networks.*", draft.findings);
            isOpen |= Translator.isExternal(defined.get(network))
                    || defined.get(network, "name").isSet();
        }
        if (isOpen) {
            draft.findings.warn(joined, "a named or external network lets all projects connect, as NAME.PROJECT");
            return;
        }
        String namespace = Translator.label(project.name());
        List<String> peers = project.services().stream()
                .filter(other -> !Collections.disjoint(networks(draft.service), networks(project.service(other))))
                .map(other -> Translator.label(other) + "." + namespace)
                .sorted()
                .toList();
        if (peers.size() == project.services().size()) {
            draft.put("access.namespaces", List.of(namespace), joined);
        } else {
            draft.put("access.services", peers, joined);
        }
    }

    private static Set<String> networks(Node service) {
        Set<String> named = service.get("networks").map().keySet();
        return named.isEmpty() ? Set.of(DEFAULT) : named;
    }
}
