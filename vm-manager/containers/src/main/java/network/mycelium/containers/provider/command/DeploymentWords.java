package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.text.TextFile;

/// The words after `deploy` as fields of a document.
final class DeploymentWords {
    static final String USAGE = "[NAME] --image IMAGE|--vm IMAGE [--replicas N|all] [--port PORT[:TARGET][/udp] ...]"
            + " [--set VARIABLE=VALUE ...] [--volume SOURCE:TARGET[:ro] ...] [--config NAME ...] [--secret NAME ...]"
            + " [--memory MIB] [--processors N] [--class CLASS] [--roles R,...] [--labels K=V,...] [--spread LABEL]"
            + " [--disk GIB] [--new-disk] [--ssh-key FILE ...] [--user-data FILE] [--ram-backup]"
            + " [--update rolling|blue-green] [--once] [--namespace NAMESPACE] [--command WORD ...] [--dry-run]"
            + " [--wait SECONDS] [--force] | --file FILE [--dry-run] [--wait SECONDS] [--force]";
    static final String NEW_DISK = "--new-disk";
    private static final String VM = "--vm";
    private static final String RAM_BACKUP = "--ram-backup";
    static final List<String> FLAGS = List.of("--once", "--force", "--dry-run", RAM_BACKUP, NEW_DISK);
    static final List<String> VALUED = List.of(
            "--image",
            VM,
            "--disk",
            "--ssh-key",
            "--user-data",
            "--file",
            "--replicas",
            "--port",
            "--set",
            "--volume",
            "--config",
            "--secret",
            "--memory",
            "--processors",
            "--class",
            "--roles",
            "--labels",
            "--spread",
            "--update",
            "--namespace",
            "--command",
            "--wait");

    private DeploymentWords() {}

    /// What a file or an image is to be called, as [Deployment#instance] has it; the file's own name counts.
    static Map<String, Object> fields(Arguments a) throws IOException {
        if (a.has("--file")) {
            if (a.has("--image") || !a.words().isEmpty()) {
                throw new UsageException("The file names the image and the deployment; leave out the other.");
            }
            Path file = a.path(a.option("--file", ""));
            return Document.parse(TextFile.read(file)).fields();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        String image = a.option("--image", a.option(VM, ""));
        if (!image.isEmpty()) {
            fields.put("image", image);
        }
        String name = a.word(0, "");
        if (name.isEmpty()) {
            if (image.isEmpty()) {
                throw new UsageException("Say which image, as --image nginx, or which file, as --file app.json.");
            }
            name = name(image);
        }
        int dot = name.indexOf('.');
        fields.put("name", dot < 0 ? name : name.substring(0, dot));
        if (a.has("--namespace") || dot >= 0) {
            fields.put("namespace", a.option("--namespace", dot < 0 ? "" : name.substring(dot + 1)));
        }
        options(a, fields);
        machine(a, fields);
        return fields;
    }

    /// What makes it a virtual machine.
    private static void machine(Arguments a, Map<String, Object> fields) throws IOException {
        Map<String, Object> machine = new LinkedHashMap<>();
        if (a.has("--disk")) {
            machine.put("diskGiB", a.number("--disk", 0));
        }
        if (a.has("--user-data")) {
            machine.put("userData", TextFile.read(a.path(a.option("--user-data", ""))));
        }
        if (a.has("--ssh-key")) {
            List<String> keys = new ArrayList<>();
            for (String file : a.all("--ssh-key")) {
                keys.addAll(TextFile.read(a.path(file))
                        .lines()
                        .filter(line -> !line.isBlank())
                        .toList());
            }
            machine.put("keys", keys);
        }
        if (a.has(RAM_BACKUP)) {
            machine.put("ramBackup", true);
        }
        if (a.has(VM) || !machine.isEmpty()) {
            fields.put("machine", machine);
        }
    }

    /// The last part of the image's name.
    private static String name(String image) {
        try {
            String repository = Reference.parse(image).repository();
            return repository.substring(repository.lastIndexOf('/') + 1).replaceAll("[._]+", "-");
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private static void options(Arguments a, Map<String, Object> fields) {
        if (a.has("--replicas")) {
            String replicas = a.option("--replicas", "");
            fields.put("replicas", replicas.equals("all") ? replicas : (Object) a.number("--replicas", 1));
        }
        several(a, "--port", "ports", fields);
        several(a, "--config", "config", fields);
        several(a, "--secret", "secrets", fields);
        several(a, "--command", "command", fields);
        if (a.has("--set")) {
            Map<String, String> environment = new LinkedHashMap<>();
            a.all("--set").forEach(word -> {
                String[] pair = pair("--set", word, "=");
                environment.put(pair[0], pair[1]);
            });
            fields.put("environment", environment);
        }
        if (a.has("--volume")) {
            fields.put(
                    "volumes",
                    a.all("--volume").stream().map(DeploymentWords::volume).toList());
        }
        if (a.has("--class")) {
            fields.put("class", a.option("--class", ""));
        }
        if (a.has("--once")) {
            fields.put("singleton", true);
        }
        if (a.has("--update")) {
            fields.put("update", Map.of("strategy", a.option("--update", "")));
        }
        Map<String, Object> resources = new LinkedHashMap<>();
        if (a.has("--memory")) {
            resources.put("memoryMiB", a.number("--memory", 0));
        }
        if (a.has("--processors")) {
            resources.put("processors", real(a.option("--processors", "")));
        }
        Map<String, Object> placement = new LinkedHashMap<>();
        if (a.has("--roles")) {
            placement.put("roles", a.list("--roles", ""));
        }
        if (a.has("--labels")) {
            placement.put("labels", a.pairs("--labels"));
        }
        if (a.has("--spread")) {
            placement.put("spread", a.option("--spread", ""));
        }
        if (!resources.isEmpty()) {
            fields.put("resources", resources);
        }
        if (!placement.isEmpty()) {
            fields.put("placement", placement);
        }
    }

    private static void several(Arguments a, String option, String field, Map<String, Object> fields) {
        if (a.has(option)) {
            fields.put(field, new ArrayList<>(a.all(option)));
        }
    }

    private static double real(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            throw new UsageException("--processors takes a number, as 0.5, not %s.".formatted(text), e);
        }
    }

    /// A path is one of the node, a name is a volume that stays on it.
    private static Map<String, Object> volume(String word) {
        String[] pair = pair("--volume", word, ":");
        String[] target = pair[1].split(":", 2);
        Map<String, Object> volume = new LinkedHashMap<>();
        volume.put("kind", pair[0].startsWith("/") ? "host" : "local");
        volume.put("source", pair[0]);
        volume.put("target", target[0]);
        switch (target.length == 1 ? "rw" : target[1]) {
            case "ro" -> volume.put("readOnly", true);
            case "rw" -> {}
            default ->
                throw new UsageException(
                        "Invalid option \"%s\" in --volume %s: expected ro or rw.".formatted(target[1], word));
        }
        return volume;
    }

    private static String[] pair(String option, String word, String between) {
        String[] pair = word.split(between, 2);
        if (pair.length < 2 || pair[0].isEmpty()) {
            throw new UsageException("%s takes two parts with %s between, not %s.".formatted(option, between, word));
        }
        return pair;
    }
}
