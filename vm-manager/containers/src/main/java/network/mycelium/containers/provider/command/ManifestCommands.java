package network.mycelium.containers.provider.command;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.containers.manifest.ManifestDeployer;
import network.mycelium.containers.manifest.ManifestDeployer.Outcome;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Shown;

/// `deploy` and `undeploy` for Kubernetes manifests, which the component `kubernetes` handles.
///
/// @param service empty while that component is not ready
public record ManifestCommands(Supplier<Optional<ManifestDeployer>> service) {

    /// @param seconds how long to wait for all workloads; 0 not to wait
    Shown deploy(Arguments a, DeployFiles files, int seconds, PrintStream out) throws InterruptedException {
        ManifestDeployer deployer = deployer(files);
        var warnings = new DeployWarnings(a, out);
        boolean dryRun = a.has("--dry-run");
        List<Outcome> outcomes = deployer.apply(files.texts(), a.option("--namespace", ""), dryRun, warnings::add);
        if (seconds > 0 && !dryRun) {
            deployer.awaitReady(outcomes, Duration.ofSeconds(seconds), DeployCommands.progress(a, out));
        }
        return warnings.addTo(shown(outcomes, dryRun ? " (dry run)" : ""));
    }

    public Shown undeploy(Arguments a, DeployFiles files) {
        return shown(deployer(files).delete(files.texts(), a.option("--namespace", "")), "");
    }

    private ManifestDeployer deployer(DeployFiles files) {
        return service.get()
                .orElseThrow(() -> new IllegalStateException(
                        "Kubernetes manifests such as %s require the component kubernetes, which is not loaded or not ready. Run `network direct kubernetes`, or see `node health`."
                                .formatted(files.texts().keySet().iterator().next())));
    }

    private static Shown shown(List<Outcome> outcomes, String suffix) {
        return new Shown(
                outcomes.stream()
                        .map(each -> "%s/%s %s%s".formatted(each.resource(), each.name(), each.action(), suffix))
                        .collect(Collectors.joining("\n")),
                Map.of(
                        "objects",
                        outcomes.stream()
                                .map(each -> Map.of(
                                        "resource", each.resource(),
                                        "namespace", each.namespace(),
                                        "name", each.name(),
                                        "action", each.action()))
                                .toList()));
    }
}
