package network.mycelium.testing;

import java.util.Arrays;
import java.util.function.LongConsumer;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/// Seeds and round counts of randomized tests. Every run uses the same seeds unless a system property is set:
///
/// - `seeds.from`: the first seed (default 1).
/// - `seed`: replays this seed only.
/// - `seeds.percent`: the share of a test's rounds to run (default 100).
public final class Seeds {
    private Seeds() {}

    /// The seed of a test that needs only one. It is printed with the command that replays it.
    public static long first() {
        long seed = number("seed", number("seeds.from", 1));
        System.out.println(replay(seed));
        return seed;
    }

    /// Scales a number of rounds by `seeds.percent`, rounding up. A replay runs all rounds, so that it reaches a
    /// failure from any tier.
    public static int rounds(int full) {
        long percent = isSet("seed") ? 100 : number("seeds.percent", 100);
        return Math.toIntExact(Math.max(1, Math.ceilDiv(full * percent, 100)));
    }

    /// Like [#rounds(int)], unless the system property gives the exact number.
    public static int rounds(String property, int full) {
        return Math.toIntExact(number(property, rounds(full)));
    }

    /// Runs a check with consecutive seeds, or with the one that is replayed.
    ///
    /// @param full the number of seeds at 100 percent; the system property `schedules` overrides it
    /// @throws AssertionError at the first seed that fails, with the command that replays it
    public static void each(int full, LongConsumer check) {
        if (isSet("seed")) {
            check.accept(number("seed", 0));
            return;
        }
        long first = number("seeds.from", 1);
        int count = rounds("schedules", full);
        for (int i = 0; i < count; i++) {
            try {
                check.accept(first + i);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + replay(first + i), e);
            }
        }
    }

    private static boolean isSet(String property) {
        return !System.getProperty(property, "").isBlank();
    }

    private static long number(String property, long otherwise) {
        if (!isSet(property)) {
            return otherwise;
        }
        String value = System.getProperty(property);
        try {
            return Long.parseLong(value.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("invalid -D%s=%s: expected an integer".formatted(property, value), e);
        }
    }

    private static String replay(long seed) {
        // The outermost frame of a test class is the test method, unless the seed is taken while setting up.
        String test = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getClassName().matches(".*(Test|IT)"))
                        .reduce((_, outer) -> outer))
                .map(frame ->
                        frame.getDeclaringClass().getSimpleName() + (isTest(frame) ? "#" + frame.getMethodName() : ""))
                .orElse("CLASS");
        return "replay with ./mycelium test %s -Dseed=%d".formatted(test, seed);
    }

    private static boolean isTest(StackWalker.StackFrame frame) {
        return Arrays.stream(frame.getDeclaringClass().getDeclaredMethods())
                .filter(method -> method.getName().equals(frame.getMethodName()))
                .anyMatch(method -> AnnotationSupport.isAnnotated(method, Testable.class));
    }
}
