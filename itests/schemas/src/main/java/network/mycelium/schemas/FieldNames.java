package network.mycelium.schemas;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// Compares what a hand-written reader found with what a schema calls it: the field `first_key` is what the method
/// `firstKey()` says. So two fields that were taken for each other are found.
public final class FieldNames {
    private final UnaryOperator<Object> plain;
    private final Set<String> missing = new TreeSet<>();

    private FieldNames(UnaryOperator<Object> plain) {
        this.plain = plain;
    }

    /// @param read made of the same bytes by hand
    /// @param plain makes bytes, text, a number or a list of what is none of them; else gives back what it got
    /// @return fields that have no method, as `Message.field_name`
    /// @throws AssertionError if a method says something else than the field
    public static Set<String> compare(Descriptor type, byte[] bytes, Object read, UnaryOperator<Object> plain)
            throws Exception {
        var names = new FieldNames(plain);
        names.compare(DynamicMessage.parseFrom(type, bytes), read);
        return names.missing;
    }

    private void compare(Message message, Object read) throws Exception {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            String full = message.getDescriptorForType().getName() + "." + field.getName();
            Optional<Method> method = Arrays.stream(read.getClass().getMethods())
                    .filter(m -> m.getParameterCount() == 0
                            && m.getName()
                                    .replace("_", "")
                                    .equalsIgnoreCase(field.getName().replace("_", "")))
                    .findFirst();
            if (method.isEmpty()) {
                missing.add(full);
                continue;
            }
            method.get().setAccessible(true);
            List<?> mine = list(method.get().invoke(read));
            List<?> theirs = field.isRepeated()
                    ? (List<?>) message.getField(field)
                    : field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !message.hasField(field)
                            ? List.of()
                            : List.of(message.getField(field));
            for (int i = 0; i < Math.max(mine.size(), theirs.size()); i++) {
                Object here = i < mine.size() ? plain.apply(mine.get(i)) : "";
                Object there = i < theirs.size() ? theirs.get(i) : "";
                if (there instanceof Message inner) {
                    compare(inner, here);
                } else if (!text(here).equals(text(there))) {
                    throw new AssertionError("%s is %s, and %s by hand".formatted(full, text(there), text(here)));
                }
            }
        }
    }

    private static List<?> list(Object value) {
        return switch (value) {
            case Collection<?> all -> List.copyOf(all);
            case Optional<?> maybe -> maybe.stream().toList();
            default -> List.of(value);
        };
    }

    private static String text(Object value) {
        return switch (value) {
            case byte[] bytes -> HexFormat.of().formatHex(bytes);
            case ByteString bytes -> HexFormat.of().formatHex(bytes.toByteArray());
            case EnumValueDescriptor constant -> Integer.toString(constant.getNumber());
            case Enum<?> constant -> Integer.toString(constant.ordinal());
            case Integer number -> Integer.toUnsignedString(number);
            case Boolean flag when !flag -> "";
            case Long number when number == 0 -> "0";
            default -> String.valueOf(value);
        };
    }
}
