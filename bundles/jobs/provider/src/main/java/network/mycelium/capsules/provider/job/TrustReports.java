package network.mycelium.capsules.provider.job;

import network.mycelium.capsules.core.job.Conduct;
import network.mycelium.libp2p.PeerId;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Trust;

/// Translates a runner's conduct into evidence for [Trust].
final class TrustReports {
    private TrustReports() {}

    static void send(Trust trust, PeerId runner, Conduct conduct, String evidence) {
        switch (conduct) {
            case AGREED -> trust.report(runner, Aspect.ACCURACY, Outcome.CORRECT, evidence);
            case WRONG -> trust.report(runner, Aspect.ACCURACY, Outcome.WRONG, evidence);
            case ABSENT -> trust.report(runner, Aspect.RELIABILITY, Outcome.ABSENT, evidence);
        }
    }
}
