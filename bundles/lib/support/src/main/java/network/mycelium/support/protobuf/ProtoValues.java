package network.mycelium.support.protobuf;

/// Checks the numbers of a parsed message. Generated classes return an unsigned number as negative if its highest bit
/// is set, and accept enum numbers that the schema lacks.
///
/// Each method throws an [IllegalArgumentException] that names the field.
public final class ProtoValues {
    private ProtoValues() {}

    /// A number from 0 to `max`.
    public static long bounded(String field, long value, long max) {
        if (value < 0 || value > max) {
            throw new IllegalArgumentException("Invalid %s %d: expected 0 to %d".formatted(field, value, max));
        }
        return value;
    }

    /// A `uint64` that fits into a `long`.
    public static long nonNegative(String field, long value) {
        return bounded(field, value, Long.MAX_VALUE);
    }

    /// A `uint32` that fits into an `int`.
    public static int nonNegative(String field, int value) {
        return (int) bounded(field, Integer.toUnsignedLong(value), Integer.MAX_VALUE);
    }

    /// The constant of an enum that is declared in the order of the schema's numbers.
    public static <E extends Enum<E>> E constant(String field, E[] constants, int number) {
        return constants[(int) bounded(field, number, constants.length - 1L)];
    }
}
