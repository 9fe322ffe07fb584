package network.mycelium.containers.images.document;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.FieldException;
import network.mycelium.support.json.Fields;

/// Parses the JSON of an image. Each failure is an [ImageFault] that starts with `what`, the name of the document.
final class ImageJson {
    interface Reader<T> {
        T read(Fields fields) throws ImageFault;
    }

    private ImageJson() {}

    static <T> T object(String what, byte[] json, int maxSize, Reader<T> reader) throws ImageFault {
        if (!(parse(what, json, maxSize) instanceof Map<?, ?> object)) {
            throw new ImageFault(what + " is not a JSON object.");
        }
        return read(what, object, reader);
    }

    static <T> List<T> objects(String what, byte[] json, int maxSize, int maxItems, Function<Fields, T> reader)
            throws ImageFault {
        return read(what, Map.of("", parse(what, json, maxSize)), fields -> fields.objects("", maxItems, reader));
    }

    private static <T> T read(String what, Map<?, ?> object, Reader<T> reader) throws ImageFault {
        try {
            return reader.read(Fields.lenient(object));
        } catch (FieldException e) {
            throw new ImageFault("%s is invalid: %s".formatted(what, e.getMessage()), e);
        }
    }

    private static Object parse(String what, byte[] json, int maxSize) throws ImageFault {
        if (json.length > maxSize) {
            throw new ImageFault("%s has %d bytes; the limit is %d.".formatted(what, json.length, maxSize));
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(json))
                    .toString();
            return Objects.requireNonNullElse(JsonText.parse(text), Map.of());
        } catch (CharacterCodingException e) {
            throw new ImageFault(what + " is not valid UTF-8.", e);
        } catch (IllegalArgumentException e) {
            throw new ImageFault("%s cannot be read: %s".formatted(what, e.getMessage()), e);
        }
    }
}
