package network.mycelium.containers.core.compat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.ReplicaSetup;

/// Keeps nodes of earlier releases from running a deployment without a field that affects its security or data.
///
/// Those nodes ignore unknown fields. But they start no container whose secret is missing, and no VM that names a
/// secret. So the text of such a document names a secret that does not exist, and this release removes that name when
/// it reads the text. A release with further fields of this kind adds the next number.
public final class ReleaseGuard {
    private static final String SECRETS = "secrets";
    private static final String MARK = "upgrade-this-node-to-document-format-2";

    /// For a volume of another namespace, in whose place a node would mount one of the deployment's own.
    private static final String FOREIGN_VOLUME = "upgrade-this-node-to-document-format-3";

    /// For a tenant's deployment, which a node would run without its restrictions.
    private static final String TENANT = "upgrade-this-node-to-document-format-4";

    private ReleaseGuard() {}

    /// The fields as they are signed.
    public static Map<String, Object> added(Map<String, Object> fields, Deployment deployment, boolean isTenant) {
        List<Object> secrets = new ArrayList<>();
        if (isTenant) {
            secrets.add(TENANT);
        } else if (deployment.volumes().stream()
                .anyMatch(one -> !one.namespace(deployment).equals(deployment.namespace()))) {
            secrets.add(FOREIGN_VOLUME);
        } else if (!deployment.setup().equals(ReplicaSetup.NONE) || deployment.hasReplicatedVolume()) {
            secrets.add(MARK);
        } else {
            return fields;
        }
        if (fields.get(SECRETS) instanceof List<?> own) {
            secrets.addAll(own);
        }
        Map<String, Object> guarded = new LinkedHashMap<>(fields);
        guarded.put(SECRETS, secrets);
        return guarded;
    }

    /// The fields as their author wrote them.
    public static Map<String, Object> removed(Map<String, Object> fields) {
        if (!(fields.get(SECRETS) instanceof List<?> secrets)
                || secrets.stream().noneMatch(ReleaseGuard::isMark)) {
            return fields;
        }
        List<?> own = secrets.stream().filter(secret -> !isMark(secret)).toList();
        Map<String, Object> plain = new LinkedHashMap<>(fields);
        plain.compute(SECRETS, (_, _) -> own.isEmpty() ? null : own);
        return plain;
    }

    private static boolean isMark(Object secret) {
        return MARK.equals(secret) || FOREIGN_VOLUME.equals(secret) || TENANT.equals(secret);
    }
}
