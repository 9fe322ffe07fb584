package network.mycelium.containers.provider.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.PublishedPorts;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.containers.provider.compose.model.Project;
import network.mycelium.containers.provider.compose.translate.TranslatedService;
import network.mycelium.containers.provider.compose.translate.Translator;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.DocumentAdmission;
import network.mycelium.containers.provider.deploy.ImagePinning;
import network.mycelium.node.command.Arguments;
import network.mycelium.support.json.Fields;

/// Finds what a registry or the network would refuse of a Compose project, before its first service is signed.
record ProjectCheck(Engine engine, Director director, DeploymentDirectives directing, DocumentAdmission admission) {

    static boolean isOf(Project project, Directive directive) {
        Deployment deployment = DeploymentDirectives.document(directive).deployment();
        return project.name().equals(deployment.labels().get(Translator.PROJECT_LABEL));
    }

    /// The documents with their images pinned. A dry run only warns of faults.
    ///
    /// @param removed deployments that are removed first
    /// @throws IllegalArgumentException with one line for each fault
    List<Document> documents(
            Arguments a,
            Project project,
            List<TranslatedService> services,
            List<String> removed,
            DeployWarnings warnings) {
        var pinning = new ImagePinning(engine, directing, !a.has("--dry-run"), warnings::add);
        Map<String, Directive> present = directing.all();
        Map<String, Deployment> others = new HashMap<>();
        present.forEach((name, directive) ->
                others.put(name, DeploymentDirectives.document(directive).deployment()));
        removed.forEach(others::remove);
        List<String> faults = new ArrayList<>();
        List<Document> documents = new ArrayList<>();
        List<Deployment> planned = new ArrayList<>();
        // Without replicas, they no longer count against a quota.
        removed.forEach(name -> planned.add(DeploymentDirectives.document(present.get(name))
                .with("replicas", 0)
                .deployment()));
        List<Directive> directives = new ArrayList<>();
        Map<String, Node> sources = new HashMap<>();
        for (TranslatedService service : services) {
            Document document = service.document();
            String instance = document.deployment().instance();
            if (present.containsKey(instance) && !isOf(project, present.get(instance)) && !a.has("--force")) {
                faults.add(
                        service.source().about(instance + " exists and is not of this project; --force replaces it"));
            }
            try {
                Document pinned =
                        pinning.pinned(directing.changed(admission.withDefaults(document.fields()), true), true);
                document = service.withImage(pinned);
                admission.check(pinned.deployment(), planned);
                PublishedPorts.check(pinned.deployment(), others.values());
                planned.add(pinned.deployment());
                others.put(instance, pinned.deployment());
                directives.add(directing.directive(unpublished(pinned)));
                sources.put(directives.getLast().key(), service.source());
            } catch (ImageFault e) {
                faults.add(service.source().get("image").about(e.getMessage()));
            } catch (IllegalArgumentException | IllegalStateException e) {
                faults.add(service.source().about(e.getMessage()));
            }
            documents.add(document);
        }
        director.objections(directives, Set.of(), a.has("--force"))
                .forEach((key, against) -> faults.add(sources.get(key).about(String.join(" ", against))));
        if (a.has("--dry-run")) {
            faults.forEach(warnings::add);
        } else if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", faults) + "\nNothing was deployed.");
        }
        return documents;
    }

    /// A directive is refused for a port that is published now, also by a service that is about to give it up.
    private static Document unpublished(Document document) {
        if (!document.deployment().publishes()) {
            return document;
        }
        List<String> ports = document.deployment().ports().stream()
                .map(port -> "%d:%d/%s".formatted(port.port(), port.target(), Fields.word(port.protocol())))
                .distinct()
                .toList();
        return document.with("ports", ports).with("endpoint", null);
    }
}
