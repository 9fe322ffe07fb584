package network.mycelium.containers.provider.compose.model;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Rewrites the short forms of one file as long ones, and makes its paths absolute. Files then merge key by key.
///
/// @param directory where relative paths start
/// @param home the caller's, for `~`; null if it is not known
record LongSyntax(Path directory, String home, Consumer<String> warnings) {
    private static final Set<String> PROPAGATIONS =
            Set.of("private", "rprivate", "shared", "rshared", "slave", "rslave");
    private static final Map<String, Object> STARTED = Map.of("condition", "service_started", "required", true);

    Node file(Node root) {
        UnaryOperator<Node> values = all -> all.eachValue(one -> one.update("file", this::absolute));
        return root.update("services", all -> all.eachValue(this::service))
                .update("secrets", values)
                .update("configs", values)
                .update("include", all -> all.eachItem(this::include));
    }

    private Node include(Node include) {
        return named(include, "path")
                .update("path", this::paths)
                .update("env_file", this::paths)
                .update("project_directory", this::absolute);
    }

    private Node service(Node written) {
        Node service = written;
        for (String key : List.of("environment", "labels", "annotations", "sysctls")) {
            service = service.update(key, LongSyntax::pairs);
        }
        for (String key : List.of("dns", "dns_search", "tmpfs")) {
            service = service.update(key, LongSyntax::list);
        }
        return service.update("command", this::words)
                .update("entrypoint", this::words)
                .update("pre_stop", all -> all.eachItem(hook -> hook.update("command", this::words)))
                .update("deploy", deploy -> deploy.update("labels", LongSyntax::pairs))
                .update("healthcheck", check -> check.update("test", LongSyntax::test))
                .update("depends_on", all -> names(all, STARTED))
                .update("networks", all -> names(all, null))
                .update("ulimits", all -> all.eachValue(LongSyntax::ulimit))
                .update("extra_hosts", LongSyntax::hosts)
                .update("ports", LongSyntax::ports)
                .update("volumes", all -> all.eachItem(this::mount))
                .update("devices", all -> all.eachItem(LongSyntax::device))
                .update("secrets", all -> all.eachItem(one -> given(one, "/run/secrets/")))
                .update("configs", all -> all.eachItem(one -> given(one, "/")))
                .update(
                        "env_file",
                        all -> list(all).eachItem(one -> named(one, "path").update("path", this::absolute)))
                .update("label_file", this::paths)
                .update("extends", base -> named(base, "service").update("file", this::absolute));
    }

    /// A scalar stands for a mapping with this one key.
    private static Node named(Node value, String key) {
        return value.isMap() ? value : value.with(Map.of(key, value.text()));
    }

    private static Node list(Node value) {
        return value.isList() ? value : value.with(List.of(value.text()));
    }

    private Node words(Node command) {
        return command.with(command.isList() ? command.list() : ShellWords.split(command, warnings));
    }

    private static Node test(Node test) {
        return test.isList() ? test : test.with(List.of("CMD-SHELL", test.text()));
    }

    private static Node ulimit(Node limit) {
        return limit.isMap() || !limit.isSet()
                ? limit
                : limit.with(Map.of("soft", limit.integer(), "hard", limit.integer()));
    }

    private static Node pairs(Node pairs) {
        if (!pairs.isList()) {
            return pairs.eachValue(value -> value.isSet() ? value.with(value.text()) : value);
        }
        Map<String, Node> all = new LinkedHashMap<>();
        for (Node item : pairs.list()) {
            String[] parts = item.text().split("=", 2);
            all.put(parts[0], item.with(parts.length < 2 ? null : parts[1]));
        }
        return pairs.with(all);
    }

    private static Node names(Node names, Object each) {
        if (!names.isList()) {
            return names;
        }
        Map<String, Node> all = new LinkedHashMap<>();
        names.list().forEach(item -> all.put(item.text(), item.with(each)));
        return names.with(all);
    }

    /// A list of `NAME=ADDRESS`.
    private static Node hosts(Node hosts) {
        List<Node> all = new ArrayList<>();
        if (hosts.isList()) {
            for (Node item : hosts.list()) {
                String[] parts = item.text().split(item.text().contains("=") ? "=" : ":", 2);
                if (parts.length < 2) {
                    throw item.fault("expected NAME=ADDRESS");
                }
                all.add(host(item, parts[0], parts[1]));
            }
        } else {
            hosts.map()
                    .forEach((name, value) -> list(value).list().forEach(one -> all.add(host(one, name, one.text()))));
        }
        return hosts.with(all);
    }

    private static Node host(Node position, String name, String address) {
        return position.with(name + "=" + address.replaceAll("[\\[\\]]", ""));
    }

    private static Node ports(Node ports) {
        List<Node> all = new ArrayList<>();
        for (Node item : ports.list()) {
            if (item.isMap()) {
                all.add(item.withDefault("protocol", "tcp"));
                continue;
            }
            for (PortMapping mapping : PortMapping.of(item)) {
                Node port = item.with(Map.of("target", (long) mapping.target(), "protocol", mapping.protocol()));
                port = mapping.published().isEmpty() ? port : port.with("published", mapping.published());
                all.add(mapping.address().isEmpty() ? port : port.with("host_ip", mapping.address()));
            }
        }
        return ports.with(all);
    }

    private Node mount(Node written) {
        Node mount = (written.isMap() ? written : shortMount(written))
                .update("target", target -> target.with(target.text().replaceAll("(?<=.)/+$", "")));
        Node source = mount.get("source");
        return mount.get("type").text().equals("bind") && !source.text().startsWith("/")
                ? mount.with("source", absolute(source)).with(Project.OF_CALLER, true)
                : mount;
    }

    private static Node shortMount(Node written) {
        List<String> parts = List.of(written.text().split(":", -1));
        if (parts.size() > 3 || parts.contains("")) {
            throw written.fault("expected SOURCE:TARGET[:ro]");
        }
        if (parts.size() == 1) {
            return written.with(Map.of("type", "volume", "target", parts.getFirst()));
        }
        String type = parts.getFirst().matches("(?s)[./~].*") ? "bind" : "volume";
        Node mount = written.with(Map.of("type", type, "source", parts.getFirst(), "target", parts.get(1)));
        for (String option : parts.size() == 3 ? List.of(parts.getLast().split(",", -1)) : List.<String>of()) {
            mount = switch (option) {
                case "ro" -> mount.with("read_only", true);
                case "nocopy" -> mount.with("volume", Map.of("nocopy", true));
                case "z", "Z" -> mount.with("bind", mount.get("bind").with("selinux", option));
                case "rw", "cached", "delegated", "consistent" -> mount;
                default -> {
                    if (!PROPAGATIONS.contains(option)) {
                        throw written.fault("unknown option \"%s\": expected ro or rw".formatted(option));
                    }
                    yield mount.with("bind", mount.get("bind").with("propagation", option));
                }
            };
        }
        return mount;
    }

    private static Node device(Node written) {
        if (written.isMap()) {
            return written.withDefault("target", written.get("source"));
        }
        String[] parts = written.text().split(":", 3);
        Node device = written.with(Map.of("source", parts[0], "target", parts[Math.min(1, parts.length - 1)]));
        return device.with("permissions", parts.length < 3 ? "rwm" : parts[2]);
    }

    private static Node given(Node written, String directory) {
        Node given = named(written, "source");
        String target = given.get("target").or(given.get("source")).text();
        return given.with("target", target.startsWith("/") ? target : directory + target);
    }

    private Node paths(Node paths) {
        return list(paths).eachItem(this::absolute);
    }

    private Node absolute(Node path) {
        String text = path.text();
        boolean inHome = text.equals("~") || text.startsWith("~/");
        if (inHome && home == null) {
            throw path.fault("HOME is not set; write the path without ~");
        }
        try {
            return path.with(directory
                    .resolve(inHome ? home + text.substring(1) : text)
                    .normalize()
                    .toString());
        } catch (InvalidPathException e) {
            throw path.fault("invalid path: " + e.getReason());
        }
    }
}
