package network.mycelium.kubernetes.provider.store;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// The operators of the charter, and the sealed keys that only they can read.
public final class CharterAuthority implements Authority {
    private static final String KEY_PREFIX = "kubernetes/key/";
    private static final int KEY_BYTES = 32;
    private static final int ID_BYTES = 8;

    private final String networkId;
    private final Envelopes envelopes;
    private final Charters charters;
    private final Statements statements;
    private final SealedStatements sealed;
    private final Map<String, byte[]> keys = new ConcurrentHashMap<>();
    private String current = "";

    public CharterAuthority(
            String networkId, Envelopes envelopes, Charters charters, Statements statements, SealedStatements sealed) {
        this.networkId = networkId;
        this.envelopes = envelopes;
        this.charters = charters;
        this.statements = statements;
        this.sealed = sealed;
    }

    @Override
    public String networkId() {
        return networkId;
    }

    @Override
    public Envelopes envelopes() {
        return envelopes;
    }

    @Override
    public boolean isOperator(PeerId peer) {
        return names(charters.present(), peer);
    }

    @Override
    public boolean wasOperator(PeerId peer) {
        return charters.path().stream().anyMatch(charter -> names(charter, peer));
    }

    @Override
    public boolean wasOperator(PeerId peer, Instant time) {
        return charters.path().stream()
                .takeWhile(charter -> !charter.made().isAfter(time))
                .reduce((_, later) -> later)
                .filter(charter -> names(charter, peer))
                .isPresent();
    }

    private static boolean names(Charters.Charter charter, PeerId peer) {
        return charter.operators().stream().anyMatch(operator -> operator.peer().equals(peer));
    }

    /// Each key has a random name, so two operators that create one at the same time lose nothing.
    @Override
    public synchronized String currentKeyId() {
        try {
            if (current.isEmpty() || !isUsable(KEY_PREFIX + current)) {
                current = chooseKey().substring(KEY_PREFIX.length());
            }
            return current;
        } catch (IdentityException e) {
            throw StatusException.unavailable("the key that encrypts Secrets cannot be created: " + e.getMessage());
        }
    }

    /// A key that a former operator knows encrypts nothing new.
    private boolean isUsable(String name) throws IdentityException {
        return statements.find(SealedStatements.SECRET, name).isPresent()
                && sealed.formerReaders(SealedStatements.SECRET, name).isEmpty();
    }

    private String chooseKey() throws IdentityException {
        for (Statement statement : sealed.of(SealedStatements.SECRET)) {
            if (statement.key().startsWith(KEY_PREFIX) && isUsable(statement.key())) {
                return statement.key();
            }
        }
        String name = statements.proposals().stream()
                .filter(proposal -> proposal.kind().equals(SealedStatements.SECRET)
                        && proposal.key().startsWith(KEY_PREFIX))
                .map(Statement::key)
                .findFirst()
                .orElse("");
        if (name.isEmpty()) {
            name = KEY_PREFIX + HexFormat.of().formatHex(random(ID_BYTES));
            sealed.publish(
                    SealedStatements.SECRET,
                    name,
                    random(KEY_BYTES),
                    new SealedStatements.Readers(Access.FULL, List.of(), Map.of()));
        }
        if (statements.waits(SealedStatements.SECRET, name)) {
            throw StatusException.unavailable(
                    "the key that encrypts Secrets awaits approval; other operators sign it with `mycelium network approve secret %s`"
                            .formatted(name));
        }
        return name;
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    @Override
    public boolean hasKey(String id) {
        return keys.containsKey(id);
    }

    @Override
    public byte[] key(String id) {
        try {
            if (!hasKey(id)) {
                keys.put(id, sealed.read(SealedStatements.SECRET, KEY_PREFIX + id));
            }
            return keys.get(id);
        } catch (IdentityException e) {
            throw StatusException.unavailable("the sealed secret %s%s, which encrypts Secrets, is unavailable: %s"
                    .formatted(KEY_PREFIX, id, e.getMessage()));
        }
    }
}
