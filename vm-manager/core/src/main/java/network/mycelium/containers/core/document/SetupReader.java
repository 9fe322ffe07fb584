package network.mycelium.containers.core.document;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.Pod;
import network.mycelium.containers.core.ReplicaSetup;
import network.mycelium.containers.core.ReplicaSetup.Projection;
import network.mycelium.containers.core.ReplicaSetup.SubPath;
import network.mycelium.containers.core.Volume;
import network.mycelium.support.json.Fields;

/// Reads the field `setup`.
final class SetupReader {
    private static final long LARGEST_GROUP = 999_999_999;
    private static final Pattern GROUP = Pattern.compile("\\d{1,9}");
    /// Relative, and nowhere upward.
    private static final Pattern ENTRY = Pattern.compile("(?!/|\\.\\.|.*/\\.\\.)\\P{Cntrl}{1,1023}");

    private SetupReader() {}

    static ReplicaSetup read(Fields document, Driver driver, Pod pod, List<Volume> volumes) {
        if (document.has("setup") && !driver.name().equals(Driver.CONTAINER)) {
            throw document.fault("setup", "this applies to containers only");
        }
        Fields fields = document.object("setup");
        List<String> groups = fields.texts("groups", DeploymentReader.MOST_ITEMS);
        DiscoveryReader.check(fields, "groups", groups, GROUP, "a group ID");
        var setup = new ReplicaSetup(
                DeploymentReader.name(fields, "replicaName", ""),
                DeploymentReader.name(fields, "subdomain", ""),
                fields.truth("expandVariables", false),
                fields.truth("ignoreImageVolumes", false),
                fields.truth("nonRoot", false),
                fields.has("fsGroup") ? Optional.of(fields.whole("fsGroup", 0, 0, LARGEST_GROUP)) : Optional.empty(),
                groups.stream().map(Long::valueOf).toList(),
                fields.objects("projections", DeploymentReader.MOST_ITEMS, each -> projection(each, pod)),
                fields.objects("subPaths", DeploymentReader.MOST_ITEMS, each -> subPath(each, pod, volumes)));
        fields.done();
        return setup;
    }

    private static Projection projection(Fields fields, Pod pod) {
        var projection = new Projection(
                fields.text("secret", "", FileReader.NAME, "the name of a secret"),
                DeploymentReader.name(fields, "container", ""),
                fields.text("target", "", FileReader.PATH, "an absolute path in the container"),
                fields.text("entry", "", ENTRY, "a relative path without \"..\""));
        if (projection.secret().isEmpty()) {
            throw fields.fault("secret", "expected the name of a secret");
        }
        if (!projection.container().isEmpty()
                && pod.companions().stream().noneMatch(each -> each.name().equals(projection.container()))) {
            throw fields.fault("container", "no init container or sidecar has this name");
        }
        if (projection.target().equals("/")
                || projection.target().isEmpty() && !projection.entry().isEmpty()) {
            throw fields.fault("target", "expected a path in the container, below /");
        }
        return projection;
    }

    private static SubPath subPath(Fields fields, Pod pod, List<Volume> volumes) {
        var subPath = new SubPath(
                DeploymentReader.name(fields, "container", ""),
                fields.text("target", "", FileReader.PATH, "an absolute path in the container"),
                fields.text("path", "", Pattern.compile("\\P{Cntrl}{1,1023}"), "a relative path"));
        if (Stream.of(subPath.path().split("/", -1)).anyMatch(Set.of("", ".", "..")::contains)) {
            throw fields.fault("path", "expected a relative path without \".\", \"..\" and empty names");
        }
        Stream<String> mounted = subPath.container().isEmpty()
                ? Stream.of(subPath.target())
                : pod.companions().stream()
                        .filter(each -> each.name().equals(subPath.container()))
                        .flatMap(each -> each.mounts().stream())
                        .filter(mount -> mount.target().equals(subPath.target()))
                        .map(Companion.VolumeMount::volume);
        Volume volume = mounted.flatMap(
                        target -> volumes.stream().filter(one -> one.target().equals(target)))
                .findFirst()
                .orElseThrow(() -> fields.fault("target", "the container mounts no volume there"));
        if (volume.kind() == Volume.Kind.HOST || volume.source().isEmpty()) {
            throw fields.fault("target", "expected a named volume. For a host path, add the path to its source");
        }
        return subPath;
    }
}
