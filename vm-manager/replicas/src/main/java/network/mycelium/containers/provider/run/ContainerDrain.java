package network.mycelium.containers.provider.run;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/// Takes containers out of service, and stops them when their drain time is over.
///
/// @param running the containers of one deployment; stopped ones are removed from it
/// @param changed called when other nodes must stop sending requests to a container
record ContainerDrain(List<Running> running, Runnable changed) {
    void withdraw(List<Running> which, Duration drain) {
        long end = System.nanoTime() + drain.toNanos();
        which.forEach(each -> each.withdraw(end));
        changed.run();
        if (drain.isZero()) {
            clear();
        }
    }

    /// Stops the containers whose drain time is over.
    void clear() {
        endWithdrawn(each -> each.left() <= 0);
    }

    void endWithdrawn(Predicate<Running> which) {
        List<Running> ended = running.stream()
                .filter(each -> each.isWithdrawn() && which.test(each))
                .toList();
        ended.forEach(each -> {
            each.close();
            running.remove(each);
        });
    }
}
