package network.mycelium.simulation;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mycelium.simulation.Scenario.Step;

/// Does to machines, links and disks what a [Scenario] says.
///
/// | action | what it does |
/// |---|---|
/// | `crash 1,2`, `start 1,2` | power off and on |
/// | `pause 1`, `resume 1` | the machine is paused |
/// | `jump 1 10s` | its clock goes forward |
/// | `cut 1,2 -> 3`, `cut 1,2 <-> 3` | nothing gets through in that direction, or in both |
/// | `flap 1 <-> 2 300ms` | cut and restored in turns of that length, until `heal` |
/// | `heal` | all links carry again |
/// | `disk 1 full`, `sync-fails`, `slow`, `damaged`, `wiped`, `good` | what its disks do from now on |
///
/// A node is a number, or a name that the simulated protocol knows, such as `leader`. A protocol adds actions of its
/// own
/// by [#action].
public final class Faults {
    private static final Duration SLOW = Duration.ofMillis(200);

    private final Simulation simulation;
    private final Links links;
    private final Map<Integer, Machine> machines = new TreeMap<>();
    private final Map<String, Consumer<List<String>>> actions = new TreeMap<>();
    private final Function<String, Integer> names;
    private long heals;

    /// @param names the node of a name that is no number
    public Faults(Simulation simulation, Links links, List<Machine> machines, Function<String, Integer> names) {
        this.simulation = simulation;
        this.links = links;
        this.names = names;
        machines.forEach(machine -> this.machines.put(machine.number(), machine));
        actions.put("crash", words -> each(words, Machine::crash));
        actions.put("start", words -> each(words, Machine::start));
        actions.put("pause", words -> each(words, Machine::pause));
        actions.put("resume", words -> each(words, Machine::resume));
        actions.put("jump", words -> each(words, machine -> machine.jump(Scenario.duration(words.get(1)))));
        actions.put("disk", words -> each(words, machine -> disks(machine, words.get(1))));
        actions.put("cut", words -> pairs(words, links::cut));
        actions.put("flap", words -> flap(words, Scenario.duration(words.get(3)), true, heals));
        actions.put("heal", words -> heal());
    }

    /// Adds an action.
    public Faults action(String name, Consumer<List<String>> does) {
        actions.put(name, does);
        return this;
    }

    /// Starts the scenario now. Its steps run as simulated time advances.
    ///
    /// @throws IllegalArgumentException if there is an action that nobody knows
    public void play(Scenario scenario) {
        for (Step step : scenario.steps()) {
            Consumer<List<String>> action = actions.get(step.action());
            if (action == null) {
                throw new IllegalArgumentException(
                        "'" + step + "': the action must be one of " + String.join(", ", actions.keySet()));
            }
            simulation.after(step.at().toNanos() / 1000, () -> action.accept(step.words()));
        }
    }

    /// Heals all links; machines and disks stay as they are.
    public void heal() {
        heals++;
        links.heal();
    }

    /// Heals links and disks, starts what is down and resumes what is paused.
    public void healAll() {
        heal();
        for (Machine machine : machines.values()) {
            disks(machine, "good");
            machine.resume();
            machine.start();
        }
    }

    private static void disks(Machine machine, String state) {
        for (Disk<?> disk : machine.disks()) {
            switch (state) {
                case "full" -> disk.fault(Disk.Fault.FULL);
                case "sync-fails" -> disk.fault(Disk.Fault.SYNC_FAILS);
                case "slow" -> disk.slow(SLOW);
                case "damaged" -> disk.damage();
                case "wiped" -> disk.wipe();
                case "good" -> {
                    disk.fault(Disk.Fault.NONE);
                    disk.slow(Duration.ZERO);
                }
                default -> throw new IllegalArgumentException("Invalid disk state '" + state + "'");
            }
        }
    }

    private void flap(List<String> words, Duration turn, boolean cut, long begun) {
        if (begun != heals) {
            return;
        }
        pairs(words, cut ? links::cut : links::mend);
        simulation.after(turn.toNanos() / 1000, () -> flap(words, turn, !cut, begun));
    }

    private interface Pair {
        void accept(int from, int to);
    }

    private void pairs(List<String> words, Pair change) {
        boolean both = words.get(1).equals("<->");
        if (!both && !words.get(1).equals("->")) {
            throw new IllegalArgumentException("expected -> or <-> between two lists of nodes, not " + words.get(1));
        }
        for (int from : nodes(words.get(0))) {
            for (int to : nodes(words.get(2))) {
                change.accept(from, to);
                if (both) {
                    change.accept(to, from);
                }
            }
        }
    }

    private void each(List<String> words, Consumer<Machine> action) {
        nodes(words.getFirst()).forEach(node -> action.accept(machines.get(node)));
    }

    /// The nodes of a list such as `1,4` or `leader`.
    public List<Integer> nodes(String list) {
        return Arrays.stream(list.split(","))
                .map(name -> name.chars().allMatch(Character::isDigit)
                        ? (Integer) Integer.parseInt(name)
                        : names.apply(name))
                .toList();
    }
}
