package network.mycelium.component.director.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Preference;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Directive.Spread;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.UsageException;

/// The options of `network direct` that apply only to an instance.
final class InstanceOptions {
    private static final List<String> NAMES = List.of("--needs", "--spread", "--prefer");

    private InstanceOptions() {}

    static Directive with(Directive directive, String instance, Arguments arguments) {
        if (instance.isEmpty()) {
            for (String option : NAMES) {
                if (!arguments.option(option, "").isEmpty()) {
                    throw new UsageException("Option %s requires an instance: COMPONENT/INSTANCE.".formatted(option));
                }
            }
            return directive;
        }
        return directive.of(
                instance,
                needs(arguments.pairs("--needs")),
                spread(arguments.option("--spread", "")),
                preferences(arguments.list("--prefer", "")));
    }

    private static Needs needs(Map<String, String> said) {
        Map<String, Integer> devices = new HashMap<>();
        long memory = 0;
        double processors = 0;
        for (var one : said.entrySet()) {
            String amount = one.getValue();
            switch (one.getKey()) {
                case "memory" -> memory = mebibytes(amount);
                case "cpus", "processors" -> processors = number("--needs", amount);
                default -> devices.put(one.getKey(), (int) number("--needs", amount));
            }
        }
        return new Needs(memory, processors, devices);
    }

    private static long mebibytes(String amount) {
        if (!amount.matches("(?i).*[kmgtib]")) {
            return (long) number("--needs", amount);
        }
        try {
            return Math.ceilDiv(Sizes.parse(amount), 1L << 20);
        } catch (IllegalArgumentException e) {
            throw new UsageException("Invalid --needs: " + e.getMessage(), e);
        }
    }

    private static double number(String option, String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            throw new UsageException("Invalid %s \"%s\": expected a number.".formatted(option, text), e);
        }
    }

    private static Spread spread(String text) {
        String[] parts = text.split("=", 2);
        return new Spread(parts[0], parts.length < 2 ? 0 : (int) number("--spread", parts[1]));
    }

    private static List<Preference> preferences(List<String> words) {
        List<Preference> all = new ArrayList<>();
        for (String word : words) {
            int colon = word.lastIndexOf(':');
            if (colon < 0) {
                throw new UsageException(
                        "Invalid --prefer \"%s\": expected nodes and a weight, as in zone=a:80.".formatted(word));
            }
            all.add(new Preference(word.substring(0, colon), (int) number("--prefer", word.substring(colon + 1))));
        }
        return all;
    }

    /// An instance's settings change in waves where one of the rollout options is given.
    ///
    /// @param present what is directed of it now
    static Optional<Rollout> rollout(Optional<Directive> present, Arguments arguments) {
        boolean isAsked = List.of("--canaries", "--wave", "--window", "--failures").stream()
                .anyMatch(arguments::has);
        if (!isAsked) {
            return Optional.empty();
        }
        Directive before = present.orElseThrow(() -> new UsageException(
                "A new instance has no settings to roll out from. Omit --canaries, --wave, --window and --failures."));
        return Optional.of(Rollout.ofSettings(
                before.settings(),
                arguments.number("--canaries"),
                arguments.number("--wave"),
                arguments.number("--window"),
                arguments.number("--failures")));
    }
}
