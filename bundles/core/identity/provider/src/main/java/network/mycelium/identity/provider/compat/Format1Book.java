package network.mycelium.identity.provider.compat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.member.Access;
import network.mycelium.libp2p.PeerId;

/// What was in effect in a network of format 1, by the rules of that format (ADR 8 and 12). It reads no clock: a
/// certificate that has expired since is no removal. Not thread-safe.
final class Format1Book {
    private record Successor(PeerId key, long since) {}

    private final Format1Genesis genesis;
    private final Map<Register, Format1Statement> holding = new TreeMap<>();

    /// The latest of each register that lacks signatures.
    private final Map<Register, Format1Statement> proposals = new TreeMap<>();

    private final Map<PeerId, Successor> after = new HashMap<>();
    private final Map<PeerId, PeerId> before = new HashMap<>();

    Format1Book(Format1Genesis genesis) {
        this.genesis = genesis;
    }

    Format1Genesis genesis() {
        return genesis;
    }

    /// Takes statements in any order: one of them may appoint the signer of another.
    void addAll(List<Format1Statement> statements) {
        List<Format1Statement> left = new ArrayList<>(statements);
        left.removeIf(statement -> !statement.network().equals(genesis.id().toString()));
        int size;
        do {
            size = left.size();
            List<Format1Statement> refused = new ArrayList<>();
            for (Format1Statement statement : left) {
                if (!add(statement)) {
                    refused.add(statement);
                }
            }
            left = refused;
        } while (left.size() < size);
    }

    /// Takes a peer's statements. A key that was replaced or revoked may be stolen, so it signs no further rotation.
    void learn(List<Format1Statement> statements) {
        Set<PeerId> ended = endedKeys();
        addAll(statements.stream()
                .filter(s -> !s.is(Format1Statement.ROTATION) || Collections.disjoint(s.signers(), ended))
                .toList());
    }

    /// @return false if it is not in effect, but could be after others
    private boolean add(Format1Statement offered) {
        Format1Statement known = holding.get(offered.register());
        if (known != null && !offered.replaces(known)) {
            return true;
        }
        if (offered.is(Format1Statement.ROTATION) && !mayRotate(offered)) {
            return false;
        }
        Format1Statement proposed = proposals.get(offered.register());
        boolean same = proposed != null && proposed.hash().equals(offered.hash());
        Format1Statement whole = same ? offered.merged(proposed) : offered;
        if (!isEnough(whole)) {
            if (signatures(whole) > 0 && (proposed == null || same || whole.replaces(proposed))) {
                proposals.put(whole.register(), whole);
            }
            return false;
        }
        holding.put(whole.register(), whole);
        if (proposed != null && !proposed.replaces(whole)) {
            proposals.remove(whole.register());
        }
        if (whole.is(Format1Statement.ROTATION)) {
            rotate(whole);
        }
        return true;
    }

    private boolean mayRotate(Format1Statement rotation) {
        PeerId next = rotation.nextKey();
        boolean taken =
                certificate(next).isPresent() || isFounder(next) || after.containsKey(next) || before.containsKey(next);
        return certificate(rotation.subject())
                        .filter(c -> !c.certificate().revoked())
                        .isPresent()
                && (!taken || rotation.subject().equals(before.get(next)));
    }

    private void rotate(Format1Statement rotation) {
        Successor mistaken = after.put(rotation.subject(), new Successor(rotation.nextKey(), rotation.issued()));
        if (mistaken != null) {
            before.remove(mistaken.key());
        }
        before.put(rotation.nextKey(), rotation.subject());
        // Drop what a thief signed with a successor key of its choice, and then what depended on that.
        boolean dropped = mistaken != null;
        while (dropped) {
            dropped = holding.values().removeIf(held -> !isEnough(held));
        }
    }

    private boolean isEnough(Format1Statement statement) {
        return signatures(statement) >= needed(statement);
    }

    private long signatures(Format1Statement statement) {
        if (statement.is(Format1Statement.ROTATION) && !statement.isRecovery()) {
            return statement.signers().stream()
                    .filter(signer -> signer.equals(statement.subject()) || signer.equals(statement.nextKey()))
                    .count();
        }
        boolean appoints = statement.is(Format1Statement.MEMBER) && isFull(statement);
        return statement.signers().stream()
                .filter(signer -> wasOperator(signer, statement.issued()) && (!appoints || isFounder(signer)))
                .map(this::newest)
                .filter(signer -> !statement.isRecovery() || !signer.equals(newest(statement.subject())))
                .distinct()
                .count();
    }

    private int needed(Format1Statement statement) {
        if (statement.isRecovery()) {
            return hasFullAccess(statement.subject()) ? Math.max(2, genesis.threshold()) : 1;
        }
        return switch (statement.register().kind()) {
            case Format1Statement.MEMBER -> 1;
            case Format1Statement.ROTATION -> 2;
            default -> genesis.threshold();
        };
    }

    private static boolean isFull(Format1Statement certificate) {
        return certificate.certificate().access() == Access.FULL;
    }

    private boolean hasFullAccess(PeerId key) {
        return isFounder(key) || certificate(key).filter(Format1Book::isFull).isPresent();
    }

    private boolean wasOperator(PeerId key, long when) {
        if (after.containsKey(key) && when >= after.get(key).since()) {
            return false;
        }
        return isFounder(key)
                || certificate(key)
                        .filter(c -> isFull(c) && c.expires() > when)
                        .filter(c -> !c.certificate().revoked() || when < c.issued())
                        .isPresent();
    }

    private boolean isFounder(PeerId key) {
        return keys(key).stream().anyMatch(genesis.founders()::contains);
    }

    /// The present key of the founder. A genesis document of format 1 was always written with one founder.
    PeerId founder() {
        return newest(genesis.founders().getFirst());
    }

    PeerId newest(PeerId key) {
        PeerId newest = key;
        while (after.containsKey(newest)) {
            newest = after.get(newest).key();
        }
        return newest;
    }

    /// A key and those before it, the newest first.
    List<PeerId> keys(PeerId key) {
        List<PeerId> keys = new ArrayList<>();
        for (PeerId each = key; each != null; each = before.get(each)) {
            keys.add(each);
        }
        return keys;
    }

    /// The certificate of a key, or of the nearest key before it.
    Optional<Format1Statement> certificate(PeerId key) {
        return keys(key).stream()
                .flatMap(each -> find(Register.member(each.toString())).stream())
                .findFirst();
    }

    Optional<Format1Statement> find(Register register) {
        return Optional.ofNullable(holding.get(register));
    }

    /// The present keys of all members, revoked ones too.
    List<PeerId> members() {
        return holding.values().stream()
                .filter(statement -> statement.is(Format1Statement.MEMBER))
                .map(statement -> newest(statement.subject()))
                .distinct()
                .toList();
    }

    boolean isRevoked(PeerId key) {
        return !key.equals(founder())
                && certificate(key).filter(c -> c.certificate().revoked()).isPresent();
    }

    /// Keys that were replaced or revoked.
    Set<PeerId> endedKeys() {
        Set<PeerId> ended = new HashSet<>(after.keySet());
        members().stream().filter(this::isRevoked).forEach(ended::add);
        return ended;
    }

    List<Format1Statement> holding() {
        return List.copyOf(holding.values());
    }

    List<Format1Statement> proposals() {
        return List.copyOf(proposals.values());
    }

    /// What shows the founder's present key to a member that missed its rotations.
    List<Format1Statement> founderCredentials() {
        return holding.values().stream()
                .filter(s -> s.is(Format1Statement.ROTATION) && hasFullAccess(s.subject()))
                .toList();
    }
}
