package network.mycelium.capsules.provider.capsule;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Finds the capsules that produced some content.
final class Origins {
    /// How many of the latest capsules are searched for a file inside an output.
    static final int SEARCHED = 100_000;

    private static final int MAX_PRODUCERS = 1000;
    private static final int MAX_STEPS = 100;

    private final CapsuleNode node;
    private final ContentStore content;

    /// How some content came about.
    ///
    /// @param subject the content's name for display
    /// @param source the program, or the name of the version
    /// @param inputs for display
    record Step(
            String subject, Cid content, Capsule capsule, String source, List<String> signers, List<String> inputs) {
        String text() {
            String who = String.join(", ", signers);
            String text = capsule.body() instanceof ResultBody
                    ? source + " on " + who
                    : "version %s of %s, signed by %s".formatted(Capsules.brief(capsule.id()), source, who);
            return subject + " <- " + text + (inputs.isEmpty() ? "" : " <- " + String.join(", ", inputs));
        }
    }

    private record Subject(String name, Cid content, List<Capsule> producers) {}

    Origins(CapsuleNode node, ContentStore content) {
        this.node = node;
        this.content = content;
    }

    /// The results of the same action that have the same outcome, one for each signer, starting with the given one.
    static List<Capsule> agreeing(Capsule result, Lineage lineage) {
        Map<PeerId, Capsule> bySigner = new LinkedHashMap<>(Map.of(result.signer(), result));
        if (result.body() instanceof ResultBody body) {
            lineage.results(CapsuleCodec.idOf(body.action()), MAX_PRODUCERS).reversed().stream()
                    .filter(other -> CapsuleLinks.agree(result, other))
                    // Results of the same job come first, because they need no further ancestors.
                    .sorted(Comparator.comparing(other -> !other.parents().contains(body.job())))
                    .forEach(other -> bySigner.putIfAbsent(other.signer(), other));
        }
        return List.copyOf(bySigner.values());
    }

    /// The steps that led to some content, the last first.
    List<Step> trace(String name, Cid target) throws IOException {
        List<Capsule> producers = new ArrayList<>(node.lineage.producers(target, MAX_PRODUCERS));
        if (producers.stream().noneMatch(capsule -> capsule.body() instanceof ResultBody)) {
            containing(target, ResultBody.class).ifPresent(producers::add);
        }
        if (producers.isEmpty()) {
            containing(target, VersionBody.class).ifPresent(producers::add);
        }
        List<Step> steps = new ArrayList<>();
        Set<Cid> seen = new HashSet<>();
        Deque<Subject> open = new ArrayDeque<>(List.of(new Subject(name, target, producers)));
        while (!open.isEmpty() && steps.size() < MAX_STEPS) {
            Subject subject = open.remove();
            // The first capsule that named the content is its origin. Later ones repeat it.
            for (Class<? extends CapsuleBody> kind : List.of(VersionBody.class, ResultBody.class)) {
                subject.producers().reversed().stream()
                        .filter(capsule -> kind.isInstance(capsule.body()))
                        .findFirst()
                        .filter(capsule -> seen.add(capsule.id()))
                        .ifPresent(capsule -> steps.add(step(subject, capsule, open)));
            }
        }
        return steps;
    }

    private Step step(Subject subject, Capsule capsule, Deque<Subject> open) {
        List<String> signers = agreeing(capsule, node.lineage).stream()
                .map(one -> node.signers.describe(one.signer()))
                .sorted()
                .toList();
        if (!(capsule.body() instanceof ResultBody result)) {
            String name = capsule.body(VersionBody.class).orElseThrow().name();
            return new Step(subject.name(), subject.content(), capsule, name, signers, List.of());
        }
        Capsule jobCapsule = node.store
                .find(result.job())
                .orElseThrow(() -> new IllegalStateException(
                        "The job %s is damaged. Run `lineage sync --full`.".formatted(result.job())));
        JobBody job = jobCapsule.body(JobBody.class).orElseThrow();
        List<String> inputs = new ArrayList<>();
        result.action().inputs().forEach((input, cid) -> {
            boolean isItem = job.each().isPresent() && input.equals(JobBody.ITEM);
            Cid dependency = job.dependencies().get(input);
            String label = isItem
                    ? result.task()
                    : dependency == null ? job.inputNames().getOrDefault(input, input) : input;
            open.add(new Subject(label, cid, node.lineage.producers(cid, MAX_PRODUCERS)));
            String origin = dependency == null
                    ? "added by " + node.signers.describe(jobCapsule.signer())
                    : "from job " + Capsules.brief(dependency);
            inputs.add("%s (%s)".formatted(label, origin));
        });
        if (result.action().program() instanceof Action.Executable(Cid program)) {
            open.add(new Subject(job.name(), program, node.lineage.producers(program, MAX_PRODUCERS)));
        }
        return new Step(subject.name(), subject.content(), capsule, job.name(), signers, inputs);
    }

    /// The latest capsule of a kind whose product contains a file. Only content on this node is searched.
    private Optional<Capsule> containing(Cid file, Class<? extends CapsuleBody> kind) throws IOException {
        Set<Cid> searched = new HashSet<>();
        for (var capsules = node.store.newest(SEARCHED).iterator(); capsules.hasNext(); ) {
            Capsule capsule = capsules.next();
            for (Cid product : capsule.body(kind).map(CapsuleLinks::products).orElse(List.of())) {
                if (contains(product, file, searched)) {
                    return Optional.of(capsule);
                }
            }
        }
        return Optional.empty();
    }

    private boolean contains(Cid root, Cid file, Set<Cid> searched) throws IOException {
        Deque<Cid> open = new ArrayDeque<>(List.of(root));
        while (!open.isEmpty()) {
            Cid next = open.pop();
            if (next.hash().equals(file.hash())) {
                return true;
            }
            if (next.codec() == Multicodec.DAG_PB.code() && content.has(next) && searched.add(next)) {
                entries(content.block(next)).forEach(open::push);
            }
        }
        return false;
    }

    /// The chunks of a file have no names, so this lists only the entries of a directory.
    private static List<Cid> entries(byte[] block) {
        try {
            return DagPb.decode(block).links().stream()
                    .filter(link -> !link.name().orElse("").isEmpty())
                    .map(DagPb.Link::cid)
                    .toList();
        } catch (IllegalArgumentException notADirectory) {
            return List.of();
        }
    }
}
