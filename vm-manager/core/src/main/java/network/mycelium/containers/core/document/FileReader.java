package network.mycelium.containers.core.document;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Deployment.Given;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.Volume.Kind;
import network.mycelium.support.json.Fields;

/// What a container finds in its file system beside its image: volumes, config, secrets.
final class FileReader {
    /// Absolute, and nowhere upward.
    static final Pattern PATH = Pattern.compile("/(?!.*(^|/)\\.\\.(/|$))[^\\p{Cntrl}]{0,1023}");

    static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_.:\\[\\]-]{0,127}");
    private static final String A_NAME = "a name: 1 to 63 letters, digits, dots, hyphens and underscores";

    private FileReader() {}

    static List<Volume> volumes(Fields fields) {
        List<Volume> volumes = new ArrayList<>(declared(fields));
        for (String path : fields.texts(Document.IMAGE_VOLUMES, DeploymentReader.MOST_ITEMS)) {
            String target = normalized(path);
            if (!target.equals("/")
                    && volumes.stream()
                            .noneMatch(one -> normalized(one.target()).equals(target))) {
                volumes.add(new Volume(Kind.LOCAL, sourceOf(target), target, false, false));
            }
        }
        return List.copyOf(volumes);
    }

    /// Images may declare relative paths, and paths that end in a slash.
    private static String normalized(String path) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : path.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return "/" + String.join("/", names);
    }

    /// The name of the volume that a path of the image gets: `image-var-lib-db` for `/var/lib/db`.
    private static String sourceOf(String target) {
        String name = "image" + target.replaceAll("[^A-Za-z0-9]", "-");
        return target.matches("[A-Za-z0-9/]{1,58}") ? name : "%.54s-%08x".formatted(name, target.hashCode());
    }

    private static List<Volume> declared(Fields fields) {
        return fields.objects(
                "volumes",
                DeploymentReader.MOST_ITEMS,
                "a volume, such as {\"source\": \"data\", \"target\": \"/data\"}",
                item -> null,
                FileReader::volume);
    }

    private static Volume volume(Fields fields) {
        Kind kind = fields.choice("kind", fields.has("source") ? Kind.LOCAL : Kind.MEMORY);
        String source = switch (kind) {
            case HOST -> fields.text("source", "", PATH, "an absolute path of the node");
            case LOCAL, NETWORK, MEMORY, REPLICATED -> fields.text("source", "", NAME, A_NAME);
        };
        if (source.isEmpty() && kind != Kind.MEMORY) {
            throw fields.fault("source", "every volume but a memory volume requires one");
        }
        boolean shared = fields.truth("shared", false);
        if (shared && (kind != Kind.LOCAL || fields.truth("encrypted", false))) {
            throw fields.fault("shared", "only a local volume without encryption can be shared");
        }
        return new Volume(
                kind,
                source,
                target(fields, "target", ""),
                fields.truth("readOnly", false),
                fields.truth("encrypted", false),
                shared,
                mirroring(fields, kind),
                options(fields, kind, shared));
    }

    /// Earlier releases ignore these fields. They refuse `sizeGiB` unless the volume is replicated.
    private static Volume.Options options(Fields fields, Kind kind, boolean shared) {
        boolean isNamedMemory = kind == Kind.MEMORY && fields.has("source");
        require(fields, "pin", kind == Kind.HOST, "a host path");
        require(fields, "sizeMiB", kind == Kind.LOCAL, "a local volume");
        require(fields, "namespace", shared, "a shared volume");
        require(fields, "onDisk", isNamedMemory, "a memory volume with a source");
        return new Volume.Options(
                fields.truth("pin", true),
                fields.whole("sizeMiB", 0, 1, (long) Mirroring.MAX_GIB << 10),
                fields.isText("namespace", Volume.GLOBAL)
                        ? fields.text("namespace", "")
                        : DeploymentReader.name(fields, "namespace", ""),
                fields.truth("onDisk", false));
    }

    private static void require(Fields fields, String name, boolean applies, String what) {
        if (fields.has(name) && !applies) {
            throw fields.fault(name, "this applies only to " + what);
        }
    }

    private static Optional<Mirroring> mirroring(Fields fields, Kind kind) {
        if (kind != Kind.REPLICATED) {
            for (String name : List.of("sizeGiB", "copies", "minCopies")) {
                if (fields.has(name)) {
                    throw fields.fault(name, "this requires \"kind\": \"replicated\"");
                }
            }
            return Optional.empty();
        }
        if (fields.text("source", "").startsWith(Volume.VM)) {
            throw fields.fault("source", "names that begin with \"vm.\" are for the replicated disks of VMs");
        }
        return Optional.of(
                mirroring(fields, fields.number("sizeGiB", Mirroring.DEFAULT.sizeGiB(), 1, Mirroring.MAX_GIB)));
    }

    static Mirroring mirroring(Fields fields, int sizeGiB) {
        var mirroring = new Mirroring(
                sizeGiB,
                fields.number("copies", Mirroring.DEFAULT.copies(), 1, Mirroring.MAX_COPIES),
                fields.number("minCopies", Mirroring.DEFAULT.minCopies(), 1, Mirroring.MAX_COPIES));
        if (mirroring.minCopies() > mirroring.wanted()) {
            throw fields.fault("minCopies", "expected at most copies, which is " + mirroring.wanted());
        }
        return mirroring;
    }

    /// The mounts of one replicated volume describe the same device.
    static void checkReplicated(Fields fields, Deployment deployment) {
        for (Volume volume : deployment.volumes()) {
            boolean differs = volume.kind() == Kind.REPLICATED
                    && deployment.volumes().stream()
                            .filter(other -> other.source().equals(volume.source()) && other.kind() != Kind.MEMORY)
                            .anyMatch(other -> !other.mirroring().equals(volume.mirroring())
                                    || other.encrypted() != volume.encrypted());
            if (differs) {
                throw fields.fault(
                        "volumes",
                        "the mounts of %s differ in kind, sizeGiB, copies, minCopies or encrypted"
                                .formatted(volume.source()));
            }
        }
        if (deployment.hasReplicatedVolume() && !deployment.driver().isBuiltIn()) {
            throw fields.fault("volumes", "a replicated volume requires the driver " + Driver.CONTAINER);
        }
        if (deployment.hasReplicatedVolume() && deployment.placement().grant().isPresent()) {
            throw fields.fault("volumes", "a replicated volume cannot be used in a grant, which is on one node");
        }
        if (deployment.hasReplicatedVolume() && deployment.job().isPresent()) {
            throw fields.fault("volumes", "a job cannot mount a replicated volume: use a local or network volume");
        }
    }

    /// @param folder the default directory of the files
    static List<Given> given(Fields fields, String name, String folder) {
        return fields.objects(
                name,
                DeploymentReader.MOST_ITEMS,
                "a name",
                item -> item instanceof String ? Map.of("name", item) : null,
                each -> {
                    String stored = each.text("name", "", NAME, A_NAME);
                    if (stored.isEmpty()) {
                        throw each.fault("name", "expected the name of a stored value");
                    }
                    String variable = each.text("variable", "", VARIABLE, "a variable's name");
                    if (!variable.isEmpty() && each.has("file")) {
                        throw each.fault("file", "set either file or variable, not both");
                    }
                    return new Given(
                            stored,
                            variable.isEmpty() ? target(each, "file", folder + stored) : "",
                            variable,
                            each.text("signal", "", DeploymentReader.SIGNAL, "a signal, such as HUP"));
                });
    }

    private static String target(Fields fields, String name, String otherwise) {
        String target = fields.text(name, otherwise, PATH, "an absolute path in the container");
        if (target.isEmpty() || target.equals("/")) {
            throw fields.fault(name, "expected a path in the container, below /");
        }
        return target;
    }

    static void checkTargets(Fields fields, Deployment deployment) {
        Set<String> targets = new HashSet<>();
        Stream.concat(
                        deployment.volumes().stream().map(Volume::target),
                        Stream.concat(deployment.config().stream(), deployment.secrets().stream())
                                .map(Given::file)
                                .filter(file -> !file.isEmpty()))
                .filter(target -> !targets.add(target))
                .findFirst()
                .ifPresent(target -> {
                    throw fields.fault("", "Two mounts have the target %s".formatted(Fields.shown(target)));
                });
    }
}
