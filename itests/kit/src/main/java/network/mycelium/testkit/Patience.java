package network.mycelium.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.NoSuchElementException;
import java.util.regex.Pattern;
import network.mycelium.testkit.conditions.Condition;
import org.awaitility.Awaitility;
import org.json.JSONException;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The defaults of `await()`: it waits for [TestNetwork#SOON], and polls again only after a failure that means
/// [not there yet][#isNotThereYet]. Any other exception fails the test at once. JUnit finds this extension by itself,
/// as it does [NodeLogs].
public final class Patience implements BeforeAllCallback {
    /// How org.json reports a field that is missing or null.
    private static final Pattern NO_VALUE = Pattern.compile("\\] not found|JSONObject\\$Null");

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.ignoreExceptionsByDefaultMatching(Patience::isNotThereYet);
        // The death of an unrelated thread says nothing about a condition. The JVM prints it instead.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        Awaitility.setDefaultTimeout(TestNetwork.SOON);
        if (!Condition.selected().isEmpty()) {
            Awaitility.setDefaultPollInterval(TestNetwork.SLOW_POLL);
        }
    }

    /// Whether a failure can end by waiting: a socket or file cannot be reached, a node refuses a query, or a row or
    /// field is missing from its response.
    public static boolean isNotThereYet(Throwable failure) {
        return switch (failure) {
            case IOException _, UncheckedIOException _, CommandFailedError _, NoSuchElementException _ -> true;
            case JSONException json ->
                NO_VALUE.matcher(String.valueOf(json.getMessage())).find();
            default -> false;
        };
    }
}
