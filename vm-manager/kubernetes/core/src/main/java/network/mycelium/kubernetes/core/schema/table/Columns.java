package network.mycelium.kubernetes.core.schema.table;

import static network.mycelium.kubernetes.core.schema.table.Cells.NONE;
import static network.mycelium.kubernetes.core.schema.table.Column.AGE;
import static network.mycelium.kubernetes.core.schema.table.Column.NAME;
import static network.mycelium.kubernetes.core.schema.table.Column.number;
import static network.mycelium.kubernetes.core.schema.table.Column.text;
import static network.mycelium.kubernetes.core.schema.table.Column.timed;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;

/// The columns of each kind, as Kubernetes 1.34 has them.
public final class Columns {
    private static final String SPEC = "spec";
    private static final String STATUS = "status";
    private static final Column CONTAINERS = template("Containers", "name");
    private static final Column IMAGES = template("Images", "image");
    private static final Column SELECTOR = Column.of(
                    "Selector", object -> Cells.selector(workload(object).child("selector")))
            .widened();
    private static final Column READY = Column.of(
            "Ready", object -> object.number(STATUS, "readyReplicas") + "/" + object.number(SPEC, "replicas"));
    private static final Map<Kind, List<Column>> ALL =
            Stream.of(Kind.values()).collect(Collectors.toUnmodifiableMap(kind -> kind, Columns::create));

    private Columns() {}

    public static List<Column> of(Kind kind) {
        return ALL.get(kind);
    }

    private static List<Column> create(Kind kind) {
        return switch (kind) {
            case POD -> pod();
            case DEPLOYMENT ->
                List.of(
                        NAME,
                        READY,
                        number("Up-to-date", STATUS, "updatedReplicas"),
                        number("Available", STATUS, "availableReplicas"),
                        AGE,
                        CONTAINERS,
                        IMAGES,
                        SELECTOR);
            case STATEFUL_SET -> List.of(NAME, READY, AGE, CONTAINERS, IMAGES);
            case REPLICA_SET ->
                List.of(
                        NAME,
                        number("Desired", SPEC, "replicas"),
                        number("Current", STATUS, "replicas"),
                        number("Ready", STATUS, "readyReplicas"),
                        AGE,
                        CONTAINERS,
                        IMAGES,
                        SELECTOR);
            case DAEMON_SET -> daemonSet();
            case JOB ->
                List.of(
                        NAME,
                        Column.of("Status", Columns::jobStatus),
                        Column.of("Completions", Columns::completions),
                        timed("Duration", Columns::jobDuration),
                        AGE,
                        CONTAINERS,
                        IMAGES,
                        SELECTOR);
            case CRON_JOB -> cronJob();
            case CONTROLLER_REVISION ->
                List.of(NAME, Column.of("Controller", Columns::controller), number("Revision", "revision"), AGE);
            case SERVICE -> service();
            case INGRESS -> ingress();
            case ENDPOINTS -> List.of(NAME, Column.of("Endpoints", NetworkCells::endpoints), AGE);
            case ENDPOINT_SLICE ->
                List.of(
                        NAME,
                        text("AddressType", "", "addressType"),
                        Column.of("Ports", NetworkCells::slicePorts),
                        Column.of("Endpoints", NetworkCells::sliceAddresses),
                        AGE);
            case NETWORK_POLICY ->
                List.of(
                        NAME,
                        Column.of("Pod-Selector", policy -> Cells.selector(policy.child(SPEC, "podSelector"))),
                        AGE);
            case CONFIG_MAP -> List.of(NAME, Column.of("Data", Columns::keys), AGE);
            case SECRET -> List.of(NAME, text("Type", "", "type"), Column.of("Data", Columns::keys), AGE);
            case PERSISTENT_VOLUME_CLAIM -> claim();
            case STORAGE_CLASS -> storageClass();
            case NAMESPACE -> List.of(NAME, text("Status", "", STATUS, "phase"), AGE);
            case RESOURCE_QUOTA ->
                List.of(
                        NAME,
                        Column.of("Request", quota -> usage(quota, false)),
                        Column.of("Limit", quota -> usage(quota, true)),
                        AGE);
            case NODE -> ClusterColumns.node();
            case EVENT -> ClusterColumns.event();
            case LEASE -> List.of(NAME, text("Holder", "", SPEC, "holderIdentity"), AGE);
            case SERVICE_ACCOUNT ->
                List.of(
                        NAME,
                        Column.of("Secrets", account -> account.list("secrets").size()),
                        AGE);
            case ROLE -> List.of(NAME, text("Created At", "", "metadata", "creationTimestamp"));
            case ROLE_BINDING ->
                List.of(
                        NAME,
                        Column.of(
                                "Role",
                                binding -> binding.text("roleRef", "kind") + "/" + binding.text("roleRef", "name")),
                        AGE,
                        subjects("User"),
                        subjects("Group"),
                        subjects("ServiceAccount"));
            case POD_DISRUPTION_BUDGET ->
                List.of(
                        NAME,
                        text("Min Available", "N/A", SPEC, "minAvailable"),
                        text("Max Unavailable", "N/A", SPEC, "maxUnavailable"),
                        number("Allowed Disruptions", STATUS, "disruptionsAllowed"),
                        AGE);
        };
    }

    private static JsonObject workload(JsonObject object) {
        return object.has(SPEC, "jobTemplate") ? object.child(SPEC, "jobTemplate", SPEC) : object.child(SPEC);
    }

    private static Column template(String name, String field) {
        return Column.of(
                        name,
                        object -> Cells.joined(
                                workload(object).children("template", SPEC, "containers").stream()
                                        .map(one -> one.text(field)),
                                ""))
                .widened();
    }

    private static List<Column> pod() {
        return List.of(
                NAME,
                Column.of("Ready", pod -> new PodSummary(pod).ready()),
                Column.of("Status", pod -> new PodSummary(pod).status()),
                timed("Restarts", (pod, now) -> new PodSummary(pod).restarts(now)),
                AGE,
                text("IP", NONE, STATUS, "podIP").widened(),
                text("Node", NONE, SPEC, "nodeName").widened(),
                text("Nominated Node", NONE, STATUS, "nominatedNodeName").widened(),
                Column.of("Readiness Gates", Columns::gates).widened());
    }

    private static String gates(JsonObject pod) {
        List<JsonObject> gates = pod.children(SPEC, "readinessGates");
        long open = gates.stream()
                .map(gate -> gate.text("conditionType"))
                .filter(Cells.trueConditions(pod)::contains)
                .count();
        return gates.isEmpty() ? NONE : open + "/" + gates.size();
    }

    private static List<Column> daemonSet() {
        return List.of(
                NAME,
                number("Desired", STATUS, "desiredNumberScheduled"),
                number("Current", STATUS, "currentNumberScheduled"),
                number("Ready", STATUS, "numberReady"),
                number("Up-to-date", STATUS, "updatedNumberScheduled"),
                number("Available", STATUS, "numberAvailable"),
                Column.of("Node Selector", set -> Cells.labels(set.pairs(SPEC, "template", SPEC, "nodeSelector"))),
                AGE,
                CONTAINERS,
                IMAGES,
                SELECTOR);
    }

    private static String jobStatus(JsonObject job) {
        Predicate<String> holds = type -> Cells.hasCondition(job, type);
        return Stream.of("Complete", "Failed")
                .filter(holds)
                .findFirst()
                .or(() -> Optional.of("Terminating").filter(_ -> Metadata.isTerminating(job)))
                .or(() -> Stream.of("Suspended", "FailureTarget", "SuccessCriteriaMet")
                        .filter(holds)
                        .findFirst())
                .orElse("Running");
    }

    private static String completions(JsonObject job) {
        long parallelism = job.number(SPEC, "parallelism");
        String wanted = job.has(SPEC, "completions")
                ? Long.toString(job.number(SPEC, "completions"))
                : parallelism > 1 ? "1 of " + parallelism : "1";
        return job.number(STATUS, "succeeded") + "/" + wanted;
    }

    private static String jobDuration(JsonObject job, Instant now) {
        Instant end = job.has(STATUS, "completionTime") ? Instant.parse(job.text(STATUS, "completionTime")) : now;
        return job.has(STATUS, "startTime") ? Cells.since(job.text(STATUS, "startTime"), end) : "";
    }

    private static List<Column> cronJob() {
        return List.of(
                NAME,
                text("Schedule", "", SPEC, "schedule"),
                text("Timezone", NONE, SPEC, "timeZone"),
                Column.of("Suspend", job -> job.isTrue(SPEC, "suspend") ? "True" : "False"),
                Column.of("Active", job -> job.list(STATUS, "active").size()),
                timed(
                        "Last Schedule",
                        (job, now) -> job.has(STATUS, "lastScheduleTime")
                                ? Cells.since(job.text(STATUS, "lastScheduleTime"), now)
                                : NONE),
                AGE,
                CONTAINERS,
                IMAGES,
                SELECTOR);
    }

    private static String controller(JsonObject revision) {
        return Cells.joined(
                Metadata.owners(revision).stream()
                        .filter(owner -> owner.isTrue("controller"))
                        .map(owner -> {
                            String group = owner.text("apiVersion").contains("/")
                                    ? "." + owner.text("apiVersion").split("/", 2)[0]
                                    : "";
                            return owner.text("kind").toLowerCase(Locale.ROOT) + group + "/" + owner.text("name");
                        }),
                NONE);
    }

    private static List<Column> service() {
        return List.of(
                NAME,
                text("Type", "", SPEC, "type"),
                text("Cluster-IP", NONE, SPEC, "clusterIP"),
                Column.of("External-IP", NetworkCells::externalAddresses),
                Column.of("Port(s)", NetworkCells::servicePorts),
                AGE,
                Column.of("Selector", service -> Cells.labels(service.pairs(SPEC, "selector")))
                        .widened());
    }

    private static List<Column> ingress() {
        return List.of(
                NAME,
                text("Class", NONE, SPEC, "ingressClassName"),
                Column.of("Hosts", NetworkCells::hosts),
                Column.of("Address", ingress -> Cells.joined(NetworkCells.balancers(ingress), "")),
                Column.of("Ports", ingress -> ingress.has(SPEC, "tls") ? "80, 443" : "80"),
                AGE);
    }

    private static int keys(JsonObject object) {
        return object.child("data").size() + object.child("binaryData").size();
    }

    private static List<Column> claim() {
        return List.of(
                NAME,
                Column.of(
                        "Status", claim -> Metadata.isTerminating(claim) ? "Terminating" : claim.text(STATUS, "phase")),
                text("Volume", "", SPEC, "volumeName"),
                text("Capacity", "", STATUS, "capacity", "storage"),
                Column.of(
                        "Access Modes",
                        claim -> Cells.joined(
                                claim.texts(STATUS, "accessModes").stream().map(Columns::accessMode), "")),
                text("StorageClass", "", SPEC, "storageClassName"),
                text("VolumeAttributesClass", "<unset>", SPEC, "volumeAttributesClassName"),
                AGE,
                text("VolumeMode", "<unset>", SPEC, "volumeMode").widened());
    }

    private static String accessMode(String mode) {
        return mode.replace("Many", "X").replaceAll("[a-z]", "");
    }

    private static List<Column> storageClass() {
        return List.of(
                Column.of(
                        "Name",
                        one -> Metadata.name(one)
                                + (one.text("metadata", "annotations", "storageclass.kubernetes.io/is-default-class")
                                                .equals("true")
                                        ? " (default)"
                                        : "")),
                text("Provisioner", "", "provisioner"),
                text("ReclaimPolicy", "Delete", "reclaimPolicy"),
                text("VolumeBindingMode", "Immediate", "volumeBindingMode"),
                Column.of("AllowVolumeExpansion", one -> one.isTrue("allowVolumeExpansion")),
                AGE);
    }

    private static String usage(JsonObject quota, boolean limits) {
        return quota.pairs(STATUS, "hard").entrySet().stream()
                .filter(hard -> hard.getKey().startsWith("limits.") == limits)
                .map(hard -> "%s: %s/%s"
                        .formatted(
                                hard.getKey(),
                                Objects.toString(quota.at(STATUS, "used", hard.getKey()), "0"),
                                hard.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static Column subjects(String kind) {
        return Column.of(
                        kind + "s",
                        binding -> binding.children("subjects").stream()
                                .filter(subject -> subject.text("kind").equals(kind))
                                .map(subject -> (kind.equals("ServiceAccount") ? subject.text("namespace") + "/" : "")
                                        + subject.text("name"))
                                .collect(Collectors.joining(", ")))
                .widened();
    }
}
