package network.mycelium.containers;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// A deployment to create or update, with the options of the change. Immutable.
public final class DeploymentRequest {
    private final String document;
    private final boolean patch;
    private final boolean force;
    private final boolean newDisk;
    private final Optional<Consumer<String>> warnings;

    private DeploymentRequest(
            String document, boolean patch, boolean force, boolean newDisk, Optional<Consumer<String>> warnings) {
        this.document = Objects.requireNonNull(document, "document");
        this.patch = patch;
        this.force = force;
        this.newDisk = newDisk;
        this.warnings = warnings;
    }

    /// The whole specification, in JSON. A field that it omits gets its default.
    public static DeploymentRequest of(String document) {
        return new DeploymentRequest(document, false, false, false, Optional.empty());
    }

    /// The name and the fields to change, in JSON. All other fields keep their values. An object is merged one level
    /// deep, and a list is replaced.
    public static DeploymentRequest patch(String fields) {
        return new DeploymentRequest(fields, true, false, false, Optional.empty());
    }

    /// Signs the change even if no node can run it now. The checks for volumes and disks still apply.
    public DeploymentRequest withForce(boolean value) {
        return new DeploymentRequest(document, patch, value, newDisk, warnings);
    }

    /// Starts a VM from a new disk. Its current disk is retained.
    public DeploymentRequest withNewDisk(boolean value) {
        return new DeploymentRequest(document, patch, force, value, warnings);
    }

    /// Receives warnings about the image. Without a receiver, an image that may be outdated is refused.
    public DeploymentRequest withWarnings(Consumer<String> receiver) {
        return new DeploymentRequest(document, patch, force, newDisk, Optional.of(receiver));
    }

    /// The JSON of [#of] or [#patch].
    public String document() {
        return document;
    }

    /// Whether [#patch] created it.
    public boolean isPatch() {
        return patch;
    }

    /// See [#withForce].
    public boolean isForced() {
        return force;
    }

    /// See [#withNewDisk].
    public boolean hasNewDisk() {
        return newDisk;
    }

    /// See [#withWarnings].
    public Optional<Consumer<String>> warnings() {
        return warnings;
    }
}
