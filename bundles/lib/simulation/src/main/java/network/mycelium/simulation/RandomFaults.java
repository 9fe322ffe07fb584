package network.mycelium.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.simulation.Scenario.Step;

/// Makes scenarios of faults, so that a bad one can be printed, shortened and kept as a file.
public final class RandomFaults {
    private final RandomGenerator random;
    private final int nodes;
    private final List<String> more;
    private final List<Step> steps = new ArrayList<>();
    private Duration at = Duration.ZERO;

    /// @param nodes how many machines there are; their numbers begin with 1
    /// @param more actions of the protocol, each on one node
    public RandomFaults(RandomGenerator random, int nodes, String... more) {
        this.random = random;
        this.nodes = nodes;
        this.more = List.of(more);
    }

    /// Faults for so long, one every second or so. At the end all may be broken: see [Faults#healAll()].
    public Scenario scenario(Duration length) {
        while (at.compareTo(length) < 0) {
            at = at.plusMillis(100 + random.nextInt(1_500));
            next();
        }
        return new Scenario(steps);
    }

    private void next() {
        String one = some(1);
        if (!more.isEmpty() && random.nextInt(3) == 0) {
            add(more.get(random.nextInt(more.size())), one);
            return;
        }
        switch (random.nextInt(12)) {
            case 0, 1 -> add("crash", one);
            case 2 -> add("start", all());
            case 3 -> add("pause", one);
            case 4 -> add("resume", all());
            case 5 -> add("jump", one, Scenario.text(Duration.ofMillis(100L << random.nextInt(8))));
            case 6 -> add("cut", one, "->", some(1 + random.nextInt(nodes - 1)));
            case 7 -> halves(false);
            case 8 -> halves(true);
            case 9 -> add("flap", one, "<->", some(1 + random.nextInt(nodes - 1)), 50 + random.nextInt(500) + "ms");
            case 10 ->
                add("disk", one, List.of("slow", "good", "sync-fails", "full").get(random.nextInt(4)));
            default -> add("heal");
        }
    }

    /// Two halves; with a bridge, one node hears both.
    private void halves(boolean bridge) {
        List<Integer> mixed = mixed();
        int cut = 1 + random.nextInt(nodes - 1);
        List<Integer> far = mixed.subList(Math.min(nodes, cut + (bridge ? 1 : 0)), nodes);
        if (!far.isEmpty()) {
            add("heal");
            add("cut", text(mixed.subList(0, cut)), "<->", text(far));
        }
    }

    private void add(String action, String... words) {
        steps.add(new Step(at, action, List.of(words)));
    }

    private List<Integer> mixed() {
        List<Integer> all =
                new ArrayList<>(IntStream.rangeClosed(1, nodes).boxed().toList());
        for (int i = nodes; i > 1; i--) {
            Collections.swap(all, i - 1, random.nextInt(i));
        }
        return all;
    }

    private String some(int count) {
        return text(mixed().subList(0, count));
    }

    private String all() {
        return text(IntStream.rangeClosed(1, nodes).boxed().toList());
    }

    private static String text(List<Integer> numbers) {
        return numbers.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }
}
