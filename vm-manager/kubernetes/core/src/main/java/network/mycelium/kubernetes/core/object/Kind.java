package network.mycelium.kubernetes.core.object;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The kinds that the API serves. All others are absent from discovery.
public enum Kind {
    CONFIG_MAP("v1", "ConfigMap", "configmaps", "cm", Treatment.IMPLEMENTED, ""),
    ENDPOINTS("v1", "Endpoints", "endpoints", "ep", Treatment.DERIVED, ""),
    EVENT("v1", "Event", "events", "ev", Treatment.DERIVED, ""),
    NAMESPACE("v1", "Namespace", "namespaces", "ns", Treatment.IMPLEMENTED, "cluster status"),
    NODE("v1", "Node", "nodes", "no", Treatment.DERIVED, "cluster status"),
    PERSISTENT_VOLUME_CLAIM(
            "v1", "PersistentVolumeClaim", "persistentvolumeclaims", "pvc", Treatment.IMPLEMENTED, "status"),
    POD("v1", "Pod", "pods", "po", Treatment.IMPLEMENTED, "all generation status"),
    RESOURCE_QUOTA("v1", "ResourceQuota", "resourcequotas", "quota", Treatment.IMPLEMENTED, "status"),
    SECRET("v1", "Secret", "secrets", "", Treatment.IMPLEMENTED, ""),
    SERVICE_ACCOUNT("v1", "ServiceAccount", "serviceaccounts", "sa", Treatment.STORED, ""),
    SERVICE("v1", "Service", "services", "svc", Treatment.IMPLEMENTED, "all status"),
    CONTROLLER_REVISION("apps/v1", "ControllerRevision", "controllerrevisions", "", Treatment.DERIVED, ""),
    DAEMON_SET("apps/v1", "DaemonSet", "daemonsets", "ds", Treatment.IMPLEMENTED, "all generation status"),
    DEPLOYMENT("apps/v1", "Deployment", "deployments", "deploy", Treatment.IMPLEMENTED, "all generation status scale"),
    REPLICA_SET("apps/v1", "ReplicaSet", "replicasets", "rs", Treatment.DERIVED, "all generation status"),
    STATEFUL_SET("apps/v1", "StatefulSet", "statefulsets", "sts", Treatment.IMPLEMENTED, "all generation status scale"),
    CRON_JOB("batch/v1", "CronJob", "cronjobs", "cj", Treatment.IMPLEMENTED, "all generation status"),
    JOB("batch/v1", "Job", "jobs", "", Treatment.IMPLEMENTED, "all generation status"),
    INGRESS("networking.k8s.io/v1", "Ingress", "ingresses", "ing", Treatment.IMPLEMENTED, "generation status"),
    NETWORK_POLICY(
            "networking.k8s.io/v1", "NetworkPolicy", "networkpolicies", "netpol", Treatment.IMPLEMENTED, "generation"),
    POD_DISRUPTION_BUDGET(
            "policy/v1", "PodDisruptionBudget", "poddisruptionbudgets", "pdb", Treatment.STORED, "generation status"),
    ROLE_BINDING("rbac.authorization.k8s.io/v1", "RoleBinding", "rolebindings", "", Treatment.STORED, ""),
    ROLE("rbac.authorization.k8s.io/v1", "Role", "roles", "", Treatment.STORED, ""),
    STORAGE_CLASS("storage.k8s.io/v1", "StorageClass", "storageclasses", "sc", Treatment.DERIVED, "cluster"),
    LEASE("coordination.k8s.io/v1", "Lease", "leases", "", Treatment.IMPLEMENTED, ""),
    ENDPOINT_SLICE("discovery.k8s.io/v1", "EndpointSlice", "endpointslices", "", Treatment.DERIVED, "generation");

    /// What the network does with the objects of a kind.
    public enum Treatment {
        /// Users write them, and they take effect.
        IMPLEMENTED,
        /// The network writes them. Users can only read them.
        DERIVED,
        /// Users write them, and they have no effect.
        STORED
    }

    private static final Map<String, Kind> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toMap(Kind::kindName, kind -> kind));
    private static final Map<String, Kind> BY_PLURAL =
            Arrays.stream(values()).collect(Collectors.toMap(Kind::plural, kind -> kind));

    private final String apiVersion;
    private final String kindName;
    private final String plural;
    private final String shortName;
    private final Treatment treatment;
    private final Set<String> traits;

    Kind(String apiVersion, String kindName, String plural, String shortName, Treatment treatment, String traits) {
        this.apiVersion = apiVersion;
        this.kindName = kindName;
        this.plural = plural;
        this.shortName = shortName;
        this.treatment = treatment;
        this.traits = Set.of(traits.split(" "));
    }

    public static Optional<Kind> named(String apiVersion, String kindName) {
        return Optional.ofNullable(BY_NAME.get(kindName)).filter(kind -> kind.apiVersion.equals(apiVersion));
    }

    /// The kind that an object or an owner reference states.
    public static Optional<Kind> of(JsonObject object) {
        return named(object.text("apiVersion"), object.text("kind"));
    }

    /// No two kinds have the same plural.
    public static Optional<Kind> withPlural(String plural) {
        return Optional.ofNullable(BY_PLURAL.get(plural));
    }

    /// Such as `apps/v1`.
    public String apiVersion() {
        return apiVersion;
    }

    /// Empty for the core group.
    public String group() {
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    /// Such as `Deployment`.
    public String kindName() {
        return kindName;
    }

    /// Such as `deployments`.
    public String plural() {
        return plural;
    }

    public String singular() {
        return kindName.toLowerCase(Locale.ROOT);
    }

    /// As errors name the resource, such as `deployments.apps`.
    public String resource() {
        return group().isEmpty() ? plural : plural + "." + group();
    }

    public List<String> shortNames() {
        return shortName.isEmpty() ? List.of() : List.of(shortName);
    }

    public Treatment treatment() {
        return treatment;
    }

    public boolean isNamespaced() {
        return !traits.contains("cluster");
    }

    /// Whether `kubectl get all` lists it.
    public boolean isInAll() {
        return traits.contains("all");
    }

    public boolean hasGeneration() {
        return traits.contains("generation");
    }

    public boolean hasStatus() {
        return traits.contains("status");
    }

    public boolean hasScale() {
        return traits.contains("scale");
    }

    /// An object of this kind with only a name.
    ///
    /// @param namespace ignored if the kind has none
    public JsonObject newObject(String namespace, String name) {
        return JsonObject.object(
                "apiVersion", apiVersion,
                "kind", kindName,
                "metadata", JsonObject.object("name", name, "namespace", isNamespaced() ? namespace : null));
    }
}
