package network.mycelium.containers.provider.compose.translate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.PublishedPorts;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.containers.provider.compose.model.Project;
import network.mycelium.containers.provider.compose.model.ProjectFiles;
import network.mycelium.support.json.FieldException;

/// Translates the enabled services of a project. The project becomes a namespace, and each service a deployment.
///
/// @param warnings receives one line, with file and line, for each key that has no or another effect
public record Translator(ProjectFiles files, ValueNames values, VolumeNames volumes, Consumer<String> warnings) {
    /// The label with a deployment's project.
    public static final String PROJECT_LABEL = Deployment.PROJECT_LABEL;
    /// The key of a service or volume with fields of a deployment document.
    static final String EXTENSION = "x-mycelium";
    /// For a job with `restart: on-failure` and no limit.
    static final int JOB_RETRIES = 10;

    /// The DNS label for the name of a project or service.
    public static String label(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[_.]", "-").replaceAll("^-+|-+$", "");
    }

    /// Docker's names of capabilities, such as `net_admin`, as a document has them.
    public static List<String> capabilities(List<String> names) {
        return names.stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .map(name -> name.equals("ALL") || name.startsWith("CAP_") ? name : "CAP_" + name)
                .toList();
    }

    static boolean isExternal(Node definition) {
        return definition.get("external").isMap() || definition.get("external").isTrue();
    }

    /// @return each service after its dependencies
    /// @throws IllegalArgumentException with one line for each fault, which names its file and line
    public List<TranslatedService> translate(Project project) {
        var findings = new Findings(warnings);
        // Definitions are checked where a service uses them.
        Map<String, Node> top = new LinkedHashMap<>(project.model().map());
        top.keySet().removeAll(Set.of("volumes", "networks", "secrets", "configs"));
        ComposeKeys.TOP.check(new Node("", 0, "", "", top), "", findings);
        if (label(project.name()).isEmpty()) {
            findings.refuse(project.model(), "the project has no name; set name, or use --namespace");
        }
        if (project.enabled().isEmpty()) {
            findings.refuse(project.model().get("services"), "no service is enabled; add one, or use --profile");
        }
        List<TranslatedService> all = new ArrayList<>();
        for (String name : project.enabled()) {
            ComposeKeys.SERVICE.check(project.service(name), "", findings);
            findings.attempt(() -> service(new Draft(project, name, findings)).ifPresent(all::add));
        }
        checkConflicts(all, findings);
        findings.throwFaults();
        return all;
    }

    /// @return empty if it has no image, which is reported
    private Optional<TranslatedService> service(Draft draft) {
        Node service = draft.service;
        draft.put("name", label(draft.name), service);
        draft.put(
                "namespace", label(draft.project.name()), draft.project.model().get("name"));
        Stream.<Consumer<Draft>>of(
                        ProgramFields::program,
                        NetworkFields::ports,
                        NetworkFields::names,
                        NetworkFields::access,
                        same -> new MountFields(same, files, values, volumes).translate(),
                        SchedulingFields::replicas,
                        SchedulingFields::restart,
                        SchedulingFields::resources,
                        SchedulingFields::placement,
                        SchedulingFields::update,
                        SchedulingFields::dependencies,
                        ProgramFields::sandbox)
                .forEach(part -> draft.findings.attempt(() -> part.accept(draft)));
        Optional<Map<String, Object>> imageCheck = ProgramFields.health(draft);
        for (Node labels : List.of(service.get("labels"), service.get("deploy", "labels"))) {
            labels.map().forEach((key, value) -> draft.putEntry("labels", key, value.text(), value));
        }
        override(draft, service.get(EXTENSION));
        draft.putEntry("labels", PROJECT_LABEL, draft.project.name(), service);
        return draft.fields().containsKey("image")
                ? Optional.of(new TranslatedService(service, document(draft), imageCheck))
                : Optional.empty();
    }

    private static void override(Draft draft, Node extension) {
        for (String field : List.of("name", "namespace")) {
            if (extension.map().containsKey(field)) {
                throw extension.get(field).fault("the names of the service and the project set this");
            }
        }
        if (extension.get("health").isSet()) {
            draft.fields().remove("probes");
        }
        draft.override(extension);
    }

    private Document document(Draft draft) {
        Document document;
        ExposedSecrets.in(draft.fields()).forEach(warning -> draft.findings.warn(draft.sourceOf(warning), warning));
        try {
            document = Document.of(VariableSealing.sealed(draft.fields(), values));
        } catch (FieldException e) {
            throw draft.sourceOf(e.getMessage()).fault(e.getMessage());
        }
        for (String field : document.unknown()) {
            draft.findings.refuse(draft.sourceOf(field), "a deployment has no field " + field);
        }
        return document;
    }

    private static void checkConflicts(List<TranslatedService> services, Findings findings) {
        for (int i = 0; i < services.size(); i++) {
            Node source = services.get(i).source();
            Deployment deployment = services.get(i).document().deployment();
            for (TranslatedService earlier : services.subList(0, i)) {
                Deployment other = earlier.document().deployment();
                if (other.name().equals(deployment.name())) {
                    findings.refuse(
                            source,
                            "this and %s would both be named %s"
                                    .formatted(earlier.source().path(), other.name()));
                }
                try {
                    PublishedPorts.check(deployment, List.of(other));
                } catch (IllegalArgumentException e) {
                    findings.refuse(source.get("ports"), e.getMessage());
                }
            }
        }
    }
}
