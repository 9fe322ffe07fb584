package network.mycelium.component.director.fence;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.component.fence.FencingException;
import network.mycelium.component.fence.FencingException.Kind;

/// An authority in memory that does as a test says.
final class TestAuthority implements FencingAuthority {
    static final Duration TERM = Duration.ofSeconds(9);

    final Map<String, Grant> granted = new HashMap<>();
    final String name;
    long epoch;
    boolean answers = true;
    boolean renews = true;
    int renewals;
    /// The term that renewals grant, and the one that the holder last passed.
    Duration term = TERM;

    Duration passed = TERM;
    /// What happens while it is asked.
    Runnable meanwhile = () -> {};
    private long number;

    TestAuthority(String name, long epoch) {
        this.name = name;
        this.epoch = epoch;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public Grant acquire(String fence) throws FencingException {
        answer();
        if (granted.containsKey(fence)) {
            throw new FencingException(Kind.HELD, "Somebody has " + fence + ".");
        }
        var grant = new Grant(fence, epoch, ++number, TERM);
        granted.put(fence, grant);
        return grant;
    }

    @Override
    public boolean renew(Grant grant) throws FencingException {
        answer();
        renewals++;
        return renews && grant.equals(granted.get(grant.name()));
    }

    @Override
    public Optional<Grant> extend(Grant grant) throws FencingException {
        passed = grant.term();
        return renew(new Grant(grant.name(), grant.epoch(), grant.number(), TERM))
                ? Optional.of(new Grant(grant.name(), grant.epoch(), grant.number(), term))
                : Optional.empty();
    }

    @Override
    public void release(Grant grant) throws FencingException {
        answer();
        granted.remove(grant.name(), grant);
    }

    private void answer() throws FencingException {
        meanwhile.run();
        if (!answers) {
            throw new FencingException(Kind.UNAVAILABLE, "There is no majority.");
        }
    }
}
