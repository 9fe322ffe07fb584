package network.mycelium.telemetry.models.registry;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.CapsuleException.Reason;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.VersionBody.Status;
import network.mycelium.libp2p.multiformats.Cid;

/// Reads and signs the capsules of models. It has no state of its own. Thread-safe.
///
/// Each change has all heads of its name as parents, so it also joins what two nodes changed concurrently.
public final class ModelRegistry {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final String PREFIX = "models/";
    private static final int MAX_NAMES = 100_000;
    private static final int MAX_VERSIONS = 1000;
    private static final Comparator<Capsule> LATEST_FIRST = Comparator.comparing(
                    (Capsule capsule) -> capsule.header().time())
            .thenComparing(capsule -> capsule.id().toString())
            .reversed();

    private final Capsules capsules;
    private final Lineage lineage;
    private final Supplier<String> contributor;

    /// @param created false if the latest version has this file and job already
    public record Added(ModelVersion version, boolean created) {}

    /// @param contributor the name of this node
    public ModelRegistry(Capsules capsules, Lineage lineage, Supplier<String> contributor) {
        this.capsules = capsules;
        this.lineage = lineage;
        this.contributor = contributor;
    }

    /// Returns the name of a model.
    ///
    /// @throws IllegalArgumentException if it is invalid
    public static String checkName(String model) {
        if (!NAME.matcher(model).matches()) {
            throw new IllegalArgumentException(
                    "expected up to 63 letters, digits, '.', '_' and '-', starting with a letter or digit");
        }
        return model;
    }

    private static String versionsName(String model) {
        return PREFIX + model;
    }

    private static String aliasName(String model) {
        return PREFIX + model + "/live";
    }

    private static VersionBody body(Capsule version) {
        return version.body(VersionBody.class).orElseThrow();
    }

    /// The models that are not removed, in order.
    public List<String> names() {
        return lineage.names(MAX_NAMES).stream()
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length()))
                .filter(model -> NAME.matcher(model).matches() && !isRemoved(model))
                .toList();
    }

    /// Also true of a name that never had a version.
    private boolean isRemoved(String model) {
        return lineage.heads(versionsName(model)).stream()
                .allMatch(head -> body(head).status() == Status.RETIRED);
    }

    private void requireModel(String model) throws CapsuleException {
        if (isRemoved(model)) {
            throw unknown(model);
        }
    }

    private static CapsuleException unknown(String model) {
        return new CapsuleException(
                Reason.NOT_FOUND, "There is no model \"%s\". `model list` shows the models.".formatted(model));
    }

    /// Refuses a model that `lineage mark` has locked or archived.
    public void requireUnlocked(String model) throws CapsuleException {
        for (Capsule head : lineage.heads(versionsName(model))) {
            Status status = body(head).status();
            if (status == Status.LOCKED || status == Status.ARCHIVED) {
                throw new CapsuleException(
                        Reason.CONFLICT,
                        "The model %s is %s. Run `lineage mark %s active` first."
                                .formatted(model, status.name().toLowerCase(Locale.ROOT), versionsName(model)));
            }
        }
    }

    private List<ModelVersion> history(String model) {
        return lineage.history(versionsName(model), MAX_VERSIONS).stream()
                .sorted(LATEST_FIRST)
                .flatMap(capsule -> ModelVersion.of(capsule, versionsName(model)).stream())
                .sorted(Comparator.comparingInt(ModelVersion::number).reversed())
                .toList();
    }

    /// The latest versions of a model, the highest number first.
    public List<ModelVersion> versions(String model) throws CapsuleException {
        requireModel(model);
        return history(model);
    }

    /// Finds a version by its capsule ID.
    public Optional<ModelVersion> find(String model, Cid id) {
        return capsules.find(id).flatMap(capsule -> ModelVersion.of(capsule, versionsName(model)));
    }

    /// As [#find], and fails if there is none.
    public ModelVersion version(String model, Cid id) throws CapsuleException {
        return find(model, id).orElseThrow(() -> noVersion(model, Capsules.brief(id)));
    }

    /// Finds the version that a user typed: a number, a number after `v`, or a capsule ID.
    public ModelVersion version(String model, String text) throws CapsuleException {
        requireModel(model);
        if (!text.matches("v?\\d{1,9}")) {
            return version(model, capsules.resolve(text));
        }
        int number = Integer.parseInt(text.replace("v", ""));
        List<ModelVersion> found =
                history(model).stream().filter(one -> one.number() == number).toList();
        if (found.size() > 1) {
            String ids = found.stream().map(one -> Capsules.brief(one.id())).collect(Collectors.joining(", "));
            throw new CapsuleException(
                    Reason.CONFLICT,
                    "Several nodes added a version %d of %s. Give one of the IDs %s.".formatted(number, model, ids));
        }
        return found.stream().findFirst().orElseThrow(() -> noVersion(model, text));
    }

    private static CapsuleException noVersion(String model, String version) {
        return new CapsuleException(
                Reason.NOT_FOUND,
                "The model %s has no version %s. `model list %s` shows its versions.".formatted(model, version, model));
    }

    /// The alias `live`; empty if the model has none.
    public Optional<ModelAlias> findAlias(String model) {
        return lineage.heads(aliasName(model)).stream()
                .sorted(LATEST_FIRST)
                .flatMap(head -> ModelAlias.of(head, aliasName(model)).stream())
                .findFirst();
    }

    /// As [#findAlias], and fails if there is none.
    public ModelAlias alias(String model) throws CapsuleException {
        requireModel(model);
        return findAlias(model)
                .orElseThrow(() -> new CapsuleException(
                        Reason.NOT_FOUND,
                        "The model %s has no live version. Run `model promote %s`.".formatted(model, model)));
    }

    /// Finds the job that a user typed as `job:ID` or `ID`, on another member if necessary.
    public Cid job(String text) throws CapsuleException {
        Capsule capsule = capsules.fetch(capsules.resolve(text.replaceFirst("^job:", "")), List.of());
        if (!(capsule.body() instanceof JobBody)) {
            throw new CapsuleException(
                    Reason.INVALID,
                    "%s is a %s capsule: expected a job. See `job list`."
                            .formatted(
                                    Capsules.brief(capsule.id()), capsule.body().kind()));
        }
        return capsule.id();
    }

    /// Records a file as the next version. The first version, also after a removal, becomes live.
    public synchronized Added add(String model, Cid content, ModelVersion.Details details) throws CapsuleException {
        requireUnlocked(model);
        boolean isFirst = isRemoved(model);
        Optional<ModelVersion> latest = history(model).stream().findFirst();
        Optional<ModelVersion> same = latest.filter(one -> !isFirst
                && one.content().equals(content)
                && (details.job().isEmpty() || one.details().job().equals(details.job())));
        ModelVersion version;
        if (same.isPresent()) {
            version = same.get();
        } else {
            String message = details.json(latest.map(ModelVersion::number).orElse(0) + 1);
            version = version(model, sign(versionsName(model), content, message, details.job().stream()));
        }
        if (isFirst || findAlias(model).isEmpty()) {
            move(model, ModelAlias.first(version.id()));
        }
        capsules.sync();
        return new Added(version, same.isEmpty());
    }

    /// The version that `promote` takes by default: the candidate, or else the latest.
    public ModelVersion next(String model) throws CapsuleException {
        requireModel(model);
        return findAlias(model)
                .flatMap(ModelAlias::candidate)
                .flatMap(id -> find(model, id))
                .or(() -> history(model).stream().findFirst())
                .orElseThrow(() -> unknown(model));
    }

    /// Gives a percentage of the inputs to a version. With 100, it becomes live.
    public synchronized ModelAlias promote(String model, ModelVersion version, int percent) throws CapsuleException {
        requireUnlocked(model);
        Cid id = version.id();
        if (percent == 100) {
            return move(model, findAlias(model).map(old -> old.promoted(id)).orElse(ModelAlias.first(id)));
        }
        ModelAlias alias = alias(model);
        if (alias.live().equals(id)) {
            throw new CapsuleException(
                    Reason.CONFLICT,
                    "Version %d of %s is live. Name another version as the candidate."
                            .formatted(version.number(), model));
        }
        return move(model, alias.withCandidate(id, percent));
    }

    /// Ends a split, or else makes the previous version live.
    public synchronized ModelAlias rollback(String model) throws CapsuleException {
        requireUnlocked(model);
        return move(
                model,
                alias(model)
                        .rolledBack()
                        .orElseThrow(() -> new CapsuleException(
                                Reason.CONFLICT,
                                "The model %s has no earlier live version. Choose one with `model promote %s VERSION`."
                                        .formatted(model, model))));
    }

    private ModelAlias move(String model, ModelAlias alias) throws CapsuleException {
        if (!findAlias(model).equals(Optional.of(alias))) {
            // As parents, the versions reach each member before the alias does.
            Stream<Cid> versions = Stream.concat(Stream.of(alias.live()), alias.candidate().stream());
            sign(aliasName(model), version(model, alias.live()).content(), alias.json(), versions);
        }
        capsules.sync();
        return alias;
    }

    private Cid sign(String name, Cid content, String message, Stream<Cid> origins) throws CapsuleException {
        List<Cid> heads = lineage.heads(name).stream().map(Capsule::id).toList();
        String action = heads.isEmpty() ? "create" : heads.size() == 1 ? "update" : "merge";
        var body = new VersionBody(name, content, action, contributor.get(), Status.ACTIVE, message);
        return capsules.sign(body, Stream.concat(heads.stream(), origins).toList())
                .id();
    }

    /// Refuses a name that [#remove] would refuse.
    public void requireRemovable(String model) throws CapsuleException {
        if (lineage.heads(versionsName(model)).isEmpty()) {
            throw unknown(model);
        }
        requireUnlocked(model);
    }

    /// Retires a model, unless it is retired.
    ///
    /// @return its versions whose files no other model has
    public synchronized List<ModelVersion> remove(String model) throws CapsuleException {
        requireRemovable(model);
        if (!isRemoved(model)) {
            List<Capsule> heads = lineage.heads(versionsName(model));
            Cid content = body(heads.getFirst()).content();
            capsules.sign(
                    new VersionBody(versionsName(model), content, "mark", contributor.get(), Status.RETIRED, ""),
                    heads.stream().map(Capsule::id).toList());
        }
        capsules.sync();
        var used = names().stream()
                .flatMap(other -> history(other).stream())
                .map(ModelVersion::content)
                .collect(Collectors.toSet());
        return history(model).stream()
                .filter(version -> !used.contains(version.content()))
                .toList();
    }
}
