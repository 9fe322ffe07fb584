package network.mycelium.component.provider.framework;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;

/// One configuration of a Declarative Services component as SCR reported it, or a component that has none.
public record DsComponent(
        Bundle bundle,
        ComponentDescriptionDTO description,
        Optional<ComponentConfigurationDTO> configuration,
        State state) {

    public enum State {
        ACTIVE,
        /// A delayed component that nobody uses, a factory, or an immediate one whose activation is under way.
        SATISFIED,
        DISABLED,
        UNSATISFIED_CONFIGURATION,
        UNSATISFIED_REFERENCE,
        FAILED_ACTIVATION
    }

    /// A mandatory reference that has too few services.
    ///
    /// @param target its filter, or null
    public record MissingService(String reference, String service, String target) {
        @Override
        public String toString() {
            return "%s%s (reference %s)".formatted(service, target == null ? "" : " " + target, reference);
        }
    }

    public static List<DsComponent> of(
            Bundle bundle,
            ComponentDescriptionDTO description,
            Collection<ComponentConfigurationDTO> configurations,
            boolean enabled) {
        if (enabled && !configurations.isEmpty()) {
            return configurations.stream()
                    .map(one -> new DsComponent(bundle, description, Optional.of(one), state(one)))
                    .toList();
        }
        State state = !enabled
                ? State.DISABLED
                : "require".equals(description.configurationPolicy) ? State.UNSATISFIED_CONFIGURATION : State.SATISFIED;
        return List.of(new DsComponent(bundle, description, Optional.empty(), state));
    }

    private static State state(ComponentConfigurationDTO configuration) {
        return switch (configuration.state) {
            case ComponentConfigurationDTO.ACTIVE -> State.ACTIVE;
            case ComponentConfigurationDTO.UNSATISFIED_CONFIGURATION -> State.UNSATISFIED_CONFIGURATION;
            case ComponentConfigurationDTO.UNSATISFIED_REFERENCE -> State.UNSATISFIED_REFERENCE;
            case ComponentConfigurationDTO.FAILED_ACTIVATION -> State.FAILED_ACTIVATION;
            default -> State.SATISFIED;
        };
    }

    public String name() {
        return description.name;
    }

    /// The `component.id` of its configuration, or -1.
    public long id() {
        return configuration.map(one -> one.id).orElse(-1L);
    }

    public boolean isUp() {
        return state == State.ACTIVE || state == State.SATISFIED;
    }

    public boolean isFactory() {
        return description.factory != null;
    }

    /// Whether Configuration Admin has given it settings.
    public boolean isConfigured() {
        return configuration
                .filter(one -> one.properties != null && one.properties.containsKey(Constants.SERVICE_PID))
                .isPresent();
    }

    /// Whether its description sets a property to `optional`.
    public boolean declaresOptional(String property) {
        return "optional".equals(description.properties.get(property));
    }

    public boolean provides(String service) {
        return List.of(description.serviceInterfaces).contains(service);
    }

    public Optional<ActivationFailure> failure() {
        return configuration.map(one -> one.failure).map(ActivationFailure::new);
    }

    public List<MissingService> missing() {
        return configuration.map(one -> one.unsatisfiedReferences).stream()
                .flatMap(Arrays::stream)
                .flatMap(unsatisfied -> Arrays.stream(description.references)
                        .filter(reference -> reference.name.equals(unsatisfied.name))
                        // Felix lists optional references without a service, too.
                        .filter(reference -> reference.cardinality.startsWith("1") || hasMinimum(reference.name))
                        .map(reference ->
                                new MissingService(reference.name, reference.interfaceName, unsatisfied.target)))
                .toList();
    }

    private boolean hasMinimum(String reference) {
        return configuration.orElseThrow().properties.containsKey(reference + ".cardinality.minimum");
    }

    /// Its state as the predicate of a sentence.
    public String condition() {
        return switch (state) {
            case ACTIVE -> "is active";
            case SATISFIED ->
                description.immediate ? "is satisfied, but was not activated" : "is activated when it is first used";
            case DISABLED -> "is disabled";
            case UNSATISFIED_CONFIGURATION ->
                "waits for configuration " + String.join(", ", description.configurationPid);
            case UNSATISFIED_REFERENCE ->
                "waits for service "
                        + missing().stream().map(MissingService::toString).collect(Collectors.joining(", "))
                        + (lacksNetwork() ? ", which requires a network (`network init`, `network join`)" : "");
            case FAILED_ACTIVATION ->
                "failed to activate: "
                        + failure()
                                .map(one -> one.summary(description.implementationClass))
                                .orElse("SCR gives no reason");
        };
    }

    public boolean lacksNetwork() {
        return missingOfNetwork().isPresent();
    }

    /// A service that it lacks and that only a member of a network has.
    public Optional<String> missingOfNetwork() {
        return missing().stream()
                .map(MissingService::service)
                .filter(service -> service.startsWith("network.mycelium.identity."))
                .findFirst();
    }
}
