package network.mycelium.containers.core.document;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Companion.VolumeMount;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Pod;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.Resources;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.Volume.Kind;
import network.mycelium.support.json.Fields;

/// Reads the init containers, sidecars, probes and `preStop` of one document.
final class PodReader {
    private static final int MOST_COMPANIONS = 16;
    private static final List<String> CONTAINERS_ONLY = List.of(
            "initContainers",
            "sidecars",
            "probes",
            "preStop",
            "init",
            "hostname",
            "extraHosts",
            "ulimits",
            "sysctls",
            "shmMiB");

    private final Fields document;
    private final List<Volume> volumes;
    private final Set<String> names = new HashSet<>();

    PodReader(Fields document) {
        this.document = document;
        this.volumes = new ArrayList<>(FileReader.volumes(document));
    }

    /// Those of all containers, once [#read] has returned.
    List<Volume> volumes() {
        return List.copyOf(volumes);
    }

    /// @param security the field of that name, which the caller finishes
    Pod read(Driver driver, List<Port> ports, Fields security) {
        if (!driver.name().equals(Driver.CONTAINER)) {
            refuse(document, CONTAINERS_ONLY, "the driver %s does not support this field".formatted(driver.name()));
            refuse(
                    security,
                    List.of("dropCapabilities", "noNewPrivileges", "appArmor"),
                    "this applies to containers only");
        }
        return new Pod(
                document.objects("initContainers", MOST_COMPANIONS, each -> {
                    refuse(each, List.of("probes"), "an init container has no probes: it must exit with 0");
                    return companion(each);
                }),
                document.objects("sidecars", MOST_COMPANIONS, this::companion),
                HealthReader.probes(document, ports),
                document.texts("preStop", DeploymentReader.MOST_ITEMS),
                SandboxReader.read(document, security));
    }

    private static void refuse(Fields fields, List<String> refused, String why) {
        for (String name : refused) {
            if (fields.has(name)) {
                throw fields.fault(name, why);
            }
        }
    }

    private Companion companion(Fields fields) {
        String name = DeploymentReader.name(fields, "name", "");
        if (name.isEmpty() || !names.add(name)) {
            throw fields.fault("name", "each init container and sidecar requires a name of its own");
        }
        String image = fields.text("image", "", DeploymentReader.IMAGE, "an image reference, such as nginx:1.27");
        if (image.isEmpty()) {
            throw fields.fault("image", "a container requires an image, such as nginx:1.27");
        }
        Resources resources = ResourcesReader.read(fields.object("resources"), false);
        if (!resources.devices().isEmpty()) {
            throw fields.fault("resources.devices", "only the main container can have devices");
        }
        return new Companion(
                name,
                image,
                DeploymentReader.program(fields),
                mounts(fields, name),
                resources,
                HealthReader.probes(fields, List.of()));
    }

    private List<VolumeMount> mounts(Fields fields, String name) {
        List<VolumeMount> mounts = new ArrayList<>();
        for (Volume wanted : FileReader.volumes(fields)) {
            if (mounts.stream().anyMatch(mount -> mount.target().equals(wanted.target()))) {
                throw fields.fault("volumes", "two mounts have the target " + Fields.shown(wanted.target()));
            }
            Volume volume = known(fields, wanted).orElseGet(() -> {
                volumes.add(wanted.at(Companion.PRIVATE + name + wanted.target()));
                return volumes.getLast();
            });
            mounts.add(new VolumeMount(volume.target(), wanted.target(), wanted.readOnly()));
        }
        return List.copyOf(mounts);
    }

    /// A host path is never looked up, so that the node checks its permission for each mount.
    private Optional<Volume> known(Fields fields, Volume wanted) {
        Optional<Volume> known = volumes.stream()
                .filter(each -> each.kind() == wanted.kind() && each.source().equals(wanted.source()))
                .filter(each -> each.kind() != Kind.HOST && !each.source().isEmpty())
                .filter(each ->
                        each.options().namespace().equals(wanted.options().namespace()))
                .findFirst();
        known.ifPresent(first -> {
            if (first.kind() == Kind.NETWORK && first.readOnly() && !wanted.readOnly()) {
                throw fields.fault(
                        "volumes",
                        "the network volume %s is read-only in an earlier container, so it must be here too"
                                .formatted(wanted.source()));
            }
            if (wanted.mirroring().filter(one -> !one.equals(Mirroring.DEFAULT)).isPresent()
                    && !wanted.mirroring().equals(first.mirroring())) {
                throw fields.fault(
                        "volumes",
                        "set sizeGiB, copies and minCopies where the volume %s is first named"
                                .formatted(wanted.source()));
            }
            if (wanted.encrypted() && !first.encrypted()) {
                throw fields.fault(
                        "volumes", "set encrypted where the volume %s is first named".formatted(wanted.source()));
            }
        });
        return known;
    }
}
