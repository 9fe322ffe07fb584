package network.mycelium.shell.provider.command;

import java.lang.System.Logger.Level;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Questions to other bundles while somebody types.
public final class CompletionQuery {
    /// Longer nobody waits for the end of a word: three seconds.
    private static final int STEPS = 30;

    private static final int STEP_MILLIS = 100;

    private CompletionQuery() {}

    /// @param otherwise what is taken if the answer fails, or does not come soon
    public static <T> T ask(String what, Callable<T> question, T otherwise) {
        var answer = new FutureTask<>(question);
        Thread asks = Thread.ofPlatform().daemon().name(what).start(answer);
        try {
            return await(answer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            asks.interrupt();
            System.getLogger(CompletionQuery.class.getName()).log(Level.DEBUG, "no answer to who types: " + what, e);
        }
        return otherwise;
    }

    /// Waits in steps, so that a pause of the host uses up one step and not the whole timeout.
    static <T> T await(Future<T> answer) throws InterruptedException, ExecutionException, TimeoutException {
        for (int left = STEPS; ; left--) {
            try {
                return answer.get(STEP_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (left == 1) {
                    throw e;
                }
            }
        }
    }
}
