package network.mycelium.trust.provider;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.LoadPolicy;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.setting.UnusableSettings;
import network.mycelium.trust.Trust;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// Refuses components of publishers who are trusted less than the settings ask for. Settings that cannot be read refuse
/// everything, and `node health` says so: a mistake must not open what was closed.
@Component(configurationPid = PublisherPolicy.PID)
@Designate(ocd = TrustConfig.class)
public final class PublisherPolicy implements LoadPolicy, HealthCheck, UnusableSettings {
    static final String PID = "network.mycelium.trust";

    private final Trust trust;
    private volatile Settings settings;

    /// @param problem why they cannot be read; empty if they can
    private record Settings(Thresholds thresholds, String problem) {
        static Settings of(TrustConfig config) {
            try {
                return new Settings(Thresholds.parse(config.publishers()), "");
            } catch (IllegalArgumentException e) {
                return new Settings(new Thresholds(Map.of()), e.getMessage());
            }
        }
    }

    @Activate
    public PublisherPolicy(@Reference Trust trust, TrustConfig config) {
        this.trust = trust;
        this.settings = Settings.of(config);
    }

    /// Without a moment in which everything may be loaded.
    @Modified
    void modified(TrustConfig config) {
        settings = Settings.of(config);
    }

    @Override
    public Optional<String> objection(Candidate candidate) {
        Settings now = settings;
        if (!now.problem().isEmpty()) {
            return Optional.of("the settings of %s cannot be read: %s".formatted(PID, now.problem()));
        }
        String component = candidate.component().split(" ")[0];
        Optional<Double> least = now.thresholds().of(component);
        if (least.isEmpty() || least.get() == 0) {
            return Optional.empty();
        }
        if (candidate.publisher().isEmpty()) {
            return Optional.of("%s is unsigned, and %s requires a publisher with a trust score of at least %s"
                    .formatted(candidate.bundle(), component, shown(least.get())));
        }
        String publisher = candidate.publisher().get();
        double bound = trust.of(Publishers.subject(publisher)).lowerBound();
        return bound >= least.get()
                ? Optional.empty()
                : Optional.of(
                        "the publisher of %s has the trust score %s, and %s needs %s; see `trust why %s` for the evidence, and `node config %s publishers` for the thresholds"
                                .formatted(
                                        candidate.bundle(),
                                        shown(bound),
                                        component,
                                        shown(least.get()),
                                        publisher,
                                        PID));
    }

    static String shown(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    @Override
    public String name() {
        return "trust";
    }

    @Override
    public Finding look() {
        Settings now = settings;
        Map<String, Double> bounds = now.thresholds().bounds();
        return new Finding(
                bounds.isEmpty() ? "any publisher is accepted" : "publishers need " + bounds,
                now.problem().isEmpty()
                        ? List.of()
                        : List.of(new Problem(
                                "no component can be loaded: " + now.problem(),
                                "fix it with `node config %s publishers=…`".formatted(PID))));
    }

    @Override
    public Map<String, String> unusable() {
        String problem = settings.problem();
        return problem.isEmpty() ? Map.of() : Map.of(PID + "/publishers", problem);
    }
}
