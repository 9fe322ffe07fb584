package network.mycelium.distribution;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Has each kind of call site, and returns what they do.
public final class DynamicSample implements Callable<List<Object>> {
    private final List<Object> results = new ArrayList<>();

    private record Values(boolean z, byte b, char c, short s, int i, long j, float f, double d, String text) {}

    private record Empty() {}

    private interface Named {
        String name();

        default Supplier<String> greeting(Object other) {
            return () -> switch (other) {
                case Named named -> name() + " and " + named.name();
                default -> name();
            };
        }
    }

    private interface Initialized {
        Initialized NONE = () -> "none";

        String name();

        default int length() {
            return name().length();
        }

        static Initialized of(String name) {
            return () -> name;
        }
    }

    @Override
    public List<Object> call() {
        captures(true, (byte) -2, 'c', (short) 300, 4, 5L << 40, 6.5f, 7.25, "text");
        references();
        conversions();
        records();
        Stream.of(null, "", "long", 1, -1, new int[0], new Empty(), 2.0).forEach(value -> results.add(kind(value)));
        return results;
    }

    private void captures(boolean z, byte b, char c, short s, int i, long j, float f, double d, String text) {
        Supplier<Object> all = () -> List.of(z, b, c, s, i, j, f, d, text, results.size());
        Supplier<Object> few = () -> d + text + i;
        Supplier<Object> none = () -> "none";
        Stream.of(all, few, none).forEach(supplier -> results.add(supplier.get()));
        Named named = () -> text;
        results.add(named.greeting(named).get() + named.greeting(1).get());
        Runnable first = constant();
        results.add(first == constant());
    }

    private static Runnable constant() {
        return () -> {};
    }

    private void references() {
        BiFunction<String, Integer, Character> unbound = String::charAt;
        Function<String, StringBuilder> constructor = StringBuilder::new;
        IntFunction<int[]> array = int[]::new;
        Supplier<Empty> hidden = Empty::new;
        Supplier<String> inherited = super::toString;
        Function<Object, String> own = this::kind;
        Predicate<List<?>> ofInterface = List::isEmpty;
        results.addAll(List.of(unbound.apply("abc", 1), constructor.apply("new").toString(), array.apply(3).length));
        results.addAll(List.of(hidden.get().toString(), inherited.get().equals(toString()), own.apply(1)));
        results.add(ofInterface.negate().test(results));
        results.add(Initialized.of("four").length() + Initialized.NONE.length());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private void conversions() {
        ToIntFunction<Integer> unboxed = Integer::valueOf;
        ToLongFunction<String> widened = String::length;
        LongUnaryOperator wide = Math::negateExact;
        LongConsumer dropped = results::add;
        DoubleSupplier primitive = () -> 0.5;
        Consumer<String> typed = text -> results.add(text.length());
        UnaryOperator<String> operator = String::strip;
        Function<String, Integer> function = String::length;
        results.add(operator.andThen(function).apply(" ab "));
        IntStream.of(1).iterator().forEachRemaining((Consumer<Object>) results::add);
        IntStream.of(2).forEach(results::add);
        dropped.accept(wide.applyAsLong(widened.applyAsLong("abc") + unboxed.applyAsInt(4)));
        results.add(primitive.getAsDouble());
        results.add(Stream.of("bb", "a").min(Comparator.comparing(function)));
        try {
            ((Consumer) typed).accept(1);
        } catch (ClassCastException e) {
            results.add("cast");
        }
    }

    private void records() {
        List<Object> values = new ArrayList<>(List.of(new Empty(), new Empty(), "other"));
        for (double d : new double[] {0.0, -0.0, Double.NaN, Double.NaN}) {
            values.add(new Values(true, (byte) -1, 'x', (short) -2, 3, 4L << 40, 5f, d, null));
            values.add(new Values(false, (byte) 1, 'y', (short) 2, 3, 4, (float) d, 1, "text"));
        }
        for (Object one : values) {
            results.addAll(List.of(one.hashCode(), one.toString()));
            values.forEach(other -> results.add(one.equals(other)));
        }
    }

    private String kind(Object value) {
        return switch (value) {
            case null -> "null";
            case String text when text.isEmpty() -> "empty";
            case Integer number when number > 0 -> "positive";
            case CharSequence text -> "text " + text;
            case int[] _ -> "array";
            case Empty() -> "record";
            default -> "other";
        };
    }
}
