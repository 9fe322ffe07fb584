package network.mycelium.containers.provider.service;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.mycelium.component.Directive;
import network.mycelium.containers.DeploymentChange;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.RolloutWait;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.directive.NodeSelection;
import network.mycelium.containers.provider.image.ImageHolders;
import network.mycelium.containers.provider.job.JobRuns;
import network.mycelium.containers.provider.serve.Services;

/// A signed directive of a deployment, and the waits for its effects.
record SignedChange(
        Directive directive,
        Optional<String> pending,
        List<String> notes,
        Services services,
        ImageHolders holders,
        JobRuns jobs)
        implements DeploymentChange {
    @Override
    public String name() {
        return directive.instance();
    }

    @Override
    public String document() {
        return Directed.document(directive).orElseThrow();
    }

    private Deployment deployment() {
        return DeploymentDirectives.document(directive).deployment();
    }

    @Override
    public void awaitReady(Duration timeout, Consumer<String> progress) throws InterruptedException {
        if (pending.isPresent()) {
            throw new IllegalStateException(pending.get());
        }
        Deployment deployment = deployment();
        if (deployment.replicas() != 0 && deployment.job().isPresent()) {
            jobs.awaitDeployed(deployment, timeout, progress);
        } else if (deployment.replicas() != 0) {
            int seconds = Math.clamp(Math.ceilDiv(TimeUnit.MILLISECONDS.convert(timeout), 1000), 0, Integer.MAX_VALUE);
            NodeSelection selection = holders.engine().selection(holders.director());
            new RolloutWait(holders.director(), services::of, selection::excludes, progress, System::nanoTime)
                    .until(deployment, directive, seconds);
        }
    }

    @Override
    public boolean awaitImageCopy(Duration timeout) throws IOException, InterruptedException {
        Deployment deployment = deployment();
        long began = System.nanoTime();
        for (String image : deployment.driver().isBuiltIn() ? deployment.images() : List.<String>of()) {
            if (!holders.awaitCopy(image, timeout.minusNanos(System.nanoTime() - began))) {
                return false;
            }
        }
        return true;
    }
}
