package network.mycelium.telemetry.alert;

import java.time.Duration;
import java.util.List;
import network.mycelium.telemetry.series.LabelMatcher;
import org.osgi.annotation.versioning.ProviderType;

/// The alerts of the network, as this node knows them. A thread-safe service, with or without a network.
///
/// A change is on this node's disk when its method returns, and reaches the other members in the background. It throws
/// an `IllegalStateException` if this node has less than standard access, or if the disk fails.
@ProviderType
public interface Alerts {
    /// The pending and firing alerts, the most severe first.
    List<Alert> active();

    /// The alerts that resolved within a week, the latest first. Each rule group retains at least its last 200.
    List<Alert> resolved();

    /// Stops repeats and escalation of the matching firing alerts until they resolve.
    ///
    /// @return those alerts
    /// @throws IllegalArgumentException if a matcher is invalid, or the comment has more than 1,000 characters
    List<Alert> acknowledge(List<LabelMatcher> matchers, String comment);

    /// Creates a silence that starts now.
    ///
    /// @param duration at most 366 days
    /// @throws IllegalArgumentException if an argument is invalid, or the matchers also match an
    /// alert without labels
    Silence silence(List<LabelMatcher> matchers, Duration duration, String comment);

    /// The silences that have not ended, the oldest first.
    List<Silence> silences();

    /// Ends a silence now.
    ///
    /// @return whether it was in effect
    boolean unsilence(String id);
}
