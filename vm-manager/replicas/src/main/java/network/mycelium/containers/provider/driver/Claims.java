package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import network.mycelium.component.Director;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// What a deployment takes of its node and of the network before it runs. Thread-safe.
@Component(service = Claims.class)
public final class Claims {
    private static final Logger LOG = System.getLogger(Claims.class.getName());

    private final Resources resources;
    private final Grants grants;
    private final Director director;
    private final Fencing fencing;

    @Activate
    public Claims(
            @Reference Resources resources,
            @Reference Grants grants,
            @Reference Director director,
            @Reference Fencing fencing) {
        this.resources = resources;
        this.grants = grants;
        this.director = director;
        this.fencing = fencing;
    }

    /// @param restart called when the deployment's grant ends; the next start then waits
    /// @throws UnfitException if there is no room, with both numbers
    /// @throws WaitingException if this node does not provide the deployment's grant
    void reserve(Deployment deployment, CleanupStack ends, Runnable restart) throws UnfitException, WaitingException {
        Map<Resource, Long> amounts = deployment.reserved().toMap();
        String purpose = "container " + deployment.instance();
        Optional<String> grant = deployment.placement().grant();
        try {
            if (grant.isPresent()) {
                ends.add(grants.reserveIn(provided(deployment), purpose, amounts, () -> {
                    LOG.log(
                            Level.INFO,
                            "Stopping {0}, because the grant {1} has ended",
                            deployment.instance(),
                            grant.get());
                    restart.run();
                }));
            } else if (!amounts.isEmpty()) {
                ends.add(resources.reserve(purpose, amounts));
            }
        } catch (ResourcesException e) {
            throw new UnfitException(e.getMessage(), e);
        } catch (NoSuchElementException _) {
            throw withoutGrant(grant.orElseThrow());
        }
    }

    /// Members choose the IDs of their requests, so a grant counts only if its holder signed the deployment.
    private Grants.Provided provided(Deployment deployment) throws WaitingException {
        String id = deployment.placement().grant().orElseThrow();
        List<String> signers = director.directives().stream()
                .filter(each -> each.component().equals(Directed.COMPONENT)
                        && each.instance().equals(deployment.instance()))
                .flatMap(each -> each.signers().stream())
                .toList();
        return grants.provided().stream()
                .filter(grant -> grant.id().equals(id) && signers.contains(grant.holder()))
                .findFirst()
                .orElseThrow(() -> withoutGrant(id));
    }

    private static WaitingException withoutGrant(String id) {
        return new WaitingException(
                InstanceHealth.State.STARTING,
                "waits for the grant %s, which this node does not provide".formatted(id));
    }

    /// What runs once stops with its fence, even if this process does not live to see it. Empty for all else.
    Optional<Fence> fence(Deployment deployment) throws IOException {
        if (!deployment.singleton()) {
            return Optional.empty();
        }
        return Optional.of(fencing.held(Fencing.COMPONENT + "containers/" + deployment.instance())
                .orElseThrow(
                        () -> new IOException("%s is a singleton, and this node does not hold its fencing lease: %s"
                                .formatted(deployment.instance(), fencing.problem()))));
    }

    /// Where the end of its fence stands, for processes that outlive this one.
    Optional<Path> fenceFile(Deployment deployment) throws IOException {
        Optional<Fence> fence = fence(deployment);
        return fence.isEmpty()
                ? Optional.empty()
                : Optional.of(fence.get()
                        .file()
                        .orElseThrow(() -> new IOException(
                                "The fencing lease of %s has no expiry file".formatted(deployment.instance()))));
    }
}
