package network.mycelium.testing;

import java.util.Properties;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Hides the runner's settings from a test, and restores them afterwards.
final class SystemProperties implements BeforeEachCallback, AfterEachCallback {
    private final Properties original = System.getProperties();

    @Override
    public void beforeEach(ExtensionContext context) {
        var copy = (Properties) original.clone();
        copy.keySet().removeIf(key -> key.toString().matches("seeds?(\\..*)?|schedules|mutations|vectors"));
        System.setProperties(copy);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        System.setProperties(original);
    }
}
