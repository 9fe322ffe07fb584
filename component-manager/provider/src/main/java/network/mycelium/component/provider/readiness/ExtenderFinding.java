package network.mycelium.component.provider.readiness;

import java.io.PrintWriter;
import java.io.StringWriter;
import network.mycelium.component.provider.framework.ActivationFailure;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.readiness.Verdict.Kind;
import org.osgi.framework.Bundle;

/// Why the part of a bundle that an extender runs does not run.
///
/// @param kind `MISCONFIGURED` has the bundle restarted; no kind has its version given up, since it once ran here
/// @param text a sentence that follows the bundle's name
/// @param trace of the exception, or empty. Text, because an exception would keep the bundle's classes in memory
record ExtenderFinding(Kind kind, Weight weight, String text, String trace) {
    enum Weight {
        /// It is an optional part, and only `component diag` shows it.
        OPTIONAL,
        /// The bundle is not ready, and may become so.
        PENDING,
        /// The extender is at work, which counts as progress.
        UNDER_WAY,
        /// A change need not wait for it any longer.
        FINAL
    }

    static ExtenderFinding starting(String text) {
        return new ExtenderFinding(Kind.STARTING, Weight.PENDING, text, "");
    }

    static ExtenderFinding underWay(String text) {
        return starting(text).as(Weight.UNDER_WAY);
    }

    static ExtenderFinding waiting(String text) {
        return new ExtenderFinding(Kind.UNSATISFIED, Weight.PENDING, text, "");
    }

    /// @param cause may be null
    static ExtenderFinding failed(String text, Throwable cause) {
        if (cause == null) {
            return new ExtenderFinding(Kind.MISCONFIGURED, Weight.FINAL, text, "");
        }
        var trace = new StringWriter();
        cause.printStackTrace(new PrintWriter(trace));
        String summary = new ActivationFailure(trace.toString()).summary();
        return new ExtenderFinding(
                Kind.MISCONFIGURED,
                Weight.FINAL,
                text + ": " + summary,
                trace.toString().strip().replace("\t", "    "));
    }

    ExtenderFinding as(Weight other) {
        return new ExtenderFinding(kind, other, text, trace);
    }

    ExtenderFinding optionalIf(boolean optional) {
        return optional ? as(Weight.OPTIONAL) : this;
    }

    boolean isUnderWay() {
        return weight == Weight.UNDER_WAY;
    }

    boolean isFinal() {
        return weight == Weight.FINAL;
    }

    Verdict verdict(Bundle bundle) {
        return new Verdict(kind, BundleTraits.id(bundle) + ": " + text);
    }
}
