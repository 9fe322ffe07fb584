package network.mycelium.telemetry.core.sensor;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.telemetry.core.wire.SensorDeviceState;

/// One device of a [Sensor], whose lock guards it.
final class Device {
    /// Silent, stuck and drifting.
    static final int GAUGES = 3;

    final SortedMap<String, FieldCheck> fields = new TreeMap<>();
    /// The time of the last samples; 0 if there are none.
    long readAt;
    /// The monotonic time from which silence counts.
    long heard;
    /// As it was last saved.
    boolean savedSilent;

    Device(SensorDeviceState saved, long heard) {
        this.heard = heard;
        readAt = saved.getReadAt();
        savedSilent = saved.getSilent();
        saved.getFieldsMap().forEach((name, field) -> fields.put(name, new FieldCheck(field)));
    }

    int series() {
        return GAUGES + fields.size();
    }

    SensorDeviceState state(boolean silent) {
        var state = SensorDeviceState.newBuilder().setReadAt(readAt).setSilent(silent);
        fields.forEach((name, field) -> state.putFields(name, field.state()));
        return state.build();
    }

    List<String> fieldsThat(Predicate<FieldCheck> test) {
        return fields.entrySet().stream()
                .filter(field -> test.test(field.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    Map<String, Double> values() {
        Map<String, Double> values = new TreeMap<>();
        fields.forEach((name, field) -> values.put(name, field.last()));
        return values;
    }
}
