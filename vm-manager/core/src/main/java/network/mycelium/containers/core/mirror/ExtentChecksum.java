package network.mycelium.containers.core.mirror;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The checksum of what one copy has in an extent.
///
/// @param stamp copies with equal stamps should have equal content
/// @param value 0 if the extent cannot be read
public record ExtentChecksum(long stamp, int value) {
    /// The value that most copies with the same stamp have.
    ///
    /// @return empty if no value has more copies than each other
    public OptionalInt majority(List<ExtentChecksum> others) {
        Map<Integer, Long> votes = Stream.concat(Stream.of(this), others.stream())
                .filter(one -> one.stamp == stamp && one.value != 0)
                .collect(Collectors.groupingBy(ExtentChecksum::value, Collectors.counting()));
        long most = votes.values().stream().max(Long::compare).orElse(0L);
        List<Integer> leading =
                votes.keySet().stream().filter(one -> votes.get(one) == most).toList();
        return leading.size() == 1 ? OptionalInt.of(leading.getFirst()) : OptionalInt.empty();
    }
}
