package network.mycelium.spores.provider.command;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.UsageException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.SystemKeys;

/// Parses what the commands on keys have in common.
final class KeyArguments {
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})([smhd]?)");

    private KeyArguments() {}

    /// @throws UsageException if it names one of the store's own keys
    static String key(String key) {
        if (key.compareTo(SystemKeys.ALL.from()) >= 0) {
            throw new UsageException("Keys that begin with U+FFFF are the store's own.");
        }
        return key;
    }

    static Range range(Arguments a) {
        String key = key(a.word(0));
        return a.has("--prefix") ? Range.prefix(key) : Range.of(key);
    }

    static long revision(Arguments a, String option) {
        String text = a.option(option, "");
        if (!text.matches("[0-9]{1,18}")) {
            throw new UsageException(option + " needs a revision, not " + text + ".");
        }
        return Long.parseLong(text);
    }

    static int atLeast(Arguments a, String option, int least, int otherwise) {
        int number = a.number(option, otherwise);
        if (number < least) {
            throw new UsageException("%s must be at least %d.".formatted(option, least));
        }
        return number;
    }

    static Duration timeToLive(String text) {
        Matcher duration = DURATION.matcher(text);
        if (!duration.matches()) {
            throw new UsageException("Invalid time to live \"%s\": expected 30s, 10m, 2h or 7d.".formatted(text));
        }
        long count = Long.parseLong(duration.group(1));
        return switch (duration.group(2)) {
            case "m" -> Duration.ofMinutes(count);
            case "h" -> Duration.ofHours(count);
            case "d" -> Duration.ofDays(count);
            default -> Duration.ofSeconds(count);
        };
    }

    /// Whether a key only mirrors a place in a lock's queue. Commands show those as locks.
    static boolean isLock(KeyValue key) {
        return Election.belongsTo(key.key(), key.session());
    }
}
