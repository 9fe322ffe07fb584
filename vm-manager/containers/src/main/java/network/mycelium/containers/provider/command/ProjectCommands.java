package network.mycelium.containers.provider.command;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.component.Directive;
import network.mycelium.component.document.SourceReader;
import network.mycelium.containers.DeploymentChange;
import network.mycelium.containers.DeploymentRequest;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.compose.InlineValues;
import network.mycelium.containers.provider.compose.LocalFiles;
import network.mycelium.containers.provider.compose.model.ComposeLoader;
import network.mycelium.containers.provider.compose.model.Project;
import network.mycelium.containers.provider.compose.translate.TranslatedService;
import network.mycelium.containers.provider.compose.translate.Translator;
import network.mycelium.containers.provider.compose.translate.VolumeNames;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.job.JobFailedException;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Shown;

/// `deploy` and `undeploy` for a Compose project. Nothing is signed until every service has passed all checks.
///
/// @param reached describes a deployment, given whether the command has waited for it
record ProjectCommands(
        ProjectCheck check,
        DeploymentDirectives directing,
        SourceReader reader,
        Supplier<InlineValues> stores,
        Supplier<VolumeNames> volumes,
        BiFunction<Deployment, Boolean, Shown> reached) {

    /// @param seconds how long to wait for all services; 0 not to wait
    Object deploy(Arguments a, DeployFiles files, int seconds, PrintStream out) throws Exception {
        var warnings = new DeployWarnings(a, out);
        InlineValues values = stores.get();
        Project project = new ComposeLoader(reader, new LocalFiles(), warnings::add)
                .load(files.sources(), files.options(a.all("--profile")));
        List<TranslatedService> services =
                new Translator(new LocalFiles(), values, volumes.get(), warnings::add).translate(project);
        List<String> orphans = orphans(a, project, warnings);
        List<Document> documents = check.documents(a, project, services, orphans, warnings);
        if (a.has("--dry-run")) {
            return warnings.addTo(translation(project, documents));
        }
        // First, because a renamed service publishes the ports of its orphan.
        List<String> lines = remove(orphans, values);
        List<DeploymentChange> changes = new ArrayList<>();
        for (Document document : documents) {
            changes.add(values.apply(DeploymentRequest.of(document.text())
                    .withForce(a.has("--force"))
                    .withWarnings(warnings::add)));
        }
        List<Object> results = new ArrayList<>();
        long deadline = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        boolean waits = seconds > 0
                && changes.stream().allMatch(change -> change.pending().isEmpty());
        for (DeploymentChange change : changes) {
            lines.addAll(change.notes());
            if (waits) {
                await(change, Duration.ofNanos(deadline - System.nanoTime()), DeployCommands.progress(a, out));
                warnings.awaitCopy(change, seconds);
            }
            Shown result = change.pending()
                    .map(why ->
                            new Shown(change.name() + ": " + why, Map.of("deployment", change.name(), "pending", why)))
                    .orElseGet(() ->
                            reached.apply(Document.parse(change.document()).deployment(), waits));
            lines.add(result.text());
            results.add(result.data());
        }
        return warnings.addTo(new Shown(
                String.join("\n", lines),
                Map.of("project", project.name(), "deployments", results, "removed", orphans)));
    }

    private static void await(DeploymentChange change, Duration left, Consumer<String> progress)
            throws InterruptedException {
        try {
            change.awaitReady(
                    left.isPositive() ? left : Duration.ofSeconds(1),
                    line -> progress.accept(change.name() + ": " + line));
        } catch (JobFailedException e) {
            // It names its job, and has the exit code.
            throw e;
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    e.getMessage().startsWith(change.name()) ? e.getMessage() : change.name() + ": " + e.getMessage(),
                    e);
        }
    }

    private static String instance(Project project, String service) {
        return Deployment.instance(Translator.label(service), Translator.label(project.name()));
    }

    private List<String> deployed(Project project) {
        return directing.all().values().stream()
                .filter(each -> ProjectCheck.isOf(project, each))
                .map(Directive::instance)
                .toList();
    }

    /// The project's deployments that its files no longer have, if the caller wants them removed.
    private List<String> orphans(Arguments a, Project project, DeployWarnings warnings) {
        List<String> orphans = new ArrayList<>(deployed(project));
        project.services().forEach(service -> orphans.remove(instance(project, service)));
        if (!a.has("--remove-orphans") && !orphans.isEmpty()) {
            warnings.add("The files no longer have %s. Add --remove-orphans to undeploy them."
                    .formatted(String.join(", ", orphans)));
            return List.of();
        }
        return List.copyOf(orphans);
    }

    /// As YAML, with each field on one line.
    private static Shown translation(Project project, List<Document> documents) {
        var text = new StringBuilder();
        for (Document document : documents) {
            text.append("---\n");
            document.fields()
                    .forEach((name, value) -> text.append(name)
                            .append(": ")
                            .append(Json.write(value))
                            .append('\n'));
        }
        return new Shown(
                text.toString().strip(),
                Map.of(
                        "project",
                        project.name(),
                        "documents",
                        documents.stream().map(Document::fields).toList()));
    }

    Object undeploy(Arguments a, DeployFiles files, PrintStream out) throws Exception {
        var warnings = new DeployWarnings(a, out);
        // Only names count here, so an unset variable is not worth a warning.
        Project project =
                new ComposeLoader(reader, new LocalFiles(), _ -> {}).outline(files.sources(), files.options(List.of()));
        List<String> removed = new ArrayList<>(project.services().stream()
                .map(service -> instance(project, service))
                .toList());
        removed.retainAll(deployed(project));
        removed.addAll(orphans(a, project, warnings));
        if (removed.isEmpty()) {
            throw new IllegalArgumentException("No service of the project %s is deployed.".formatted(project.name()));
        }
        List<String> lines = remove(removed, stores.get());
        lines.add("Volumes are retained; see `volume list`.");
        return warnings.addTo(
                new Shown(String.join("\n", lines), Map.of("project", project.name(), "removed", removed)));
    }

    private static List<String> remove(List<String> instances, InlineValues values) throws Exception {
        List<String> lines = new ArrayList<>();
        for (String instance : instances) {
            lines.add(values.delete(instance).orElse("Removing %s from all nodes.".formatted(instance)));
        }
        return lines;
    }
}
