package network.mycelium.containers.images.members;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.containers.images.compat.LegacyBlobStream;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.ImageSource;
import network.mycelium.containers.images.model.OperatorTag;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.repository.blob.BlobFetcher;
import network.mycelium.repository.blob.BlobSink;
import network.mycelium.repository.blob.BlobUnavailableException;
import network.mycelium.wire.Delimited;

/// Asks members for images, one after the other, starting with the one that had the last. A blob that one of them has
/// is downloaded from all that have it. Thread-safe.
public final class MemberImages implements ImageSource {
    private static final System.Logger LOG = System.getLogger(MemberImages.class.getName());
    /// Tried for one blob or name, and those of them who answer.
    private static final int MAX_ASKED = 200;

    private static final int MAX_ANSWERS = 20;
    /// Where all who may have it are busy, they are asked again. Each lets a request wait for a while by itself.
    private static final int ROUNDS = 3;

    private final Supplier<? extends List<? extends Member>> members;
    private final Supplier<List<String>> unreachable;
    private final Optional<BlobFetcher> blobs;
    private volatile Member last;

    /// @param members supplies the members that may have images, nearest first, for each request. They are
    ///     compared with `equals`
    public MemberImages(Supplier<? extends List<? extends Member>> members) {
        this(members, List::of);
    }

    /// @param unreachable names of the operators that are not among the members now
    public MemberImages(Supplier<? extends List<? extends Member>> members, Supplier<List<String>> unreachable) {
        this(members, unreachable, Optional.empty());
    }

    /// @param blobs for [ImageBlobs#PROTOCOL]; without it, a blob is streamed from one member
    public MemberImages(
            Supplier<? extends List<? extends Member>> members,
            Supplier<List<String>> unreachable,
            Optional<BlobFetcher> blobs) {
        this.blobs = blobs;
        this.members = members;
        this.unreachable = unreachable;
    }

    @Override
    public List<String> unreachableOperators() {
        return unreachable.get();
    }

    @Override
    public Optional<Descriptor> find(Reference reference) throws IOException {
        var request = new ImageRequest(reference.toString(), Optional.empty(), 0);
        return ask(request, MemberImages::described);
    }

    private static Descriptor described(Member.Link link, ImageAnswer answer) throws IOException {
        link.close();
        Digest document = answer.document().orElseThrow(() -> new IOException("A member's response has no digest"));
        return new Descriptor(answer.mediaType(), document, answer.sizePlusOne() - 1);
    }

    /// @throws IOException if one is too busy to answer: its import might be the one that counts
    @Override
    public List<OperatorTag> ofOperators(Reference tag) throws IOException {
        var request = new ImageRequest(tag.toString(), Optional.empty(), 0);
        List<OperatorTag> known = new ArrayList<>();
        for (Member member : members.get()) {
            var asked = new Asked();
            Use<OperatorTag> use =
                    (link, answer) -> new OperatorTag(member.toString(), described(link, answer), answer.imported());
            if (member.isOperator()) {
                ask(List.of(member), request, use, asked).ifPresent(known::add);
            }
            if (asked.busy) {
                throw asked.failure;
            }
        }
        return known;
    }

    /// Whether some member has a blob. None of its bytes are sent.
    public boolean has(Descriptor blob) {
        try {
            return exists(blob);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "No member reported whether it has {0}", blob.digest(), e);
            return false;
        }
    }

    private boolean exists(Descriptor blob) throws IOException {
        var request = new ImageRequest("", Optional.of(blob.digest()), blob.size());
        return ask(request, (link, answer) -> {
                    link.close();
                    return true;
                })
                .isPresent();
    }

    @Override
    public Download download(Descriptor blob, BlobSink sink) throws IOException {
        if (blobs.isEmpty()) {
            return Download.INCOMPLETE;
        }
        // Members of all releases answer this, and at once. A download would wait for them to get the blob.
        if (sink.size() < blob.size() && !exists(blob)) {
            return Download.ABSENT;
        }
        try {
            blobs.get().fetch(blob.digest().hex(), blob.size(), sink);
            return Download.STORED;
        } catch (BlobUnavailableException e) {
            LOG.log(System.Logger.Level.INFO, "{0} is streamed from one member: {1}", blob.digest(), e.getMessage());
            return Download.INCOMPLETE;
        }
    }

    @Override
    public Optional<InputStream> open(Digest digest, long offset) throws IOException {
        var request = new ImageRequest("", Optional.of(digest), offset);
        return ask(request, (link, answer) -> new LegacyBlobStream(link.in(), link, answer.sizePlusOne() - 1 - offset));
    }

    /// What is made of an answer; it closes the stream sooner or later.
    private interface Use<T> {
        T of(Member.Link link, ImageAnswer answer) throws IOException;
    }

    private <T> Optional<T> ask(ImageRequest request, Use<T> use) throws IOException {
        List<? extends Member> known = members.get();
        Member first = last;
        List<Member> order = Stream.concat(
                        known.stream().filter(member -> member.equals(first)),
                        known.stream().filter(member -> !member.equals(first)))
                .limit(MAX_ASKED)
                .map(Member.class::cast)
                .toList();
        Optional<T> answer = Optional.empty();
        boolean busy = true;
        for (int round = 0; answer.isEmpty() && busy && round < ROUNDS; round++) {
            var asked = new Asked();
            answer = ask(order, request, use, asked);
            busy = asked.busy;
            if (answer.isEmpty() && asked.failure != null && (busy && round == ROUNDS - 1 || asked.answers == 0)) {
                throw asked.failure;
            }
        }
        return answer;
    }

    /// What became of one round.
    private static final class Asked {
        private int answers;
        private boolean busy;
        private IOException failure;
    }

    private <T> Optional<T> ask(List<Member> order, ImageRequest request, Use<T> use, Asked asked) {
        for (Member member : order) {
            if (asked.answers == MAX_ANSWERS) {
                break;
            }
            try {
                Optional<T> answer = ask(member, request, use);
                asked.answers++;
                if (answer.isPresent()) {
                    last = member;
                    return answer;
                }
            } catch (Busy e) {
                asked.answers++;
                asked.busy = true;
                asked.failure = new IOException("%s is busy".formatted(member), e);
            } catch (IOException | IllegalArgumentException e) {
                // Most of them have no containers, and so do not know the protocol.
                LOG.log(System.Logger.Level.DEBUG, "The image request to {0} failed", member, e);
                if (!asked.busy) {
                    asked.failure =
                            new IOException("%s does not answer: %s".formatted(member, ImageFault.reason(e)), e);
                }
            }
        }
        return Optional.empty();
    }

    /// It may have the image, but not now.
    private static final class Busy extends IOException {
        private static final long serialVersionUID = 1;
    }

    private static <T> Optional<T> ask(Member member, ImageRequest request, Use<T> use) throws IOException {
        Member.Link link = member.open();
        boolean used = false;
        try {
            link.out().write(Delimited.frame(request.write()));
            link.out().flush();
            ImageAnswer answer = ImageAnswer.read(Delimited.read(link.in(), ImageAnswer.MAX_SIZE));
            if (answer.busy()) {
                throw new Busy();
            }
            if (answer.sizePlusOne() == 0) {
                return Optional.empty();
            }
            T made = use.of(link, answer);
            used = true;
            return Optional.of(made);
        } finally {
            if (!used) {
                link.close();
            }
        }
    }
}
