package network.mycelium.schemas;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/// Generates random messages of any type. Not thread-safe. The same seed gives the same messages.
public final class RandomMessages {
    private static final int MANY = 4;

    private final Random random;
    private final Map<String, Function<Random, Object>> bounded = new HashMap<>();
    private final Set<String> needed = new HashSet<>();

    public RandomMessages(Random random) {
        this.random = random;
    }

    /// Makes the values of a field that not every value is right for.
    ///
    /// @param field as `Message.field_name`
    /// @param value a Long for any number, an Integer for an enumeration's, a String, a Boolean, or bytes; null
    ///     for none
    public RandomMessages where(String field, Function<Random, Object> value) {
        bounded.put(field, value);
        return this;
    }

    /// Has a repeated field at least once in each message.
    ///
    /// @param field as `Message.field_name`
    public RandomMessages with(String field) {
        needed.add(field);
        return this;
    }

    /// Bytes of one length.
    public static Function<Random, Object> bytes(int length) {
        return random -> {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            return bytes;
        };
    }

    /// Numbers from one up to another, both included.
    public static Function<Random, Object> numbers(long from, long to) {
        return random -> random.nextLong(from, to + 1);
    }

    public DynamicMessage next(Descriptor type) {
        var message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (field.getRealContainingOneof() != null
                    && field.getRealContainingOneof().getFields().get(0) != field) {
                continue;
            }
            FieldDescriptor chosen = field.getRealContainingOneof() == null
                    ? field
                    : field.getRealContainingOneof()
                            .getField(random.nextInt(
                                    field.getRealContainingOneof().getFieldCount()));
            int least = needed.contains(name(chosen)) ? 1 : 0;
            int count = chosen.isRepeated() ? random.nextInt(least, MANY) : 1;
            for (int i = 0; i < count; i++) {
                Object value = value(chosen);
                if (value != null && chosen.isRepeated()) {
                    message.addRepeatedField(chosen, value);
                } else if (value != null) {
                    message.setField(chosen, value);
                }
            }
        }
        return message.build();
    }

    private static String name(FieldDescriptor field) {
        return field.getContainingType().getName() + "." + field.getName();
    }

    private Object value(FieldDescriptor field) {
        var special = bounded.get(name(field));
        if (special != null) {
            return converted(field, special.apply(random));
        }
        return switch (field.getJavaType()) {
            case INT -> random.nextInt() >>> random.nextInt(32);
            case LONG -> random.nextLong() >>> (1 + random.nextInt(63));
            case BOOLEAN -> random.nextBoolean();
            case STRING -> text();
            case BYTE_STRING -> converted(field, bytes(random.nextInt(40)).apply(random));
            case ENUM ->
                field.getEnumType()
                        .getValues()
                        .get(random.nextInt(field.getEnumType().getValues().size()));
            // One message of a `oneof` is there.
            case MESSAGE ->
                field.getRealContainingOneof() == null && random.nextInt(MANY) == 0
                        ? null
                        : next(field.getMessageType());
            default -> throw new IllegalArgumentException("No messages have a " + field.getType());
        };
    }

    private static Object converted(FieldDescriptor field, Object value) {
        return switch (value) {
            case null -> null;
            case byte[] bytes -> ByteString.copyFrom(bytes);
            case Long number when field.getJavaType() == FieldDescriptor.JavaType.INT -> number.intValue();
            case Integer number
            when field.getJavaType() == FieldDescriptor.JavaType.ENUM ->
                field.getEnumType().findValueByNumber(number);
            case Message message -> message;
            default -> value;
        };
    }

    private String text() {
        return random.ints(random.nextInt(12), 0x20, 0x2fff)
                .filter(Character::isLetterOrDigit)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
