package network.mycelium.containers.provider.compose.translate;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.volume.VolumeName;

/// Finds the shared volume that a Compose file means. As in Docker, a volume with a `name` is global, and one without
/// has the name `PROJECT_KEY`. A tenant's names stay within its namespace.
///
/// @param stored the names of the volumes on all nodes
public record VolumeNames(Set<String> stored, Collection<Deployment> deployed, Predicate<String> isTenant) {
    private static final String CONFINED = "the project is a tenant, so no other project shares this volume";

    /// A shared volume of a namespace, or of [Volume#GLOBAL].
    record Found(String namespace, String source) {
        private VolumeName name() {
            return new VolumeName(Volume.sharedOwner(namespace), source);
        }
    }

    /// The volume of a key without `name` and `external`.
    Found ofKey(String project, String key) {
        var own = new Found(Translator.label(project), key);
        var global = new Found(Volume.GLOBAL, project + "_" + key);
        return !isTenant.test(own.namespace) && isPreferred(global, own) ? global : own;
    }

    /// @param warnings receives what differs from Docker
    /// @throws IllegalArgumentException if it is external and does not exist
    Found ofName(String project, String name, boolean isExternal, Consumer<String> warnings) {
        String namespace = Translator.label(project);
        boolean isConfined = isTenant.test(namespace);
        var own = new Found(namespace, name);
        var global = new Found(Volume.GLOBAL, name);
        if (!isConfined && isPreferred(global, own)) {
            return global;
        }
        if (exists(own)) {
            warnings.accept(
                    isConfined
                            ? CONFINED
                            : "the project keeps its own volume %s; other projects mount it with name: %s_%s"
                                    .formatted(own.name(), project, name));
            return own;
        }
        Optional<Found> ofProject = ofProjects(name)
                .filter(one ->
                        one.namespace.equals(namespace) ? !isExternal || exists(one) : !isConfined && exists(one))
                .findFirst();
        if (ofProject.isPresent()) {
            return ofProject.get();
        }
        String others = isConfined ? "" : others(name);
        if (isExternal) {
            if (!isConfined && ofProjects(name).anyMatch(this::belongsToService)) {
                throw new IllegalArgumentException(
                        "the volume %s belongs to one service, so no other project can mount it".formatted(name));
            }
            throw new IllegalArgumentException(
                    "there is no volume %s: remove external to create it, or deploy its project first%s"
                            .formatted(name, others));
        }
        if (isConfined || !others.isEmpty()) {
            warnings.accept(isConfined ? CONFINED : "the volume %s starts empty%s".formatted(name, others));
        }
        return isConfined ? own : global;
    }

    /// The stored volume that has a key's data under another name, because its service was renamed or its driver has
    /// changed. Empty if the wanted volume exists.
    ///
    /// @param source the key, or its `name`
    /// @param others the other services that mount the key. Each may have a volume of its own
    /// @param staysShared whether those may still mount the key's shared volume
    Optional<VolumeName> earlier(
            String project,
            VolumeName wanted,
            String source,
            boolean isNamed,
            Set<String> others,
            boolean staysShared) {
        List<VolumeName> all = stored.stream()
                .sorted()
                .flatMap(one -> VolumeName.parse(one).stream())
                .toList();
        String replicas = Pattern.quote(wanted.instance()) + "(\\.\\d+)?";
        if (all.stream()
                .anyMatch(
                        one -> one.instance().matches(replicas) && one.source().equals(wanted.source()))) {
            return Optional.empty();
        }
        String namespace = Translator.label(project);
        Pattern ofService = Pattern.compile("([^.]+)\\." + Pattern.quote(namespace) + "(\\.\\d+)?");
        return all.stream()
                .filter(one -> one.source().equals(source))
                .filter(one -> {
                    Matcher service = ofService.matcher(one.instance());
                    if (service.matches()) {
                        return !others.contains(service.group(1));
                    }
                    boolean isMeant = one.sharedIn()
                            .filter(owner -> owner.equals(namespace)
                                    || (owner.equals(Volume.GLOBAL) && isNamed && !isTenant.test(namespace)))
                            .isPresent();
                    return isMeant && wanted.sharedIn().isEmpty() && !staysShared;
                })
                .findFirst();
    }

    /// A project stays with the volume that it has. Earlier releases created every volume in the project's namespace.
    private boolean isPreferred(Found global, Found own) {
        return exists(global)
                && (!exists(own)
                        || users(global).anyMatch(one -> one.namespace().equals(own.namespace)));
    }

    private Stream<Deployment> users(Found volume) {
        return deployed.stream().filter(one -> volume.name().in(one).isPresent());
    }

    private boolean exists(Found volume) {
        return stored.contains(volume.name().toString())
                || users(volume).findAny().isPresent();
    }

    private boolean belongsToService(Found volume) {
        String name =
                "[^.]+\\.%s(\\.\\d+)?_%s".formatted(Pattern.quote(volume.namespace), Pattern.quote(volume.source));
        return stored.stream().anyMatch(one -> one.matches(name));
    }

    /// The readings of a name as `PROJECT_KEY`.
    private static Stream<Found> ofProjects(String name) {
        return IntStream.range(1, name.length() - 1)
                .filter(i -> name.charAt(i) == '_')
                .mapToObj(i -> new Found(Translator.label(name.substring(0, i)), name.substring(i + 1)));
    }

    /// Names the volumes of projects that may be meant; empty if there is none.
    private String others(String name) {
        List<String> names = stored.stream()
                .flatMap(one -> VolumeName.parse(one).stream())
                .filter(one -> one.source().equals(name))
                .flatMap(one -> one.sharedIn().stream())
                .filter(isTenant.negate())
                .map(namespace -> namespace + "_" + name)
                .sorted()
                .toList();
        return names.isEmpty() ? "" : ". To mount that of another project, set name to " + String.join(" or ", names);
    }
}
