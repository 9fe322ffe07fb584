package network.mycelium.capsules.provider.task;

import java.time.Duration;
import network.mycelium.node.command.Access;

/// The values of [JobConfig].
///
/// @param imageAccess the least access of a member or caller whose images run on this node
public record JobSettings(boolean runLocally, Access imageAccess, double minTrust, Duration history, int historyJobs) {

    public static JobSettings of(JobConfig config) {
        return new JobSettings(
                config.run_locally(),
                config.images_for_standard_access() ? Access.STANDARD : Access.FULL,
                config.min_trust(),
                Duration.ofHours(Math.max(1, config.history_hours())),
                Math.max(1, config.history_jobs()));
    }
}
