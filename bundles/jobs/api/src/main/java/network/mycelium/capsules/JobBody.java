package network.mycelium.capsules;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.multiformats.Cid;

/// A request to run an action, signed by its submitter. The CID of its capsule is the job's id.
///
/// @param action what each task runs, without the inputs that `each` and `dependencies` add
/// @param each a directory. The job has one task for each entry, which it receives as the input [#ITEM]
/// @param dependencies jobs whose outputs become inputs, by input name. They are parents of the capsule
/// @param verify how many members run each task; at least 1
/// @param deadline rounded down to milliseconds
/// @param nonce distinguishes equal jobs
/// @param name the program's name for display, such as `count.wasm`
/// @param inputNames the names of inputs for display, such as `books/`, by input name
public record JobBody(
        Action action,
        Optional<Cid> each,
        Map<String, Cid> dependencies,
        int verify,
        int priority,
        Optional<Instant> deadline,
        long nonce,
        String name,
        Map<String, String> inputNames)
        implements CapsuleBody {
    /// The name of the input that `each` adds.
    public static final String ITEM = "item";

    /// @throws IllegalArgumentException if a value is out of range, or two inputs have one name
    public JobBody {
        Checks.range("number of runners", verify, 1, 255);
        Checks.length("job name", name, 0, 1024);
        deadline = deadline.map(time -> time.truncatedTo(ChronoUnit.MILLIS));
        dependencies = Checks.sorted(dependencies);
        inputNames = Checks.sorted(inputNames);
        for (String input : dependencies.keySet()) {
            Checks.inputName(input);
            if (action.inputs().containsKey(input)) {
                throw new IllegalArgumentException("Two inputs have the name \"%s\"".formatted(input));
            }
        }
        if (each.isPresent() && (action.inputs().containsKey(ITEM) || dependencies.containsKey(ITEM))) {
            throw new IllegalArgumentException("The input name \"item\" is reserved in a job with many tasks");
        }
    }

    @Override
    public String kind() {
        return "job";
    }

    /// Whether a task of this job can have this action: the job's own, with exactly the inputs that the job leaves
    /// open.
    public boolean permits(Action task) {
        Set<String> open = new HashSet<>(dependencies.keySet());
        each.ifPresent(_ -> open.add(ITEM));
        Map<String, Cid> fixed = new HashMap<>(task.inputs());
        fixed.keySet().removeAll(open);
        return task.inputs().keySet().containsAll(open)
                && action.equals(new Action(
                        task.kind(),
                        task.profile(),
                        task.program(),
                        task.arguments(),
                        task.environment(),
                        fixed,
                        task.limits(),
                        task.salt()));
    }

    /// Starts a job that runs an action once.
    public static Builder builder(Action action) {
        return new Builder().action(action);
    }

    /// Starts a copy.
    public Builder toBuilder() {
        var copy = new Builder();
        copy.action = action;
        copy.each = each;
        copy.dependencies = dependencies;
        copy.verify = verify;
        copy.priority = priority;
        copy.deadline = deadline;
        copy.nonce = nonce;
        copy.name = name;
        copy.inputNames = inputNames;
        return copy;
    }

    /// Sets the fields of a [JobBody] by name. Not thread-safe.
    public static final class Builder {
        private Action action;
        private Optional<Cid> each = Optional.empty();
        private Map<String, Cid> dependencies = Map.of();
        private int verify = 1;
        private int priority;
        private Optional<Instant> deadline = Optional.empty();
        private long nonce;
        private String name = "";
        private Map<String, String> inputNames = Map.of();

        private Builder() {}

        /// Replaces the action.
        public Builder action(Action value) {
            action = value;
            return this;
        }

        /// By default the job has one task.
        public Builder each(Optional<Cid> value) {
            each = value;
            return this;
        }

        /// By default none.
        public Builder dependencies(Map<String, Cid> value) {
            dependencies = value;
            return this;
        }

        /// By default 1.
        public Builder verify(int value) {
            verify = value;
            return this;
        }

        /// By default 0.
        public Builder priority(int value) {
            priority = value;
            return this;
        }

        /// By default none.
        public Builder deadline(Optional<Instant> value) {
            deadline = value;
            return this;
        }

        /// By default 0.
        public Builder nonce(long value) {
            nonce = value;
            return this;
        }

        /// By default empty.
        public Builder name(String value) {
            name = value;
            return this;
        }

        /// By default none.
        public Builder inputNames(Map<String, String> value) {
            inputNames = value;
            return this;
        }

        /// @throws IllegalArgumentException if a value is out of range, or two inputs have one name
        public JobBody build() {
            return new JobBody(action, each, dependencies, verify, priority, deadline, nonce, name, inputNames);
        }
    }
}
