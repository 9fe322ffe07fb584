package network.mycelium.mycorrhiza.market;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Work that the provider's [GrantExecutor] runs inside a grant. A job whose grant ends early runs again elsewhere, so
/// it can run more than once.
///
/// @param kind selects the executor: 1 to 63 lowercase letters, digits, `.` and `-`
/// @param input at most [#MAX_BYTES] in UTF-8; name larger input by its CID
public record Job(String kind, String input) {
    /// The size limit of an input and of a result.
    public static final int MAX_BYTES = 4096;

    private static final Pattern KIND = Pattern.compile("[a-z0-9][a-z0-9.-]{0,62}");

    /// @throws IllegalArgumentException if the kind is invalid or the input is too large
    public Job {
        if (!KIND.matcher(kind).matches()) {
            throw new IllegalArgumentException("Invalid job kind \"%s\": expected 1 to 63 of a-z, 0-9, . and -."
                    .formatted(Checks.text("job kind", kind)));
        }
        int bytes = input.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "The job's input has %s bytes; the limit is %s. Store it in IPFS and pass its CID."
                            .formatted(bytes, MAX_BYTES));
        }
    }
}
