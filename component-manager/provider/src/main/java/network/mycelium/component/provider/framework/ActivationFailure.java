package network.mycelium.component.provider.framework;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Why a DS component was not activated, or an extender failed.
///
/// @param trace the stack trace, which is all that SCR keeps of the exception (OSGi Compendium 112.15.2)
public record ActivationFailure(String trace) {
    private static final String CAUSED_BY = "Caused by: ";
    private static final Pattern MISSING_CLASS = Pattern.compile(
            "java\\.lang\\.(?:NoClassDefFoundError|ClassNotFoundException): (?:\\[*L(?=\\S+;))?([\\w$./]+)");

    /// The exception and all its causes on one line, without a frame.
    public String summary() {
        // No frame has a line break.
        return summary("\n");
    }

    /// The exception and all its causes on one line.
    ///
    /// @param implementation the component's class; the innermost frame in it is named
    String summary(String implementation) {
        List<String> causes = new ArrayList<>();
        String frame = "";
        boolean inMessage = false;
        boolean framed = false;
        for (String line : trace.lines().toList()) {
            if (causes.isEmpty() || line.startsWith(CAUSED_BY)) {
                causes.add(causes.isEmpty() ? line : line.substring(CAUSED_BY.length()));
                inMessage = true;
                framed = false;
            } else if (line.startsWith("\tat ") || line.startsWith("\t... ") || line.startsWith("\tSuppressed: ")) {
                inMessage = false;
                if (!framed && line.startsWith("\tat ") && line.contains(implementation + ".")) {
                    frame = ", at " + line.substring(line.indexOf(implementation + "."));
                    framed = true;
                }
            } else if (inMessage) {
                causes.add(causes.removeLast() + " " + line.strip());
            }
        }
        if (causes.size() > 1) {
            causes.remove("java.lang.reflect.InvocationTargetException");
        }
        return String.join(", caused by ", causes) + frame;
    }

    /// The class that could not be loaded, if that is the reason.
    public Optional<String> missingClass() {
        Matcher matcher = MISSING_CLASS.matcher(trace);
        return matcher.find() ? Optional.of(matcher.group(1).replace('/', '.')) : Optional.empty();
    }
}
