package network.mycelium.telemetry.models.worker;

import ai.onnxruntime.OnnxMap;
import ai.onnxruntime.OnnxSequence;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OnnxValue;
import ai.onnxruntime.OrtException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Writes the outputs of a run as one JSON object. JSON has no NaN or infinity, so these become strings.
final class OutputWriter {
    private final StringBuilder json = new StringBuilder();
    private final long limit;

    private OutputWriter(long limit) {
        this.limit = limit;
    }

    /// @return empty if it has more than `limit` bytes
    static Optional<byte[]> write(Map<String, OnnxValue> outputs, long limit)
            throws OrtException, InvalidDataException {
        var writer = new OutputWriter(limit);
        writer.value(outputs);
        return Optional.of(writer.json.append('\n').toString().getBytes(StandardCharsets.UTF_8))
                .filter(bytes -> bytes.length <= limit);
    }

    private boolean isFull() {
        return json.length() > limit;
    }

    private void value(Object value) throws OrtException, InvalidDataException {
        switch (value) {
            case OnnxTensor tensor -> tensor(tensor);
            case OnnxMap map -> object(new TreeMap<>(map.getValue()));
            case OnnxSequence sequence -> {
                // These are copies, which the result does not release.
                List<? extends OnnxValue> items = sequence.getValue();
                try {
                    array(items);
                } finally {
                    items.forEach(OnnxValue::close);
                }
            }
            case Map<?, ?> map -> object(map);
            case Object[] array -> array(Arrays.asList(array));
            case String string -> string(string);
            case Number number when !Double.isFinite(number.doubleValue()) -> string(number.toString());
            case Number _, Boolean _ -> json.append(value);
            case null -> json.append("null");
            default -> throw new InvalidDataException("The model returned a sparse tensor, which is not supported.");
        }
    }

    private void tensor(OnnxTensor tensor) throws OrtException, InvalidDataException {
        ElementType type = OnnxSession.elementType("An output", tensor.getInfo());
        boolean empty = tensor.getInfo().getNumElements() == 0;
        if (type == ElementType.STRING && !empty) {
            value(tensor.getValue());
        } else {
            ByteBuffer data = empty ? ByteBuffer.allocate(0) : tensor.getByteBuffer();
            elements(type, data.order(ByteOrder.nativeOrder()), tensor.getInfo().getShape(), 0);
        }
    }

    private void elements(ElementType type, ByteBuffer data, long[] shape, int depth)
            throws OrtException, InvalidDataException {
        if (depth == shape.length) {
            value(type.get(data));
            return;
        }
        json.append('[');
        for (long i = 0; i < shape[depth] && !isFull(); i++) {
            json.append(i == 0 ? "" : ",");
            elements(type, data, shape, depth + 1);
        }
        json.append(']');
    }

    private void array(List<?> items) throws OrtException, InvalidDataException {
        json.append('[');
        for (int i = 0; i < items.size() && !isFull(); i++) {
            json.append(i == 0 ? "" : ",");
            value(items.get(i));
        }
        json.append(']');
    }

    private void object(Map<?, ?> entries) throws OrtException, InvalidDataException {
        json.append('{');
        String separator = "";
        for (var entry : entries.entrySet()) {
            json.append(separator);
            string(entry.getKey().toString());
            json.append(':');
            value(entry.getValue());
            separator = ",";
        }
        json.append('}');
    }

    private void string(String string) {
        json.append('"');
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            if (c == '"' || c == '\\' || Character.isISOControl(c)) {
                json.append("\\u%04x".formatted((int) c));
            } else {
                json.append(c);
            }
        }
        json.append('"');
    }
}
