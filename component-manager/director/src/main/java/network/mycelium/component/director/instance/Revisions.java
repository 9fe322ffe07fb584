package network.mycelium.component.director.instance;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.files.Sha256;

/// The settings of an instance, seen as a version: so they are rolled out as versions of components are.
public final class Revisions {
    private static final int BYTES = 6;

    private Revisions() {}

    /// The version that stands for settings, the same on every node, however many replicas it runs.
    public static String of(Map<String, String> settings) {
        MessageDigest digest = Sha256.start();
        ReplicaCounts.with(settings, 1).forEach((key, value) -> {
            for (String text : new String[] {key, value}) {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                digest.update(Integer.toString(bytes.length).getBytes(StandardCharsets.US_ASCII));
                digest.update((byte) ':');
                digest.update(bytes);
            }
        });
        return "0.0.0." + HexFormat.of().formatHex(digest.digest(), 0, BYTES);
    }

    /// An instance's directive as one of a component of its own, with versions for settings.
    public static Directive asVersions(Directive instance) {
        Optional<Directive.Rollout> rollout = instance.rollout()
                .map(by -> new Directive.Rollout(
                        of(by.before()),
                        by.canaries(),
                        by.wavePercent(),
                        by.windowSeconds(),
                        by.failures(),
                        by.paused(),
                        by.order()));
        return Directive.builder(instance.key(), instance.expires())
                .versions(of(instance.settings()))
                .selector(instance.selector())
                .count(instance.count())
                .priority(instance.priority())
                .rollout(rollout)
                .signed(instance.sequence(), instance.issued(), instance.signers())
                .build();
    }
}
