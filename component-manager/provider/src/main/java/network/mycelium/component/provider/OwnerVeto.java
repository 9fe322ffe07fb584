package network.mycelium.component.provider;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryIndex;

/// Applies the [OwnerPolicy] to components. It reads the file each time. Thread-safe.
record OwnerVeto(Path home, RepositoryIndex index) {
    boolean applies() {
        return OwnerPolicy.read(home).isPresent();
    }

    Set<String> bundled() {
        return index.bundled().stream().map(BundleRef::sha256).collect(Collectors.toSet());
    }

    /// Why a component may not run. A name alone proves nothing, because operators can publish any code under it.
    ///
    /// @param digests of its bundles
    Optional<String> objection(String component, Collection<String> digests) {
        return OwnerPolicy.read(home).flatMap(policy -> {
            if (!policy.permits(component)) {
                return Optional.of(
                        policy.problem().isEmpty()
                                ? "the owner's policy does not list it; the owner can add it in " + OwnerPolicy.FILE
                                : "%s is unusable: %s".formatted(OwnerPolicy.FILE, policy.problem()));
            }
            return bundled().containsAll(digests)
                    ? Optional.empty()
                    : Optional.of("the owner's policy permits only bundles of the installed distribution");
        });
    }
}
