package network.mycelium.capsules.core.lineage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.libp2p.multiformats.Cid;

/// What a capsule refers to, and the rules for its parents.
public final class CapsuleLinks {
    private CapsuleLinks() {}

    /// The capsules that a body names, which therefore are among its parents.
    public static List<Cid> requiredParents(CapsuleBody body) {
        return switch (body) {
            case JobBody job -> job.dependencies().values().stream().distinct().toList();
            case ResultBody result -> List.of(result.job());
            case VersionBody _, CapsuleBody.Unknown _ -> List.of();
        };
    }

    /// Checks that all parents are known, and that the body fits them.
    ///
    /// @throws CapsuleException MISSING_ANCESTOR or INVALID
    public static void check(CapsuleBody body, List<Cid> parents, Function<Cid, Optional<Capsule>> known)
            throws CapsuleException {
        Set<Cid> jobs = new HashSet<>(requiredParents(body));
        for (Cid id : parents) {
            Capsule parent = known.apply(id)
                    .orElseThrow(() -> new CapsuleException(
                            CapsuleException.Reason.MISSING_ANCESTOR, "The ancestor %s is missing.".formatted(id)));
            if (jobs.remove(id)) {
                JobBody job = parent.body(JobBody.class)
                        .orElseThrow(() -> invalid("it names %s as a job, which is not one".formatted(id)));
                if (body instanceof ResultBody result && !job.permits(result.action())) {
                    throw invalid("its action is not that of the job " + id);
                }
            }
        }
        if (!jobs.isEmpty()) {
            throw invalid("the job %s is not among its parents"
                    .formatted(jobs.iterator().next()));
        }
    }

    /// Refuses a capsule of another network. One that was signed before its signer joined a network fits any.
    ///
    /// @throws CapsuleException OTHER_NETWORK
    public static void checkNetwork(Capsule capsule, String network) throws CapsuleException {
        if (!fits(capsule, network)) {
            throw new CapsuleException(
                    CapsuleException.Reason.OTHER_NETWORK,
                    "The capsule %s belongs to another network.".formatted(capsule.id()));
        }
    }

    /// Whether [#checkNetwork] accepts a capsule.
    public static boolean fits(Capsule capsule, String network) {
        return capsule.header().network().isEmpty()
                || capsule.header().network().equals(network);
    }

    /// The error for a capsule whose signer is revoked or unknown.
    public static CapsuleException refusal(Capsule capsule, Capsules.Standing standing) {
        boolean revoked = standing == Capsules.Standing.REVOKED;
        return new CapsuleException(
                revoked ? CapsuleException.Reason.REVOKED : CapsuleException.Reason.NOT_A_MEMBER,
                "The capsule %s has a correct signature, but its signer %s %s."
                        .formatted(
                                capsule.id(),
                                capsule.signer(),
                                revoked ? "was revoked" : "is not a member with standard access"));
    }

    private static CapsuleException invalid(String problem) {
        return new CapsuleException(CapsuleException.Reason.INVALID, "Invalid capsule: " + problem + ".");
    }

    /// The content that a body declares as its product.
    public static List<Cid> products(CapsuleBody body) {
        return switch (body) {
            case ResultBody result ->
                Stream.of(result.outcome().output(), result.outcome().stdout())
                        .flatMap(Optional::stream)
                        .toList();
            case VersionBody version -> List.of(version.content());
            case JobBody _, CapsuleBody.Unknown _ -> List.of();
        };
    }

    /// All content that a body names: program, inputs and products.
    public static List<Cid> content(CapsuleBody body) {
        List<Cid> content = new ArrayList<>(products(body));
        if (body instanceof JobBody job) {
            job.each().ifPresent(content::add);
            addContent(job.action(), content);
        } else if (body instanceof ResultBody result) {
            result.outcome().stderr().ifPresent(content::add);
            addContent(result.action(), content);
        }
        return content;
    }

    private static void addContent(Action action, List<Cid> content) {
        if (action.program() instanceof Action.Executable(Cid program)) {
            content.add(program);
        }
        content.addAll(action.inputs().values());
    }

    /// Whether both are results with the same action and the same outcome.
    public static boolean agree(Capsule one, Capsule other) {
        return one.body() instanceof ResultBody first
                && other.body() instanceof ResultBody second
                && first.outcome().equals(second.outcome())
                && first.action().equals(second.action());
    }
}
