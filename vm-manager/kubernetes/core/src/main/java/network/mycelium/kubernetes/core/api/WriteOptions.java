package network.mycelium.kubernetes.core.api;

import java.util.function.Consumer;
import network.mycelium.kubernetes.core.object.FieldValidation;

/// The parameters of a write.
///
/// @param manager the field manager
/// @param force whether an apply takes over conflicting fields
/// @param tenant whether the caller's token is limited to namespaces
/// @param warnings receives the texts of `Warning` headers, possibly more than once
public record WriteOptions(
        String manager,
        boolean dryRun,
        boolean force,
        FieldValidation validation,
        boolean tenant,
        Consumer<String> warnings) {}
