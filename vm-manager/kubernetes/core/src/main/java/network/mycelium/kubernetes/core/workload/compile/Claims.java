package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;

/// Maps PersistentVolumeClaims to native volumes.
///
/// The source of a volume includes the `uid` of its claim, so a claim that is created again starts empty. The old
/// volume is retained.
public final class Claims {
    public static final String LOCAL = "local";
    public static final String REPLICATED = "replicated";

    /// The reason of the obstacle of a workload that cannot mount a claim.
    public static final String UNAVAILABLE = "FailedScheduling";

    private static final BigDecimal GIB = BigDecimal.valueOf(1 << 30);
    private static final BigDecimal MIB = BigDecimal.valueOf(1 << 20);
    private static final int LONGEST_START = 30;
    private static final int SUFFIX = 6;
    private static final int MOST_TIED = 32;

    private Claims() {}

    public static boolean isReplicated(JsonObject claim) {
        return claim.text("spec", "storageClassName").equals(REPLICATED);
    }

    public static long sizeGiB(JsonObject claim) {
        return Math.max(
                1,
                ContainerResources.units(
                        ContainerResources.quantity(claim, "spec", "resources", "requests", "storage"), GIB));
    }

    public static long sizeMiB(JsonObject claim) {
        return Math.max(
                1,
                ContainerResources.units(
                        ContainerResources.quantity(claim, "spec", "resources", "requests", "storage"), MIB));
    }

    /// The `source` of a claim's volume.
    public static String source(JsonObject claim) {
        return source(claim, Metadata.uid(claim));
    }

    private static String source(JsonObject claim, String uid) {
        String named = claim.text("spec", "volumeName");
        return named.isEmpty()
                ? NativeNames.shortened(Metadata.name(claim), LONGEST_START) + "-" + NativeNames.hash(uid, SUFFIX)
                : named;
    }

    /// The name of the claim that a StatefulSet's pod gets from a template.
    public static String name(JsonObject template, Workload set, long ordinal) {
        return "%s-%s-%d".formatted(Metadata.name(template), set.key().name(), ordinal);
    }

    /// The names of the claims that a workload's pods mount, apart from those of templates.
    public static List<String> mountedBy(Workload workload) {
        return workload.pod().children("volumes").stream()
                .map(volume -> volume.text("persistentVolumeClaim", "claimName"))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /// The sources of the other claims that have to be on the node of a workload's, because further pods mount them
    /// together.
    static List<String> tiedTo(Compilation compilation) {
        List<String> own = mountedBy(compilation.workload());
        if (own.isEmpty()) {
            return List.of();
        }
        List<List<String>> mounts = Workload.all(
                        compilation.view(), compilation.workload().key().namespace())
                .stream()
                .map(Claims::mountedBy)
                .toList();
        Set<String> tied = new TreeSet<>(own);
        for (int before = 0; before < tied.size(); ) {
            before = tied.size();
            mounts.stream().filter(names -> !Collections.disjoint(names, tied)).forEach(tied::addAll);
        }
        return tied.stream()
                .filter(name -> !own.contains(name))
                .flatMap(name -> compilation
                        .view()
                        .get(new ObjectKey(
                                Kind.PERSISTENT_VOLUME_CLAIM,
                                compilation.workload().key().namespace(),
                                name))
                        .stream())
                .map(Claims::source)
                .limit(MOST_TIED)
                .toList();
    }

    /// The volume of a StatefulSet's template. It stays the same while the StatefulSet or one of its claims exists.
    static JsonObject ofTemplate(Compilation compilation, JsonObject template) {
        Workload set = compilation.workload();
        String names = Pattern.quote(Metadata.name(template) + "-" + set.key().name() + "-") + "\\d+";
        List<JsonObject> claims = compilation
                .view()
                .list(Kind.PERSISTENT_VOLUME_CLAIM, set.key().namespace())
                .stream()
                .filter(claim -> Metadata.name(claim).matches(names))
                .toList();
        String source = compilation.signed().text(CompiledObject.OWNER, "claims", Metadata.name(template));
        if (source.isEmpty()) {
            source = claims.isEmpty() ? source(template, Metadata.uid(set.object())) : source(claims.getFirst());
        }
        for (JsonObject claim : claims) {
            if (isReplicated(claim) != isReplicated(template) || !source(claim).equals(source)) {
                compilation
                        .findings()
                        .block(
                                UNAVAILABLE,
                                "persistentvolumeclaim \"%s\" has another class or volumeName than the other claims of its template"
                                        .formatted(Metadata.name(claim)));
            }
        }
        long size = claims.stream().mapToLong(Claims::sizeMiB).reduce(sizeMiB(template), Math::max);
        return isReplicated(template)
                ? replicated(source, Math.ceilDiv(size, 1024))
                : object("kind", LOCAL, "source", source, "sizeMiB", size);
    }

    /// The volume of a claim that a pod names.
    static JsonObject ofClaim(Compilation compilation, String name) {
        Optional<JsonObject> found =
                compilation.find(Kind.PERSISTENT_VOLUME_CLAIM, name).filter(claim -> !Metadata.isTerminating(claim));
        if (found.isEmpty()) {
            compilation.findings().block(UNAVAILABLE, "persistentvolumeclaim \"%s\" not found".formatted(name));
            return object("kind", LOCAL, "source", "missing", "shared", true);
        }
        JsonObject claim = found.get();
        String user = user(claim, compilation.view());
        if (!user.isEmpty()
                && !user.equals(NativeNames.workload(compilation.workload().key()))) {
            compilation
                    .findings()
                    .block(
                            UNAVAILABLE,
                            "persistentvolumeclaim \"%s\" belongs to %s, and no other workload can mount it; keep that name, or move the data to a new claim with `volume export` and `volume import`"
                                    .formatted(name, user));
        }
        return isReplicated(claim)
                ? replicated(source(claim), sizeGiB(claim))
                : object("kind", LOCAL, "source", source(claim), "shared", true, "sizeMiB", sizeMiB(claim));
    }

    /// The only workload that can mount a claim, because the native volume is named after it; empty if any can.
    public static String user(JsonObject claim, ObjectView view) {
        String bound = Annotations.of(claim, Annotations.WORKLOAD);
        if (!bound.isEmpty() || !isReplicated(claim)) {
            return bound;
        }
        return Workload.all(view, Metadata.namespace(claim)).stream()
                .filter(workload -> mountedBy(workload).contains(Metadata.name(claim)))
                .map(workload -> NativeNames.workload(workload.key()))
                .findFirst()
                .orElse("");
    }

    private static JsonObject replicated(String source, long sizeGiB) {
        return object("kind", REPLICATED, "source", source, "sizeGiB", sizeGiB);
    }
}
