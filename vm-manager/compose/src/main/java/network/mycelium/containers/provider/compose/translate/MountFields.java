package network.mycelium.containers.provider.compose.translate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.containers.ContainerSecrets.Kind;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.containers.provider.compose.model.Project;
import network.mycelium.containers.provider.compose.model.ProjectFiles;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.identity.SealedStatements;
import network.mycelium.node.command.Sizes;

/// Translates a service's volumes, secrets and configs. Files of the caller become stored values.
record MountFields(Draft draft, ProjectFiles files, ValueNames values, VolumeNames names) {
    private static final int MOST_FILES = 64;

    void translate() {
        Node service = draft.service;
        service.get("volumes").list().forEach(mount -> draft.findings.attempt(() -> mount(mount)));
        for (Node tmpfs : service.get("tmpfs").list()) {
            String[] parts = tmpfs.text().split(":", 2);
            boolean isReadOnly =
                    parts.length == 2 && List.of(parts[1].split(",", -1)).contains("ro");
            draft.add("volumes", volume("memory", "", parts[0], isReadOnly), tmpfs);
            if (parts.length == 2 && !parts[1].matches("r[ow]")) {
                draft.findings.ignore(tmpfs, "a memory volume has no options but ro");
            }
        }
        service.get("secrets").list().forEach(use -> draft.findings.attempt(() -> given(Kind.SECRET, "secrets", use)));
        service.get("configs").list().forEach(use -> draft.findings.attempt(() -> given(Kind.CONFIG, "configs", use)));
    }

    private static Map<String, Object> volume(String kind, String source, String target, boolean isReadOnly) {
        Map<String, Object> volume = new LinkedHashMap<>();
        volume.put("kind", kind);
        if (!source.isEmpty()) {
            volume.put("source", source);
        }
        volume.put("target", target);
        if (isReadOnly) {
            volume.put("readOnly", true);
        }
        return volume;
    }

    private void mount(Node mount) {
        String source = mount.get("source").text();
        String target = mount.get("target").text();
        boolean isReadOnly = mount.get("read_only").isTrue();
        switch (mount.get("type").text()) {
            case "tmpfs" -> draft.add("volumes", volume("memory", "", target, isReadOnly), mount);
            case "volume" -> {
                if (source.isEmpty()) {
                    String name = "%.54s-%08x"
                            .formatted("anonymous" + target.replaceAll("[^A-Za-z0-9]", "-"), target.hashCode());
                    draft.add("volumes", volume("local", name, target, isReadOnly), mount);
                } else {
                    named(mount, source, target, isReadOnly);
                }
            }
            case "bind" -> {
                if (mount.get(Project.OF_CALLER).isTrue()) {
                    copied(mount, Path.of(source), target, isReadOnly);
                } else if (source.endsWith("/docker.sock")) {
                    throw mount.fault("not supported: nodes have no Docker engine");
                } else {
                    hostPath(mount, volume("host", source, target, isReadOnly));
                }
            }
            default -> throw mount.get("type").fault("not supported: expected volume, bind or tmpfs");
        }
    }

    private void hostPath(Node mount, Map<String, Object> volume) {
        mount.get(Translator.EXTENSION).map().forEach((field, value) -> volume.put(field, value.plain()));
        draft.add("volumes", volume, mount);
        boolean pins = !volume.containsKey("readOnly")
                && !Boolean.FALSE.equals(volume.get("pin"))
                && HostMounts.mayHaveData(mount.get("source").text())
                && !draft.service.get("deploy", "mode").text().equals("global");
        draft.findings.warn(
                mount,
                pins
                        ? "the service stays with this path on the first node that runs it, which must list it in config/container-paths"
                        : "this is a path of each node, which must list it in config/container-paths");
    }

    /// A named volume belongs to the project even while only one service mounts it. Otherwise a second service, or a
    /// renamed one, would find it empty.
    private void named(Node mount, String source, String target, boolean isReadOnly) {
        Node defined = definition("volumes", source, mount);
        String driver = defined.get("driver").text();
        if (!Set.of("", "local", "replicated").contains(driver)) {
            throw defined.get("driver")
                    .fault("not supported: expected local or replicated, or kind: network under x-mycelium");
        }
        boolean isExternal = Translator.isExternal(defined);
        Node name = defined.get("external").isMap()
                ? defined.get("external", "name").or(defined.get("name"))
                : defined.get("name");
        Map<String, Object> volume = volume(
                driver.isEmpty() ? "local" : driver,
                name.or(mount.get("source")).text(),
                target,
                isReadOnly);
        defined.get(Translator.EXTENSION).map().forEach((field, value) -> volume.put(field, value.plain()));
        String kind = String.valueOf(volume.get("kind"));
        // A network volume that two services only read is the content of a CID.
        boolean hasOneUser = kind.equals("replicated") || (kind.equals("network") && !isReadOnly);
        if (hasOneUser && users(source).size() > 1) {
            throw mount.fault("only one service can mount the %s volume %s".formatted(kind, source));
        }
        boolean isPerReplica = draft.service.get("deploy", "mode").text().equals("global")
                || draft.service.get(Translator.EXTENSION, "stateful").isTrue();
        if ("local".equals(volume.get("kind")) && !isPerReplica) {
            volume.putIfAbsent("shared", true);
        }
        String given = String.valueOf(volume.get("source"));
        if (Boolean.TRUE.equals(volume.get("shared"))) {
            locate(volume, defined, name.isSet() || isExternal);
        } else if (isExternal) {
            throw defined.get("external").fault("only a local volume that all replicas share can be external");
        } else if (name.isSet()) {
            draft.findings.warn(name, "this volume belongs to the service, so no other project shares it");
        }
        requireNoEarlierData(mount, volume, given, name.isSet());
        draft.add("volumes", volume, mount);
    }

    /// In Docker a key keeps its data, whichever service mounts it.
    private void requireNoEarlierData(Node mount, Map<String, Object> volume, String given, boolean isNamed) {
        String project = draft.project.name();
        String owner = Boolean.TRUE.equals(volume.get("shared"))
                ? Volume.sharedOwner(String.valueOf(volume.getOrDefault("namespace", Translator.label(project))))
                : Translator.label(draft.name) + "." + Translator.label(project);
        var wanted = new VolumeName(owner, String.valueOf(volume.get("source")));
        Set<String> others = users(mount.get("source").text()).stream()
                .filter(user -> !user.equals(draft.name))
                .map(Translator::label)
                .collect(Collectors.toSet());
        boolean staysShared = !others.isEmpty() && "local".equals(volume.get("kind")) && !volume.containsKey("shared");
        Optional<VolumeName> earlier = names.earlier(project, wanted, given, isNamed, others, staysShared);
        if (earlier.isPresent()) {
            throw mount.fault(("the service would start without the data of %s. Keep that volume's service name and"
                            + " driver; or undeploy, and copy it with `volume export %1$s FILE` and"
                            + " `volume import %s FILE`; or start empty after `volume remove %1$s`")
                    .formatted(earlier.get(), wanted));
        }
    }

    private void locate(Map<String, Object> volume, Node defined, boolean isNamed) {
        if (volume.containsKey("namespace")) {
            return;
        }
        String project = draft.project.name();
        String source = String.valueOf(volume.get("source"));
        VolumeNames.Found found;
        try {
            found = isNamed
                    ? names.ofName(
                            project, source, Translator.isExternal(defined), text -> draft.findings.warn(defined, text))
                    : names.ofKey(project, source);
        } catch (IllegalArgumentException e) {
            throw defined.fault(e.getMessage());
        }
        volume.put("source", found.source());
        if (!found.namespace().equals(Translator.label(project))) {
            volume.put("namespace", found.namespace());
        }
    }

    /// The names of the services that mount a key.
    private List<String> users(String volume) {
        return draft.project.model().get("services").map().entrySet().stream()
                .filter(service -> service.getValue().get("volumes").list().stream()
                        .anyMatch(mount -> mount.get("type").text().equals("volume")
                                && mount.get("source").text().equals(volume)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Node definition(String key, String name, Node use) {
        Node all = draft.project.model().get(key);
        if (!all.map().containsKey(name)) {
            throw use.fault("the top-level key %s does not define \"%s\"".formatted(key, name));
        }
        ComposeKeys.TOP.check(all.get(name), key + ".*", draft.findings);
        return all.get(name);
    }

    private void copied(Node mount, Path source, String target, boolean isReadOnly) {
        if (!isReadOnly) {
            throw mount.fault(
                    "containers cannot write to your files: add :ro to send them a copy, or use a named volume");
        }
        Optional<List<Path>> directory;
        try {
            directory = files.below(source, MOST_FILES + 1);
        } catch (IOException e) {
            throw mount.fault("cannot list %s: %s".formatted(source, e.getMessage()));
        }
        List<Path> all = directory.orElse(List.of(source));
        if (all.size() > MOST_FILES) {
            throw mount.fault("%s has more than %d files; put them into the image".formatted(source, MOST_FILES));
        }
        if (directory.isPresent()) {
            draft.findings.warn(
                    mount, "the files of this directory are copied; they do not hide the image's other files there");
        }
        for (Path file : all) {
            String path = directory.isEmpty() ? target : target + "/" + source.relativize(file);
            use(Kind.CONFIG, store(Kind.CONFIG, file.getFileName().toString(), content(file, mount)), path, mount);
            if (files.isExecutable(file)) {
                draft.findings.warn(mount, "the copy of %s is not executable".formatted(file.getFileName()));
            }
        }
    }

    private byte[] content(Path file, Node position) {
        try {
            return files.read(file, SealedStatements.MAX_CONTENT)
                    .orElseThrow(() -> position.fault("there is no file " + file));
        } catch (IOException e) {
            throw position.fault(e.getMessage());
        }
    }

    private void given(Kind kind, String key, Node use) {
        String source = use.get("source").text();
        Node defined = definition(key, source, use);
        String name;
        if (Translator.isExternal(defined)) {
            Node named = defined.get("external").isMap() ? defined.get("external", "name") : defined.get("name");
            name = named.or(use.get("source")).text();
            if (!values.exists(kind, name)) {
                throw defined.fault("create it first: container %s set %s"
                        .formatted(kind.name().toLowerCase(Locale.ROOT), name));
            }
        } else {
            name = store(kind, source, content(defined));
        }
        use(kind, name, use.get("target").text(), use);
    }

    private byte[] content(Node defined) {
        if (Stream.of("file", "environment", "content")
                        .filter(key -> defined.get(key).isSet())
                        .count()
                != 1) {
            throw defined.fault("expected exactly one of file, environment, content and external");
        }
        if (defined.get("file").isSet()) {
            return content(Path.of(defined.get("file").text()), defined.get("file"));
        }
        Node variable = defined.get("environment");
        String text = variable.isSet()
                ? draft.project.variables().get(variable.text())
                : defined.get("content").text();
        if (text == null) {
            throw variable.fault("the variable %s is not set".formatted(variable.text()));
        }
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        if (content.length > SealedStatements.MAX_CONTENT) {
            throw defined.fault("a value has at most " + Sizes.text(SealedStatements.MAX_CONTENT));
        }
        return content;
    }

    private String store(Kind kind, String label, byte[] content) {
        return values.name(kind, Translator.label(draft.project.name()) + "." + label, content);
    }

    private void use(Kind kind, String name, String file, Node source) {
        draft.add(
                kind == Kind.SECRET ? "secrets" : "config", new TreeMap<>(Map.of("name", name, "file", file)), source);
    }
}
