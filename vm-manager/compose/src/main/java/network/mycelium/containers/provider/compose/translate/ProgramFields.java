package network.mycelium.containers.provider.compose.translate;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.node.command.Secrets;

/// Translates what runs in a service's container, and its sandbox.
final class ProgramFields {
    private static final long MIB = 1 << 20;
    private static final Pattern SECURITY_OPTION = Pattern.compile("([^:=]+)(?:[:=](.*))?");

    private ProgramFields() {}

    static void program(Draft draft) {
        Node service = draft.service;
        if (service.get("image").text().isEmpty()) {
            throw service.get("build")
                    .or(service)
                    .fault(
                            service.get("build").isSet()
                                    ? "images are not built: push or import one, and name it in image"
                                    : "a service requires an image");
        }
        draft.copy("image", service.get("image"), Node::text);
        command(draft, service.get("entrypoint"), service.get("command"));
        service.get("environment")
                .map()
                .forEach((name, value) -> draft.putEntry("environment", name, value.text(), value));
        draft.copy("directory", service.get("working_dir"), Node::text);
        draft.copy("user", service.get("user"), Node::text);
        draft.copy("input", service.get("stdin_open"), Node::isTrue);
        draft.copy(
                "stopSignal",
                service.get("stop_signal"),
                signal -> signal.text().toUpperCase(Locale.ROOT));
        draft.copy("stopSeconds", service.get("stop_grace_period"), ProgramFields::seconds);
        draft.copy("preStop", service.get("pre_stop"), hooks -> {
            if (hooks.list().size() > 1) {
                throw hooks.fault("only one hook is supported; join the commands with sh -c");
            }
            return hooks.list().isEmpty()
                    ? List.of()
                    : hooks.list().getFirst().get("command").texts();
        });
    }

    private static void command(Draft draft, Node entrypoint, Node command) {
        if (entrypoint.isSet() && String.join("", entrypoint.texts()).isEmpty()) {
            if (command.list().isEmpty()) {
                throw entrypoint.fault("an empty entrypoint requires a command");
            }
            draft.copy("command", command, Node::texts);
        } else {
            draft.copy("command", entrypoint, Node::texts);
            draft.copy("arguments", command, Node::texts);
        }
        for (Node words : List.of(entrypoint, command)) {
            String line = String.join(" ", words.texts());
            if (!Secrets.hide(line).equals(line)) {
                draft.findings.warn(
                        words, "this seems to contain a secret, which every member can read; use a variable");
            }
        }
    }

    static void sandbox(Draft draft) {
        Node service = draft.service;
        draft.copy("init", service.get("init"), Node::isTrue);
        draft.copy("hostname", service.get("hostname"), Node::text);
        Node shm = service.get("shm_size");
        if (shm.isSet() && shm.bytes() != 0) {
            draft.put("shmMiB", mebibytes(shm), shm);
        }
        draft.copy("security.readOnly", service.get("read_only"), Node::isTrue);
        draft.copy(
                "security.dropCapabilities", service.get("cap_drop"), names -> Translator.capabilities(names.texts()));
        draft.copy("security.capabilities", service.get("cap_add"), names -> Translator.capabilities(names.texts()));
        service.get("security_opt").list().forEach(option -> securityOption(draft, option));
        service.get("sysctls").map().forEach((name, value) -> draft.putEntry("sysctls", name, value.text(), value));
        service.get("ulimits")
                .map()
                .forEach((name, limit) -> draft.putEntry(
                        "ulimits",
                        name,
                        new TreeMap<>(Map.of(
                                "soft",
                                limit.get("soft").integer(),
                                "hard",
                                limit.get("hard").integer())),
                        limit));
        Set<String> hosts = new HashSet<>();
        for (Node host : service.get("extra_hosts").list()) {
            String[] parts = host.text().split("=", 2);
            if (hosts.add(parts[0])) {
                draft.putEntry("extraHosts", parts[0], parts[1], host);
            } else {
                draft.findings.ignore(host, "a name has only its first address");
            }
        }
    }

    private static void securityOption(Draft draft, Node option) {
        Matcher parts = SECURITY_OPTION.matcher(option.text());
        switch (parts.matches() ? parts.group(1) + "=" + Objects.toString(parts.group(2), "true") : "") {
            case "no-new-privileges=true" -> draft.put("security.noNewPrivileges", true, option);
            case "seccomp=unconfined" -> draft.put("security.seccomp", false, option);
            case "apparmor=unconfined" -> draft.put("security.appArmor", false, option);
            // The node's own profile has the effect of Docker's.
            case "no-new-privileges=false", "apparmor=docker-default" -> {}
            case "label=disable" ->
                draft.findings.ignore(option, "on a host with SELinux, apparmor=unconfined lifts the label");
            default ->
                draft.findings.refuse(
                        option, "not supported: expected no-new-privileges, seccomp=unconfined or apparmor=unconfined");
        }
    }

    /// As in Docker, a failed check restarts nothing, and a port is not checked.
    ///
    /// @return the fields that override those of the image's check, if that one applies
    static Optional<Map<String, Object>> health(Draft draft) {
        Node check = draft.service.get("healthcheck");
        List<String> test = check.get("test").texts();
        draft.put("probes", new LinkedHashMap<>(), check);
        if (check.get("disable").isTrue() || test.equals(List.of("NONE"))) {
            return Optional.empty();
        }
        Map<String, Object> probe = new LinkedHashMap<>();
        if (!test.isEmpty()) {
            probe.put("command", testCommand(check.get("test")));
            probe.putAll(new TreeMap<>(Map.of("intervalSeconds", 30.0, "timeoutSeconds", 30.0)));
        }
        for (String key : List.of("interval", "timeout")) {
            if (check.get(key).isSet() && !check.get(key).duration().isZero()) {
                probe.put(
                        key + "Seconds", Math.max(0.1, check.get(key).duration().toMillis() / 1000.0));
            }
        }
        if (check.get("start_period").isSet()) {
            probe.put("startSeconds", seconds(check.get("start_period")));
        }
        if (check.get("retries").isSet() && check.get("retries").integer() != 0) {
            probe.put("failures", check.get("retries").integer());
        }
        if (test.isEmpty()) {
            return Optional.of(probe);
        }
        draft.put("probes.readiness", probe, check);
        return Optional.empty();
    }

    private static List<String> testCommand(Node test) {
        List<String> words = test.texts();
        List<String> rest = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "CMD" -> rest;
            case "CMD-SHELL" ->
                Stream.concat(Stream.of("/bin/sh", "-c"), rest.stream()).toList();
            default -> throw test.fault("expected CMD, CMD-SHELL or NONE as the first item");
        };
    }

    static long seconds(Node duration) {
        return Math.ceilDiv(duration.duration().toMillis(), 1000);
    }

    static long mebibytes(Node size) {
        return Math.ceilDiv(size.bytes(), MIB);
    }
}
