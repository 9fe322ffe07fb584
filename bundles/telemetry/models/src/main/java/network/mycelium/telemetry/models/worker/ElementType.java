package network.mycelium.telemetry.models.worker;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Locale;

/// The type of a tensor's elements, and their conversion between JSON and memory.
enum ElementType {
    FLOAT16(2),
    FLOAT32(4),
    FLOAT64(8),
    INT8(1),
    INT16(2),
    INT32(4),
    INT64(8),
    UINT8(1),
    UINT16(2),
    UINT32(4),
    UINT64(8),
    BOOL(1),
    STRING(0);

    final int bytes;

    ElementType(int bytes) {
        this.bytes = bytes;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isFloat() {
        return this == FLOAT16 || this == FLOAT32 || this == FLOAT64;
    }

    /// The Java API of the runtime cannot create the wider unsigned tensors.
    boolean isInput() {
        return this != UINT16 && this != UINT32 && this != UINT64;
    }

    /// Appends a JSON number, or for floating-point types also `NaN` or an infinity.
    ///
    /// @throws ArithmeticException if this type cannot hold it
    void put(String number, ByteBuffer data) {
        switch (this) {
            case FLOAT16 -> {
                short half = Float.floatToFloat16((float) Double.parseDouble(number));
                requireFinite(number, Float.float16ToFloat(half));
                data.putShort(half);
            }
            case FLOAT32 -> data.putFloat((float) requireFinite(number, (float) Double.parseDouble(number)));
            case FLOAT64 -> data.putDouble(requireFinite(number, Double.parseDouble(number)));
            case INT8 -> data.put((byte) integer(number, Byte.MIN_VALUE, Byte.MAX_VALUE));
            case INT16 -> data.putShort((short) integer(number, Short.MIN_VALUE, Short.MAX_VALUE));
            case INT32 -> data.putInt((int) integer(number, Integer.MIN_VALUE, Integer.MAX_VALUE));
            case INT64 -> data.putLong(integer(number, Long.MIN_VALUE, Long.MAX_VALUE));
            case UINT8 -> data.put((byte) integer(number, 0, 255));
            case BOOL -> data.put((byte) integer(number, 0, 1));
            case UINT16, UINT32, UINT64, STRING -> throw new IllegalStateException("No input has numbers of " + this);
        }
    }

    private static double requireFinite(String number, double value) {
        if (Double.isInfinite(value) && !number.endsWith("Infinity")) {
            throw new ArithmeticException("overflow");
        }
        return value;
    }

    private static long integer(String number, long min, long max) {
        long value = new BigDecimal(number).longValueExact();
        if (value < min || value > max) {
            throw new ArithmeticException("overflow");
        }
        return value;
    }

    /// Reads the next element as a number or a boolean.
    Object get(ByteBuffer data) {
        return switch (this) {
            case FLOAT16 -> Float.float16ToFloat(data.getShort());
            case FLOAT32 -> data.getFloat();
            case FLOAT64 -> data.getDouble();
            case INT8 -> data.get();
            case INT16 -> data.getShort();
            case INT32 -> data.getInt();
            case INT64 -> data.getLong();
            case UINT8 -> Byte.toUnsignedInt(data.get());
            case UINT16 -> Short.toUnsignedInt(data.getShort());
            case UINT32 -> Integer.toUnsignedLong(data.getInt());
            case UINT64 -> new BigDecimal(Long.toUnsignedString(data.getLong()));
            case BOOL -> data.get() != 0;
            case STRING -> throw new IllegalStateException("Strings are not in a buffer");
        };
    }
}
