package network.mycelium.containers.provider.command.options;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.KEY_VALUE;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.SIZE_MIB;
import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.keyword;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.mycelium.containers.provider.compose.model.EnvFile;
import network.mycelium.containers.provider.compose.model.PortMapping;
import network.mycelium.containers.provider.compose.translate.Translator;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.text.TextFile;

/// The options of `deploy` that `docker run` has too, and those for jobs, names and replicas.
final class ContainerOptions {
    private final Arguments a;
    private final Map<String, Object> fields;

    private ContainerOptions(Arguments a, Map<String, Object> fields) {
        this.a = a;
        this.fields = fields;
    }

    static CommandBuilder declare(CommandBuilder deploy) {
        return deploy.option("--publish|-p [ADDRESS:]HOST:CONTAINER[/udp]...", "Publish a container port on the nodes")
                .option("--env|--set|-e VARIABLE[=VALUE]...", "Environment variable; without a value, yours is used")
                .option("--env-file FILE...", PATH, "File of variables; for a Compose file, in place of .env")
                .option("--arg ARG...", "Argument for the image's entry point, one per use")
                .option("--user|-u USER[:GROUP]", "User that runs the program")
                .option("--workdir|-w DIRECTORY", "Working directory of the program")
                .option(
                        "--restart POLICY",
                        keyword("always", "unless-stopped", "on-failure", "never", "no"),
                        "When an exited program restarts")
                .option("--init", "Run an init process that reaps zombies")
                .option("--read-only", "Make the root file system read-only")
                .option("--cap-add CAPABILITY...", "Add a Linux capability")
                .option("--cap-drop CAPABILITY...", "Drop a Linux capability, or ALL")
                .option("--hostname HOSTNAME", "Host name of the containers")
                .option("--add-host HOST:ADDRESS...", "Add an entry to /etc/hosts")
                .option("--label|-l KEY=VALUE...", KEY_VALUE, "Label of the deployment")
                .option("--memory-reservation SIZE", SIZE_MIB, "Memory to reserve for a replica. Default: its limit")
                .option("--alias|--network-alias HOSTNAME...", "Further DNS name in the namespace")
                .option("--headless", "Resolve the name to the addresses of the replicas")
                .option("--stateful", "Give each replica its own stable name, address and volumes")
                .option("--per-node N", integer(1, 1000), "Most replicas on one node")
                .option(
                        "--depends-on DEPLOYMENT[:CONDITION]...",
                        "Start after it is started (default), healthy or completed")
                .option("--job", "Run to completion; each of the next six options implies this")
                .option("--completions N", integer(1), "Containers of a job that must succeed")
                .option("--parallelism N", integer(1), "Containers of a job that run at once")
                .option("--retries N", integer(0), "Containers of a job that may fail")
                .option("--deadline DURATION", duration(SECONDS), "Longest run of a job")
                .option("--schedule CRON", "Run the job on a cron schedule")
                .option("--time-zone ZONE", "Time zone of the schedule. Default: UTC");
    }

    /// Adds to the fields that other options have set.
    static void addTo(Arguments a, Map<String, Object> fields) throws IOException {
        var options = new ContainerOptions(a, fields);
        options.ports();
        options.environment();
        options.container();
        options.scheduling();
    }

    private void ports() {
        List<Object> ports = new ArrayList<>(fields.get("ports") instanceof List<?> given ? given : List.of());
        for (String value : a.all("--publish")) {
            List<PortMapping> mappings;
            try {
                mappings = PortMapping.parse(value);
            } catch (IllegalArgumentException e) {
                throw new UsageException("Invalid --publish \"%s\": %s.".formatted(value, e.getMessage()), e);
            }
            for (PortMapping mapping : mappings) {
                if (!mapping.hasHostPort()) {
                    throw new UsageException("Invalid --publish \"%s\": name one port of the host, as in 8080:%d."
                            .formatted(value, mapping.target()));
                }
                ports.add(mapping.fields());
            }
        }
        set("--publish", "ports", _ -> ports);
    }

    private void environment() throws IOException {
        Map<String, String> variables = new LinkedHashMap<>();
        for (String file : a.all("--env-file")) {
            EnvFile.raw(file, a.textOf(file, TextFile.DEFAULT_LIMIT), this::inherited)
                    .forEach((name, value) -> variables.put(name, value.text()));
        }
        for (String variable : a.all("--env")) {
            String[] parts = variable.split("=", 2);
            variables.put(parts[0], parts.length == 2 ? parts[1] : inherited(parts[0]));
        }
        if (!variables.isEmpty()) {
            fields.put("environment", variables);
        }
    }

    /// Docker leaves out a variable that is not set. Here that would hide a caller that sends no environment.
    private String inherited(String name) {
        String value = a.environment().get(name);
        if (value == null) {
            throw new UsageException("The variable %s is not set in your environment. Export it, or write %s=VALUE."
                    .formatted(name, name));
        }
        return value;
    }

    private void container() {
        set("--arg", "arguments", a::all);
        set("--user", "user", a::text);
        set("--workdir", "directory", a::text);
        set(
                "--restart",
                "restart",
                option ->
                        Map.of("no", "never", "unless-stopped", "always").getOrDefault(a.text(option), a.text(option)));
        set("--init", "init", a::has);
        set("--read-only", "security.readOnly", a::has);
        set("--cap-add", "security.capabilities", option -> Translator.capabilities(a.all(option)));
        set("--cap-drop", "security.dropCapabilities", option -> Translator.capabilities(a.all(option)));
        set("--hostname", "hostname", a::text);
        set("--add-host", "extraHosts", option -> pairs(option, "[=:]", ""));
        set("--label", "labels", a::pairs);
        set("--alias", "aliases", a::all);
        set("--headless", "headless", a::has);
    }

    private void scheduling() {
        set("--memory-reservation", "resources.requests", option -> Map.of("memoryMiB", a.number(option)));
        set("--stateful", "stateful", a::has);
        set("--per-node", "placement.perNode", a::number);
        set("--depends-on", "dependsOn", option -> pairs(option, ":", "started"));
        set("--job", "job", _ -> Map.of());
        set("--completions", "job.completions", a::number);
        set("--parallelism", "job.parallelism", a::number);
        set("--retries", "job.retries", a::number);
        set("--deadline", "job.deadlineSeconds", a::longNumber);
        set("--schedule", "job.schedule", a::text);
        set("--time-zone", "job.timeZone", a::text);
    }

    private Map<String, String> pairs(String option, String separator, String otherwise) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String value : a.all(option)) {
            String[] parts = value.split(separator, 2);
            pairs.put(parts[0], parts.length == 2 ? parts[1] : otherwise);
        }
        return pairs;
    }

    /// @param field a name, or `OBJECT.NAME`
    private void set(String option, String field, Function<String, Object> value) {
        if (!a.has(option)) {
            return;
        }
        String[] path = field.split("\\.", 2);
        if (path.length == 1) {
            fields.put(field, value.apply(option));
            return;
        }
        Map<Object, Object> object = new LinkedHashMap<>(fields.get(path[0]) instanceof Map<?, ?> old ? old : Map.of());
        object.put(path[1], value.apply(option));
        fields.put(path[0], object);
    }
}
