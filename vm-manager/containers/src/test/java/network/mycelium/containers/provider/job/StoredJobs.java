package network.mycelium.containers.provider.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.node.Fakes;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;

/// Deployed jobs, and their records in a Raft store in memory.
final class StoredJobs {
    static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    final List<Directive> directives = new ArrayList<>();
    final Director director = Fakes.of(
            Director.class,
            Map.of(
                    "directives", _ -> directives,
                    "nodes", _ -> List.of(),
                    "shortfall", _ -> List.of(),
                    "direct", given -> direct((Directive) given.getFirst())));
    final JobStore store = new JobStore();
    /// The keys that were given a time to live, once for each time.
    final List<String> expiring = new ArrayList<>();

    boolean hasMajority = true;
    /// What another node does between the next read and write.
    Runnable meanwhile = () -> {};

    private final Map<String, KeyValue> values = new TreeMap<>();
    private long revision;

    StoredJobs() {
        store.coordination = Fakes.of(
                Coordination.class,
                Map.of(
                        "within", _ -> store.coordination,
                        "readStale", this::view,
                        "read", this::read,
                        "expiry", given -> new Operation.Get(Range.of((String) given.getFirst()), 0),
                        "commit", given -> commit((Transaction) given.getFirst())));
    }

    private Directive direct(Directive directive) {
        directives.removeIf(each -> each.key().equals(directive.key()));
        directives.add(directive);
        return directive;
    }

    Deployment deploy(String fields) {
        var directing = new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director);
        Map<String, Object> all = new HashMap<>(Map.of("name", "sum", "image", "a"));
        all.putAll(Document.fieldsOf("{" + fields.replace('\'', '"') + "}"));
        Document document = directing.changed(all, true);
        direct(directing.directive(document));
        return document.deployment();
    }

    /// @param runs each `REVISION:STATUS`, oldest first. `new` has no container yet, and `failed` has the exit code 3
    static JobRecord history(String runs) {
        JobRecord record = JobRecord.EMPTY;
        for (String each : runs == null ? new String[0] : runs.split(" ", -1)) {
            String[] parts = each.split(":", 2);
            JobRun run = JobRun.begin(record.nextNumber(), Long.parseLong(parts[0]), "manual", START);
            var attempt = new Attempt(record.attempts() + 1, 0, 1, "oak", 0, Attempt.Status.RUNNING, -1, "");
            Instant end = START.plusSeconds(90);
            record = record.revised(run.revision(), "")
                    .with(
                            switch (parts[1]) {
                                case "new" -> run;
                                case "running" -> run.with(attempt);
                                case "succeeded" ->
                                    run.with(attempt.ended(Attempt.Status.SUCCEEDED, 0, ""))
                                            .end(JobRun.Status.SUCCEEDED, 0, "", end);
                                case "failed" ->
                                    run.with(attempt.ended(Attempt.Status.FAILED, 3, "no disk"))
                                            .end(JobRun.Status.FAILED, 3, "no disk", end);
                                case "replaced" -> run.with(attempt).end(JobRun.Status.REPLACED, 1, "it changed", end);
                                default -> throw new IllegalArgumentException(each);
                            });
        }
        return record;
    }

    void put(Deployment job, String runs) {
        put(JobStore.key(job), JobCodec.write(history(runs)));
    }

    void put(String key, byte[] value) {
        values.put(key, new KeyValue(key, value, 1, ++revision, 0));
    }

    private Coordination.View read(List<Object> given) throws CoordinationException {
        if (!hasMajority) {
            throw new CoordinationException(CoordinationException.Kind.UNAVAILABLE, "no majority");
        }
        return view(given);
    }

    private Coordination.View view(List<Object> given) {
        List<KeyValue> found = values.values().stream()
                .filter(each -> ((Range) given.getFirst()).contains(each.key()))
                .toList();
        int count = Math.min((Integer) given.get(1), found.size());
        return new Coordination.View(found.subList(0, count), revision, count < found.size(), Optional.empty());
    }

    private Transaction.Outcome commit(Transaction transaction) {
        Runnable other = meanwhile;
        meanwhile = () -> {};
        other.run();
        var condition = (Unchanged) transaction.conditions().getFirst();
        KeyValue present = values.get(condition.key());
        boolean holds = condition.modified() == (present == null ? 0 : present.modified());
        for (Operation operation : holds ? transaction.then() : transaction.otherwise()) {
            if (operation instanceof Operation.Put put) {
                put(put.key(), put.value());
            } else {
                // The read stands for the expiry, which has no public type.
                expiring.add(((Operation.Get) operation).range().from());
            }
        }
        return new Transaction.Outcome(holds, revision, List.of());
    }
}
