package network.mycelium.component.director.fence;

import java.time.Duration;
import network.mycelium.component.fence.FenceTerm;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.metatype.annotations.Designate;

/// The term from this node's settings. A change restarts nothing.
@Component(configurationPid = FencingConfig.PID)
@Designate(ocd = FencingConfig.class)
public final class ConfiguredTerm implements FenceTerm {
    private volatile Duration term = DEFAULT;

    /// The bounds apply also to values that bypass the settings files.
    @Activate
    @Modified
    void configure(FencingConfig config) {
        term = Duration.ofSeconds(Math.clamp(config.term_seconds(), FencingConfig.MIN_TERM, FencingConfig.MAX_TERM));
    }

    @Override
    public Duration get() {
        return term;
    }
}
