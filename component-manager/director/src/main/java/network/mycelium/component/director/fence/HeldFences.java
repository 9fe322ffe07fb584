package network.mycelium.component.director.fence;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import network.mycelium.component.director.fence.EpochFile.Content;
import network.mycelium.component.director.fence.EpochFile.Use;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.component.fence.FencingAuthority.Grant;
import network.mycelium.component.fence.FencingException;
import network.mycelium.component.fence.FencingException.Kind;

/// The fences of this node: takes them, has them renewed, and ends them in time. Time and threads are handed in.
/// Thread-safe; [#look] is called by one thread, again and again while there is any fence.
final class HeldFences {
    private static final Logger LOG = System.getLogger(HeldFences.class.getName());
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._/-]{1,200}");
    /// Between two looks at the clock: an end is told that much late at most.
    static final Duration BETWEEN = Duration.ofMillis(100);
    /// Between two looks at who grants.
    private static final Duration CHOICE = Duration.ofSeconds(1);

    /// For how long somebody who asks for a fence waits. An authority without a majority fails sooner by itself.
    private static final Duration ANSWER = Duration.ofMinutes(1);

    private final Supplier<Choice> choice;
    private final EpochFile epochs;
    private final LongSupplier clock;
    private final Executor calls;
    private final EndFiles ends;
    private final Map<String, HeldFence> held = new ConcurrentHashMap<>();
    /// Names that are held or asked for.
    private final Set<String> taken = ConcurrentHashMap.newKeySet();

    /// Whether it is being found out who grants.
    private final AtomicBoolean choosing = new AtomicBoolean();

    private long chosen;
    private volatile boolean closed;

    /// @param choice who grants now; may take a while
    /// @param clock nanoseconds that only grow
    /// @param calls runs what may block: calls of the authority, and of who waits for an end
    /// @param ends tells other processes
    HeldFences(Supplier<Choice> choice, EpochFile epochs, LongSupplier clock, Executor calls, EndFiles ends) {
        this.choice = choice;
        this.epochs = epochs;
        this.clock = clock;
        this.calls = calls;
        this.ends = ends;
        this.chosen = clock.getAsLong() - CHOICE.toNanos();
    }

    /// Waits for [#ANSWER] at most. What comes later is given back.
    Fence acquire(String name) throws FencingException {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "Invalid fence name \"%s\": expected 1 to 200 letters, digits, '.', '_', '-' and '/'"
                            .formatted(name));
        }
        if (!taken.add(name)) {
            throw new FencingException(Kind.HELD, "This node already holds or requests the fence %s.".formatted(name));
        }
        var answer = new CompletableFuture<Fence>();
        boolean isAsked = false;
        try {
            calls.execute(() -> ask(name, answer));
            isAsked = true;
        } finally {
            if (!isAsked) {
                taken.remove(name);
            }
        }
        return await(name, answer);
    }

    private static Fence await(String name, CompletableFuture<Fence> answer) throws FencingException {
        try {
            return answer.orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS).get();
        } catch (InterruptedException e) {
            answer.cancel(false);
            Thread.currentThread().interrupt();
            throw new FencingException(
                    Kind.UNAVAILABLE, "Interrupted while the fence %s was requested.".formatted(name), e);
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case FencingException refusal -> refusal;
                case TimeoutException late ->
                    new FencingException(
                            Kind.UNAVAILABLE,
                            "The authority did not respond within %d s to the request for the fence %s."
                                    .formatted(ANSWER.toSeconds(), name),
                            late);
                case Throwable other ->
                    new FencingException(
                            Kind.UNAVAILABLE, "The fence %s cannot be acquired: %s.".formatted(name, other), e);
            };
        }
    }

    private void ask(String name, CompletableFuture<Fence> answer) {
        try {
            Choice now = choice.get();
            FencingAuthority authority = now.authority()
                    .orElseThrow(
                            () -> new FencingException(Kind.NO_AUTHORITY, "There is no fence: " + now.problem() + "."));
            HeldFence fence = ask(authority, name);
            held.put(name, fence);
            tellEnd(fence);
            if (closed) {
                fence.close();
                throw new FencingException(Kind.UNAVAILABLE, "This node is stopping, and grants no more fences.");
            }
            if (!answer.complete(fence)) {
                fence.close();
            }
        } catch (FencingException | RuntimeException | Error e) {
            taken.remove(name);
            answer.completeExceptionally(e);
        }
    }

    private HeldFence ask(FencingAuthority authority, String name) throws FencingException {
        long asked = clock.getAsLong();
        Grant grant = authority.acquire(name);
        var fence = new HeldFence(grant, authority.name(), asked, clock, this::close, ends.of(name));
        try {
            see(authority, grant);
            if (!fence.isHeld()) {
                throw new FencingException(
                        Kind.UNAVAILABLE, "The fence %s had expired when it arrived.".formatted(name));
            }
            return fence;
        } catch (FencingException e) {
            release(authority, grant);
            throw e;
        }
    }

    /// Remembers the epoch, before anybody has the token.
    private void see(FencingAuthority authority, Grant grant) throws FencingException {
        try {
            Content seen = epochs.read();
            long least = authority.name().equals(SelfAuthority.NAME) ? seen.epoch() : seen.next();
            if (grant.epoch() < least) {
                throw new FencingException(
                        Kind.UNAVAILABLE,
                        "The authority %s is of epoch %d, and this node takes fences from epoch %d on: it must begin a later one."
                                .formatted(authority.name(), grant.epoch(), least));
            }
            if (grant.epoch() > seen.epoch()) {
                epochs.write(new Content(grant.epoch(), Use.FREE));
            }
        } catch (IOException e) {
            throw new FencingException(
                    Kind.UNAVAILABLE, "The last fencing token of this node is unknown: " + e.getMessage() + ".", e);
        }
    }

    Optional<Fence> held(String name) {
        return Optional.<Fence>ofNullable(held.get(name)).filter(Fence::isHeld);
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /// Ends what is over, and has renewed what is due. Waits for nobody: who grants may be known after a while only.
    void look() {
        for (HeldFence fence : List.copyOf(held.values())) {
            if (!fence.isHeld()) {
                end(fence, "it was not renewed in time");
            }
        }
        if (!held.isEmpty() && clock.getAsLong() - chosen >= CHOICE.toNanos() && choosing.compareAndSet(false, true)) {
            chosen = clock.getAsLong();
            boolean isBegun = false;
            try {
                calls.execute(this::renew);
                isBegun = true;
            } finally {
                if (!isBegun) {
                    choosing.set(false);
                }
            }
        }
    }

    private void renew() {
        try {
            Choice now = choice.get();
            List.copyOf(held.values()).forEach(fence -> look(fence, now));
        } catch (RuntimeException | Error e) {
            LOG.log(Level.WARNING, "fences were not renewed, which is retried", e);
        } finally {
            choosing.set(false);
        }
    }

    /// A fence lasts until its end while the authority is briefly absent. A node that is no longer alone loses
    /// its own authority.
    private void look(HeldFence fence, Choice now) {
        if (now.authority().isEmpty()) {
            if (fence.authority().equals(SelfAuthority.NAME)) {
                end(fence, now.problem());
            }
            return;
        }
        FencingAuthority authority = now.authority().get();
        if (!authority.name().equals(fence.authority())) {
            end(fence, "the fencing authority is now %s, no longer %s".formatted(authority.name(), fence.authority()));
        } else if (fence.beginRenewal()) {
            calls.execute(() -> renew(authority, fence));
        }
    }

    private void renew(FencingAuthority authority, HeldFence fence) {
        long asked = clock.getAsLong();
        Optional<Grant> renewed = Optional.empty();
        try {
            renewed = authority.extend(fence.grant());
            if (renewed.isEmpty()) {
                end(fence, authority.name() + " no longer grants it to this node");
            }
        } catch (FencingException | RuntimeException e) {
            LOG.log(Level.WARNING, "the fence {0} was not renewed, which is retried: {1}", fence.name(), e);
        } finally {
            fence.answered(renewed, asked);
            tellEnd(fence);
        }
    }

    /// What is over has no file any more, however late its last renewal is answered.
    private void tellEnd(HeldFence fence) {
        synchronized (ends) {
            HeldFence now = held.getOrDefault(fence.name(), fence);
            if (now == fence && fence.isHeld()) {
                ends.write(fence.name(), fence.endNanos());
            } else if (now == fence) {
                ends.delete(fence.name());
            }
        }
    }

    /// Tells first: if there is no thread for that now, the next look finds the fence again.
    private void end(HeldFence fence, String why) {
        fence.end();
        calls.execute(() -> {
            fence.tell();
            tellEnd(fence);
        });
        if (forget(fence)) {
            LOG.log(Level.WARNING, "the fence {0} is lost: {1}", fence.name(), why);
        }
    }

    /// @return whether it was there
    private boolean forget(HeldFence fence) {
        fence.end();
        boolean there = held.remove(fence.name(), fence);
        if (there) {
            taken.remove(fence.name());
        }
        return there;
    }

    private void close(HeldFence fence) {
        if (forget(fence)) {
            calls.execute(() -> {
                fence.tell();
                tellEnd(fence);
                choice.get()
                        .authority()
                        .filter(one -> one.name().equals(fence.authority()))
                        .ifPresent(authority -> release(authority, fence.grant()));
            });
        }
    }

    private static void release(FencingAuthority authority, Grant grant) {
        try {
            authority.release(grant);
        } catch (FencingException | RuntimeException e) {
            LOG.log(Level.INFO, "the fence {0} ends with its term: {1}", grant.name(), e.getMessage());
        }
    }

    /// Ends all, and takes none from now on. What runs for them may still have to stop, so nobody else may have them
    /// before their term is over.
    void endAll() {
        closed = true;
        List.copyOf(held.values()).forEach(fence -> end(fence, "this node grants no more fences"));
    }
}
