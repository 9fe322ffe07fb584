package network.mycelium.ram.core.pair;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import network.mycelium.ram.core.pair.Answer.Standing;
import network.mycelium.ram.core.pair.Ask.Wish;

/// One of the two nodes of a replicated guest: the primary or its backup. Decides whether this side continues alone
/// when the other is unreachable. Both follow the same rules.
///
/// # Why never both continue
/// A side continues alone if the other has nothing and never will, if the other gave the guest away, or if it has the
/// guest's fence *in time*: more is left of the fence than has passed since it put the last question that was answered.
///
/// 1. "Together" answers a question of the other: this side has not gone on alone. From when it asks for the fence
/// until that is refused it answers nothing. So who wins the fence does so after all questions that it ever answered.
/// 2. A fence is held for a term `T`, and its holder counts two thirds of it. The winner keeps it for at least as long
/// as it had at first, however soon the guest ends. So nobody else has it within `2/3 T` after the winner asked for it.
/// 3. If the other side gets it later, more than `2/3 T` has passed since its last answered question, by 1 and 2. No
/// more than that is ever left of a fence. So it is not in time, and does not continue.
///
/// The second one loses for good, not for a term only: what the winner told others is missing in its state, also when
/// the winner has died since.
///
/// | what happens | who continues |
/// |---|---|
/// | the primary dies | the backup, by the fence |
/// | the backup dies | the primary, by the fence |
/// | the link is cut, in one direction or both | who has the fence first; the primary asks a little earlier |
/// | the primary freezes and wakes | the backup; what the primary sends is held, as nobody acknowledges it |
/// | a node gets no CPU time for a while | it listens first when it runs again; else as if it froze |
/// | a message comes late | it names its question, and counts for when that was put |
/// | the winner dies, its fence ends, the other recovers | nobody: it is not in time |
/// | one was restarted, and knows nothing of the pair | the other |
/// | one continues, is restarted, and is asked | that one: it recorded that before it continued |
/// | nobody gives fences for a while | nobody; both wait, and continue together when they reconnect |
///
/// One thread at a time. Time is in microseconds, by a clock that nobody sets and that counts while a machine sleeps.
public final class Pair {
    /// Between two questions.
    private static final long BETWEEN = 50_000;
    /// Between two ticks: after that this side was not awake.
    private static final long ASLEEP = 100_000;
    /// Before a fence that was refused is asked for again.
    private static final long AGAIN = 100_000;

    /// After a pause of this side. If each pause restarted a long timeout, a busy host would get the fence too late.
    private static final long MOST_LISTENING = 1_000_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private enum State {
        TOGETHER,
        ASKS_FENCE,
        /// It is being written down.
        GOES_ON,
        ALONE,
        ENDED
    }

    /// What follows from what happened.
    public interface Effects {
        void ask(Ask ask);

        /// Asks for the fence of the guest; [#fenced] or [#refused] is called later.
        void takeFence();

        void giveFence();

        /// This side continues alone. Persist that first, so that it survives a restart; then call [#wentOn],
        /// and then release the guest's output.
        void goOn();

        /// The guest continues on the other side, or nowhere. The instance here stops, and its output is never
        /// released.
        void end();
    }

    private final FailureTimeout timeout;
    private final BooleanSupplier isUsable;
    private final Effects effects;
    private State state = State.TOGETHER;
    private Wish wish = Wish.NOTHING;
    /// Whether the other has not been told of it yet.
    private boolean isNews;
    /// When the last question was put that the other answered by "together".
    private long answered;

    /// When the guest was last given away.
    private long given = Long.MIN_VALUE;

    /// Since when this side has been running: after a freeze or CPU starvation, it listens first.
    private long awake = Long.MIN_VALUE / 2;

    private long ticked = NEVER;
    private long lastAsk = Long.MIN_VALUE / 2;
    private long lastHeard = Long.MIN_VALUE;
    private long notBefore = Long.MIN_VALUE;
    private boolean isLate;
    /// Until when the winner keeps the fence.
    private long keepsFence = Long.MAX_VALUE;

    /// @param timeout for the other side, on a low-latency link between idle hosts
    /// @param answered a time at which the other surely had not gone on; [Long#MIN_VALUE] if none is known
    /// @param isUsable whether a guest can resume from this side's state
    public Pair(long timeout, long answered, BooleanSupplier isUsable, Effects effects) {
        this.timeout = new FailureTimeout(timeout);
        this.answered = answered;
        this.isLate = answered == Long.MIN_VALUE;
        this.isUsable = isUsable;
        this.effects = effects;
    }

    public boolean isTogether() {
        return state == State.TOGETHER;
    }

    public boolean isAlone() {
        return state == State.ALONE;
    }

    public boolean hasEnded() {
        return state == State.ENDED;
    }

    /// Whether this side continued by the fence and still holds it. Until then the guest can have no new backup,
    /// which could not acquire the fence.
    public boolean keepsFence() {
        return keepsFence != Long.MAX_VALUE;
    }

    /// Requests to continue alone: with the other side's consent or, if that is unreachable, by the fence.
    public void keep() {
        wish(Wish.KEEP);
    }

    private void wish(Wish now) {
        isNews |= wish != now;
        wish = now;
    }

    /// Hands the guest over to the other side. This side's guest is paused, and all its state was acknowledged.
    public void give() {
        wish(Wish.GIVE);
    }

    /// To be called again and again.
    public void tick(long now) {
        if (state == State.ALONE && now >= keepsFence) {
            keepsFence = Long.MAX_VALUE;
            effects.giveFence();
        }
        if (ticked != NEVER) {
            timeout.ran(now - ticked, now);
        }
        awake = now - ticked > ASLEEP ? now : awake;
        ticked = now;
        if (state != State.TOGETHER && state != State.ASKS_FENCE) {
            return;
        }
        if (now - lastAsk >= BETWEEN || isNews && now > lastAsk) {
            isNews = false;
            lastAsk = now;
            given = wish == Wish.GIVE ? now : given;
            effects.ask(new Ask(now, wish));
        }
        if (state == State.TOGETHER
                && !isLate
                && isSilent(now)
                && given < answered
                && now >= notBefore
                && isUsable.getAsBoolean()) {
            state = State.ASKS_FENCE;
            effects.takeFence();
        }
    }

    private boolean isSilent(long now) {
        long limit = timeout.get(now);
        return now - answered >= limit && now - awake >= Math.min(limit, MOST_LISTENING);
    }

    /// The other asks.
    ///
    /// @return nothing while this side cannot say how things are
    public Optional<Answer> asked(Ask ask) {
        if (ask.number() <= lastHeard) {
            return Optional.empty();
        }
        lastHeard = ask.number();
        if (state == State.TOGETHER && ask.wish() == Wish.GIVE && isUsable.getAsBoolean()) {
            goOn();
        } else if (state == State.TOGETHER && ask.wish() != Wish.NOTHING) {
            end();
        }
        return switch (state) {
            case TOGETHER -> Optional.of(new Answer(ask.number(), Standing.TOGETHER));
            case ASKS_FENCE, GOES_ON -> Optional.empty();
            case ALONE -> Optional.of(new Answer(ask.number(), Standing.HERE));
            case ENDED -> Optional.of(new Answer(ask.number(), Standing.NOTHING));
        };
    }

    /// The other answers.
    public void receive(Answer answer) {
        if (answer.number() > lastAsk || state != State.TOGETHER && state != State.ASKS_FENCE) {
            return;
        }
        switch (answer.standing()) {
            case TOGETHER -> {
                isLate = false;
                answered = Math.max(answered, answer.number());
                timeout.responded(ticked - answer.number(), ticked);
            }
            case HERE -> end();
            case NOTHING -> {
                if (isUsable.getAsBoolean()) {
                    goOn();
                } else {
                    end();
                }
            }
        }
    }

    /// The fence was granted.
    ///
    /// @param left of it; at most two thirds of the configured term `T`, even if it was granted for longer
    public void fenced(long left, long now) {
        boolean isInTime = now - answered < left;
        if (state == State.ASKS_FENCE && isSilent(now) && isInTime) {
            keepsFence = now + left;
            goOn();
            return;
        }
        if (state == State.ASKS_FENCE) {
            state = State.TOGETHER;
            isLate = !isInTime;
        }
        effects.giveFence();
    }

    /// The fence cannot be had now.
    public void refused(long now) {
        if (state == State.ASKS_FENCE) {
            state = State.TOGETHER;
            notBefore = now + AGAIN;
        }
    }

    /// For people who look for a fault.
    @Override
    public String toString() {
        return "%s, wants %s, answered %d, gave %d, late %b".formatted(state, wish, answered, given, isLate);
    }

    private void goOn() {
        state = State.GOES_ON;
        effects.goOn();
    }

    /// The decision that this side continues is persisted.
    public void wentOn() {
        state = State.ALONE;
    }

    /// This side failed to resume and released no output, so the other side may continue.
    public void couldNot() {
        state = State.ENDED;
        if (keepsFence()) {
            keepsFence = Long.MAX_VALUE;
            effects.giveFence();
        }
    }

    private void end() {
        state = State.ENDED;
        effects.end();
    }
}
