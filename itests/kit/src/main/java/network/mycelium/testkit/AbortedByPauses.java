package network.mycelium.testkit;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/// Does nothing: a failure is a failure, however long the machine stalled.
///
/// @deprecated Remove it. Hand in a clock, or assert what holds at any speed, such as the order of fencing tokens.
@Deprecated
public final class AbortedByPauses implements BeforeEachCallback, AfterEachCallback, TestExecutionExceptionHandler {
    @Override
    public void beforeEach(ExtensionContext context) {}

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw failure;
    }

    @Override
    public void afterEach(ExtensionContext context) {}
}
