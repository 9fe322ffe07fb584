package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.node.command.Access;

/// The keys of encrypted volumes: one secret of the network for each deployment, and of that a key for each volume.
/// So a node that got another key of its own, or runs the container next, can read them.
public final class VolumeKeys {
    /// Deployment names have no underscore, so an operator's secret does not get such a name by accident.
    private static final String PREFIX = "volumes_";

    private static final int BYTES = 64;

    private VolumeKeys() {}

    static String name(Deployment deployment) {
        return PREFIX + Deployment.instance(deployment.name(), deployment.namespace());
    }

    /// Makes the secret if the deployment needs one and there is none, and lets the nodes read it that may run the
    /// deployment. On an operator's node, before the deployment is signed.
    public static void prepare(Deployment deployment, SealedStatements sealed) throws IdentityException {
        if (deployment.volumes().stream().noneMatch(Volume::encrypted)) {
            return;
        }
        String name = name(deployment);
        var readers = new Readers(
                Access.STANDARD,
                deployment.placement().roles(),
                deployment.placement().labels());
        if (!exists(name, sealed)) {
            byte[] secret = new byte[BYTES];
            new SecureRandom().nextBytes(secret);
            sealed.publish(SealedStatements.SECRET, name, secret, readers);
        } else if (!sealed.readers(SealedStatements.SECRET, name).equals(readers)) {
            sealed.publish(SealedStatements.SECRET, name, sealed.read(SealedStatements.SECRET, name), readers);
        }
    }

    private static boolean exists(String name, SealedStatements sealed) {
        return sealed.of(SealedStatements.SECRET).stream()
                .anyMatch(statement -> statement.key().equals(name));
    }

    /// @return the volume's key; empty if it is not encrypted
    public static Optional<byte[]> key(Deployment deployment, Volume volume, SealedStatements sealed)
            throws IOException {
        if (!volume.encrypted()) {
            return Optional.empty();
        }
        return Optional.of(key(deployment.instance(), volume.source(), sealed));
    }

    /// The same for a volume by its name, also a retained one.
    static Optional<byte[]> key(VolumeName name, boolean encrypted, SealedStatements sealed) throws IOException {
        return encrypted
                ? Optional.of(key(name.instance(), VolumeStore.original(name.source()), sealed))
                : Optional.empty();
    }

    /// The key of an encrypted volume, which outlives its deployment.
    static byte[] key(String instance, String source, SealedStatements sealed) throws IOException {
        try {
            // The replicas of a stateful deployment use its secret.
            String whole = instance.replaceFirst("\\.\\d+$", "");
            String name = whole.equals(instance) || exists(PREFIX + instance, sealed) ? instance : whole;
            byte[] secret = sealed.read(SealedStatements.SECRET, PREFIX + name);
            var mac = Mac.getInstance("HmacSHA512");
            mac.init(new SecretKeySpec(secret, "HmacSHA512"));
            return mac.doFinal(source.getBytes(StandardCharsets.UTF_8));
        } catch (IdentityException e) {
            throw new IOException("The volume %s has no key here: %s".formatted(source, e.getMessage()), e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has HmacSHA512", e);
        }
    }
}
