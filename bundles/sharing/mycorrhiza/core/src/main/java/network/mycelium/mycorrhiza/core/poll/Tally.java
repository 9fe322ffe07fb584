package network.mycelium.mycorrhiza.core.poll;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.Packet;

/// The result of a poll. It depends only on the poll and the set of votes, and is computed with integers.
///
/// A vote stands in its layer and in the later ones, until the voter replaces it. Layer n counts n times, so no voter
/// has more than the weight of its role.
///
/// @param shares each option's share of the weight of all voters, in the poll's order
/// @param turnout the share of that weight which voted in some layer
/// @param winner the option with the largest share; empty without a quorum, or in a tie
/// @param ballots the votes that count, sorted by voter and layer
/// @param disqualified the voters with conflicting votes; none of their votes counts
/// @param digest SHA-256 over the poll's ID, the ballots and the disqualified voters; equal digests mean equal tallies
public record Tally(
        Map<String, Double> shares,
        double turnout,
        boolean quorum,
        Optional<String> winner,
        List<Ballot> ballots,
        List<PeerId> disqualified,
        String digest) {
    /// A vote that counts.
    ///
    /// @param weight that of the voter's role
    public record Ballot(PeerId voter, int layer, String option, double weight) {}

    /// Ignores packets that are not votes of the poll's voters for its options and layers.
    ///
    /// @param id the ID of the poll's packet
    /// @param votes verified packets, in any order
    public static Tally of(String id, Poll poll, Collection<Packet> votes) {
        SortedMap<PeerId, SortedMap<Integer, String>> choices = new TreeMap<>();
        SortedSet<PeerId> disqualified = new TreeSet<>();
        for (Packet packet : votes) {
            valid(id, poll, packet).ifPresent(vote -> {
                String earlier = choices.computeIfAbsent(packet.sender(), _ -> new TreeMap<>())
                        .put(vote.layer(), vote.option());
                if (earlier != null && !earlier.equals(vote.option())) {
                    disqualified.add(packet.sender());
                }
            });
        }
        choices.keySet().removeAll(disqualified);
        return count(id, poll, choices, List.copyOf(disqualified));
    }

    private static Optional<Vote> valid(String id, Poll poll, Packet packet) {
        Vote vote;
        try {
            vote = Vote.of(packet.information());
        } catch (IllegalArgumentException notAVote) {
            return Optional.empty();
        }
        boolean counts = vote.poll().equals(id)
                && poll.voters().containsKey(packet.sender())
                && vote.layer() <= poll.layers()
                && poll.options().contains(vote.option());
        return counts ? Optional.of(vote) : Optional.empty();
    }

    private static Tally count(
            String id, Poll poll, SortedMap<PeerId, SortedMap<Integer, String>> choices, List<PeerId> disqualified) {
        Map<String, Long> points = new LinkedHashMap<>();
        poll.options().forEach(option -> points.put(option, 0L));
        List<Ballot> ballots = new ArrayList<>();
        long voted = 0;
        for (var voter : choices.entrySet()) {
            long weight = poll.voters().get(voter.getKey()).tenths(poll.concerns());
            voted += weight;
            voter.getValue()
                    .forEach((layer, option) -> ballots.add(new Ballot(voter.getKey(), layer, option, weight / 10.0)));
            String standing = null;
            for (int layer = voter.getValue().firstKey(); layer <= poll.layers(); layer++) {
                standing = voter.getValue().getOrDefault(layer, standing);
                points.merge(standing, weight * layer, Long::sum);
            }
        }
        long electorate = poll.voters().values().stream()
                .mapToLong(role -> role.tenths(poll.concerns()))
                .sum();
        double possible = electorate * poll.layers() * (poll.layers() + 1) / 2.0;
        Map<String, Double> shares = new LinkedHashMap<>();
        points.forEach((option, sum) -> shares.put(option, sum / possible));
        long most = Collections.max(points.values());
        List<String> leaders = poll.options().stream()
                .filter(option -> points.get(option) == most)
                .toList();
        boolean quorum = voted * 100 >= electorate * poll.quorumPercent();
        return new Tally(
                Collections.unmodifiableMap(shares),
                (double) voted / electorate,
                quorum,
                quorum && leaders.size() == 1 ? Optional.of(leaders.getFirst()) : Optional.empty(),
                List.copyOf(ballots),
                disqualified,
                digest(id, poll, ballots, disqualified));
    }

    private static String digest(String id, Poll poll, List<Ballot> ballots, List<PeerId> disqualified) {
        var text = new StringBuilder(id + "\n");
        for (Ballot ballot : ballots) {
            text.append(
                    ballot.voter() + " " + ballot.layer() + " " + poll.options().indexOf(ballot.option()) + "\n");
        }
        disqualified.forEach(voter -> text.append(voter).append('\n'));
        byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime has no SHA-256", e);
        }
    }
}
