package network.mycelium.spores.provider.client;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.provider.access.AccessRules;
import network.mycelium.spores.provider.access.ProtectedKeys;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.access.WorkloadKeys;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Refusal;
import network.mycelium.spores.provider.client.Request.Batch;
import network.mycelium.spores.provider.client.Request.Poll;
import network.mycelium.spores.provider.client.Request.Read;
import network.mycelium.spores.provider.client.Request.Submit;

/// Decides by the store whether a request is served. It runs before a command enters the log, so it is no part of the
/// replicated state machine.
///
/// @param caller its peer id
/// @param inGroup whether it is a member of the group
record Admission(String caller, Access access, boolean inGroup, WorkloadKeys workloads) {
    /// Bytes of results that sessions keep until their clients acknowledge them.
    static final long MAX_KEPT_RESULTS = 64 << 20;

    /// A smaller result is always kept, so that large ones never block fences.
    private static final long SMALL_RESULT = 4 << 10;

    /// Looks up the caller's standings now, so that the group's thread never waits for another component.
    static Admission of(
            Request request,
            String caller,
            Collection<PeerId> keys,
            Access access,
            boolean inGroup,
            Function<String, Standing> standing) {
        List<Command> commands = switch (request) {
            case Submit submit -> List.of(submit.command());
            case Batch batch -> batch.commands();
            default -> List.of();
        };
        Map<String, Standing> standings = new HashMap<>();
        for (Command command : commands) {
            if (access != Access.FULL && command instanceof Commit commit) {
                WorkloadKeys.instances(commit.transaction())
                        .forEach(instance -> standings.computeIfAbsent(instance, standing));
            }
        }
        return new Admission(caller, access, inGroup, new WorkloadKeys(caller, keys, standings));
    }

    /// Whether [#refusal] has anything to check.
    boolean concerns(Request request) {
        return access != Access.FULL || request instanceof Submit(Commit commit) && reads(commit);
    }

    static boolean reads(Commit commit) {
        return Stream.concat(commit.transaction().then().stream(), commit.transaction().otherwise().stream())
                .anyMatch(Get.class::isInstance);
    }

    /// Whether the caller owns the transaction's session, and nothing speaks against it.
    boolean admits(Store store, Commit commit) {
        var request = new Submit(commit);
        return store.owner(commit.session()).filter(caller::equals).isPresent()
                && (!concerns(request) || refusal(store, request).isEmpty());
    }

    Optional<Answer> refusal(Store store, Request request) {
        // A transaction that was done must get its result, whatever has changed since.
        if (request instanceof Submit(Commit commit) && store.isRepeated(commit)) {
            return Optional.empty();
        }
        return denial(store, request)
                .<Answer>map(why -> new Refusal(Kind.DENIED, why))
                .or(() -> request instanceof Submit(Commit commit) ? overflow(store, commit) : Optional.empty());
    }

    private Optional<String> denial(Store store, Request request) {
        if (access == Access.FULL) {
            return Optional.empty();
        }
        AccessRules rules = AccessRules.of(store.get(AccessRules.KEYS, Integer.MAX_VALUE));
        return switch (request) {
            case Read read -> rules.readDenial(access, read.range());
            case Poll poll -> rules.readDenial(access, poll.range());
            case Submit(Commit commit) ->
                ProtectedKeys.denial(caller, inGroup, commit)
                        .or(() -> workloads.denial(store, commit))
                        .or(() -> rules.denial(access, commit.transaction()));
            default -> Optional.empty();
        };
    }

    private static Optional<Answer> overflow(Store store, Commit commit) {
        long bytes = store.resultBytes(commit.transaction());
        if (bytes <= SMALL_RESULT || bytes + store.keptResultBytes(commit) <= MAX_KEPT_RESULTS) {
            return Optional.empty();
        }
        return Optional.of(new Changed(new Result.Refused(
                Result.Reason.FULL,
                "the transaction reads %d bytes, and all unacknowledged results may take %d: read outside of it"
                        .formatted(bytes, MAX_KEPT_RESULTS))));
    }
}
