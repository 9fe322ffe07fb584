package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.containers.provider.deploy.ReplicaLocator.Place;
import network.mycelium.containers.provider.remote.ContainerRequest;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.remote.Streams;
import network.mycelium.containers.runtime.RuntimeFault;

/// Follows what all containers of a deployment write, also those that begin later: that moved, or are more. For one
/// use.
final class LogFollower {
    /// How often nodes are looked for that have one.
    private static final Duration LOOK = Duration.ofMillis(250);

    private final Reach reach;
    private final PrintStream out;
    private Instant begun = Instant.now();
    /// By [#key], too; each tells whether nothing more comes while its node has a container.
    private final Map<String, Future<Boolean>> readers = new HashMap<>();

    /// Where there are any now, by [#key].
    private volatile Map<String, Place> places = Map.of();

    LogFollower(Reach reach, PrintStream out) {
        this.reach = reach;
        this.out = out;
    }

    /// Returns when nobody wants any of them any more, or all have done their work.
    ///
    /// @param now where there are any; empty if nobody wants any
    /// @param first what is asked of those that are there already; of later ones all is wanted
    /// @throws RuntimeFault if the only one cannot be read
    void follow(Supplier<Optional<List<Place>>> now, Function<Place, ContainerRequest> first) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                Function<Place, ContainerRequest> request = first;
                while (look(now.get(), threads, request)) {
                    if (out.checkError()) {
                        // Nobody listens any more.
                        return;
                    }
                    request = place -> since(place, begun);
                    Thread.sleep(LOOK);
                }
                LogReader.await(readers.values());
            } finally {
                places = Map.of();
                threads.shutdownNow();
            }
        }
    }

    /// @return whether there is more to come
    private boolean look(
            Optional<List<Place>> now, ExecutorService threads, Function<Place, ContainerRequest> request) {
        places =
                now.orElse(List.of()).stream().collect(Collectors.toMap(LogFollower::key, place -> place, (a, b) -> a));
        for (String key : readers.keySet().stream().filter(this::isRenamed).toList()) {
            readers.remove(key).cancel(true);
            // What the node wrote until now was printed.
            begun = Instant.now();
        }
        // It may come back to a node that it left.
        readers.entrySet()
                .removeIf(reader -> reader.getValue().state() == Future.State.SUCCESS
                        && !(reader.getValue().resultNow() && places.containsKey(reader.getKey())));
        places.forEach((key, place) ->
                readers.computeIfAbsent(key, _ -> threads.submit(() -> read(place, request.apply(place)))));
        boolean over = readers.values().stream().allMatch(Future::isDone);
        return !over || now.isPresent() && places.isEmpty();
    }

    private static String key(Place place) {
        return place.node() + " " + place.container();
    }

    /// Whether a replica is now read under another name: `DEPLOYMENT` while it is alone on its node, and
    /// `DEPLOYMENT/NUMBER` otherwise.
    private boolean isRenamed(String key) {
        return !places.containsKey(key)
                && places.keySet().stream()
                        .anyMatch(other -> other.startsWith(key + "/") || key.startsWith(other + "/"));
    }

    private static ContainerRequest since(Place place, Instant moment) {
        return ContainerRequest.logs(place.container(), -1, Optional.of(moment), true);
    }

    /// Reads what one node has, until that is elsewhere.
    ///
    /// @return whether it has done its work before
    private boolean read(Place place, ContainerRequest first) throws RuntimeFault, IOException, InterruptedException {
        ContainerRequest next = first;
        String problem = "";
        try (OutputStream lines = LogReader.lines(out, () -> name(place))) {
            do {
                try {
                    if (reach.run(place.node(), next, Streams.to(lines)) == 0) {
                        return true;
                    }
                    problem = "";
                } catch (RuntimeFault e) {
                    if (places.size() < 2) {
                        throw e;
                    }
                    LogReader.tell(lines, e);
                    return true;
                } catch (IOException e) {
                    // Asked again until it answers, or is replaced.
                    if (places.containsKey(key(place))
                            && !String.valueOf(e.getMessage()).equals(problem)
                            && !out.checkError()) {
                        problem = String.valueOf(e.getMessage());
                        LogReader.tell(lines, e);
                    }
                }
                next = since(place, Instant.now());
                Thread.sleep(LOOK);
            } while (places.containsKey(key(place)));
            return false;
        }
    }

    /// One alone need not be told from others.
    private String name(Place place) {
        Map<String, Place> now = places;
        return now.size() < 2 ? "" : now.getOrDefault(key(place), place).name() + "  ";
    }
}
