package network.mycelium.repository.provider.source;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Bundles from where their index says that they are: a directory or a web server.
@Component(property = "service.ranking:Integer=-100", configurationPid = UrlBundleSource.PID)
@Designate(ocd = UrlBundleSource.Config.class)
public final class UrlBundleSource implements BundleSource {
    /// Far below what a transfer gets of a slow link that it shares with others.
    static final int MINIMUM_BYTES_PER_SECOND = 1 << 10;

    static final int TIMEOUT_MILLIS = 30_000;

    static final String PID = "network.mycelium.repository.url";

    @ObjectClassDefinition(name = "Bundles by URL")
    @interface Config {
        @AttributeDefinition(description = "Milliseconds to wait for a connection and for each read", min = "0")
        int timeout_millis() default TIMEOUT_MILLIS;

        @AttributeDefinition(description = "The slowest transfer accepted, in bytes a second", min = "0")
        int minimum_bytes_per_second() default MINIMUM_BYTES_PER_SECOND;
    }

    private final UrlReader reader;

    @Activate
    public UrlBundleSource(Config config) {
        reader = new UrlReader(Duration.ofMillis(config.timeout_millis()), config.minimum_bytes_per_second());
    }

    @Override
    public String name() {
        return "url";
    }

    @Override
    public boolean mayHave(BundleRef bundle) {
        return true;
    }

    @Override
    public InputStream open(BundleRef bundle) throws IOException {
        return reader.open(bundle.location());
    }
}
