package network.mycelium.capsules.provider.capsule;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.CapsuleException.Reason;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.archive.Archive;
import network.mycelium.capsules.core.archive.ArchiveWriter;
import network.mycelium.capsules.core.export.InTotoExport;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.core.lineage.Traversal;
import network.mycelium.identity.IdentityException;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Collects the evidence for one capsule, and writes it in each export format.
final class Exports {
    private static final int MAX_SUBJECTS = 10_000;
    private static final int MAX_DEPTH = 100;

    private final CapsuleNode node;
    private final ContentStore content;
    private final Capsule root;

    /// @param named for a job with one task, its best result is exported instead
    Exports(CapsuleNode node, ContentStore content, Capsule named) {
        this.node = node;
        this.content = content;
        boolean hasOneTask = named.body() instanceof JobBody job && job.each().isEmpty();
        this.root = hasOneTask
                ? resultsOf(named).stream()
                        .max(Comparator.comparingInt(result -> vouching(result).size()))
                        .orElse(named)
                : named;
    }

    Capsule root() {
        return root;
    }

    private List<Capsule> resultsOf(Capsule job) {
        return node.store.children(job.id(), Archive.MAX_CAPSULES + 1).stream()
                .flatMap(id -> node.store.find(id).stream())
                .filter(child -> child.body() instanceof ResultBody result
                        && result.job().equals(job.id()))
                .toList();
    }

    private List<Capsule> vouching(Capsule result) {
        return Origins.agreeing(result, node.lineage).stream()
                .filter(one -> node.signers.standing(one.signer()) == Capsules.Standing.MEMBER)
                .toList();
    }

    /// The root, its results or those that agree with it, and all their ancestors. Parents come first.
    List<Capsule> capsules() throws CapsuleException {
        List<Capsule> all = new ArrayList<>(Origins.agreeing(root, node.lineage));
        all.addAll(resultsOf(root));
        Set<Cid> seen = all.stream().map(Capsule::id).collect(Collectors.toCollection(HashSet::new));
        for (int i = 0; i < all.size(); i++) {
            if (all.size() > Archive.MAX_CAPSULES) {
                throw new CapsuleException(
                        Reason.INVALID,
                        "The history has more than %d capsules, which is the limit of an export."
                                .formatted(Archive.MAX_CAPSULES));
            }
            for (Cid parent : all.get(i).parents()) {
                if (seen.add(parent)) {
                    all.add(node.capsules.fetch(parent, List.of()));
                }
            }
        }
        return Traversal.parentsFirst(all);
    }

    void writeArchive(List<Capsule> capsules, boolean withData, OutputStream out) throws IOException {
        byte[] membership = {};
        if (!node.signers.network().isEmpty()) {
            try {
                membership = node.signers
                        .identity()
                        .proveMembers(capsules.stream()
                                .map(Capsule::signer)
                                .distinct()
                                .toList());
            } catch (IdentityException e) {
                throw new IOException("The signers' membership cannot be proved: " + e.getMessage(), e);
            }
        }
        ArchiveWriter.write(
                root.id(), capsules, membership, withData ? Optional.of(content::block) : Optional.empty(), out);
    }

    String inToto() throws IOException, CapsuleException {
        if (!(root.body() instanceof ResultBody result) || !result.outcome().succeeded()) {
            throw new CapsuleException(
                    Reason.INVALID,
                    "The %s %s is not a successful result, which an in-toto statement requires."
                            .formatted(root.body().kind(), Capsules.brief(root.id())));
        }
        List<Capsule> vouching = vouching(root);
        if (vouching.isEmpty()) {
            throw CapsuleLinks.refusal(root, node.signers.standing(root.signer()));
        }
        SortedMap<String, String> subjects = new TreeMap<>();
        Outcome outcome = result.outcome();
        if (outcome.output().isPresent()) {
            addFiles("out", outcome.output().get(), 0, subjects);
        }
        // A statement needs a subject, so an empty standard output counts if there is nothing else.
        if (outcome.stdout().isPresent() || subjects.isEmpty()) {
            subjects.put("stdout", sha256(outcome.stdout()));
        }
        return InTotoExport.write(
                root, node.capsules.fetch(result.job(), List.of()), vouching, subjects, node.envelopes);
    }

    private void addFiles(String path, Cid directory, int depth, SortedMap<String, String> subjects)
            throws IOException {
        for (ContentStore.Entry entry : content.list("/ipfs/" + directory)) {
            if (depth > MAX_DEPTH || subjects.size() >= MAX_SUBJECTS) {
                throw new IOException("An in-toto statement is limited to %d files, %d directories deep."
                        .formatted(MAX_SUBJECTS, MAX_DEPTH));
            }
            String name = path + "/" + entry.name();
            switch (entry.type()) {
                case FILE -> subjects.put(name, sha256(Optional.of(entry.cid())));
                case DIRECTORY -> addFiles(name, entry.cid(), depth + 1, subjects);
                case SYMLINK -> {}
            }
        }
    }

    private String sha256(Optional<Cid> file) throws IOException {
        try (InputStream in = file.isPresent() ? content.open("/ipfs/" + file.get()) : InputStream.nullInputStream()) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }
}
