package network.mycelium.spores.core.raft;

import java.util.HashMap;
import java.util.Map;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.membership.Quorum.Result;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.raft.message.Message.VoteRequest;
import network.mycelium.spores.core.raft.message.Message.VoteResponse;

/// Asks for votes. In a pre-vote it only asks whether it would win, and changes no term (thesis, section 9.6).
final class Candidate implements Role {
    private final Replica replica;
    private final boolean pre;
    private final boolean transfer;
    private final Map<String, Boolean> votes = new HashMap<>();

    /// The votes of those that cannot have forgotten anything: see [RestartWait].
    private final Map<String, Boolean> certain = new HashMap<>();

    private long deadline;
    private boolean asked;

    Candidate(Replica replica, boolean pre, boolean transfer) {
        this.replica = replica;
        this.pre = pre;
        this.transfer = transfer;
        this.deadline = replica.retryDeadline();
    }

    /// Asks. A vote waits until term, own vote and log are on the disk: after a crash this node must not get votes for
    /// a log that it lost.
    void begin() {
        if (pre) {
            ask();
        } else {
            replica.journal.whenSynced(this::ask);
        }
    }

    boolean isPreVote() {
        return pre;
    }

    private void ask() {
        if (replica.role() != this) {
            return;
        }
        asked = true;
        deadline = replica.retryDeadline();
        var request = new VoteRequest(
                replica.term() + (pre ? 1 : 0), replica.log.last(), replica.log.lastTerm(), pre, transfer);
        for (String member : replica.configuration().members()) {
            if (!member.equals(replica.self) && replica.configuration().votes(member)) {
                replica.output.send(member, request);
            }
        }
        count(replica.self, true, replica.restart.isRestarted());
    }

    private void count(String voter, boolean granted, boolean restarted) {
        votes.put(voter, granted);
        certain.put(voter, granted && !restarted);
        if (!granted) {
            replica.restart.extend(replica.now(), replica.electionMillis());
        }
        switch (replica.configuration().vote(votes)) {
            case WON -> {
                if (!pre) {
                    replica.lead();
                } else if (replica.configuration().vote(certain) == Result.WON || isUnanimous()) {
                    replica.stand(false, false);
                } else if (replica.restart.isOver(replica.now())) {
                    replica.standAfterGap();
                }
            }
            case LOST -> replica.follow(replica.term(), "");
            case PENDING -> {}
        }
    }

    /// A sole voter proves nothing by agreeing with itself: it may have forgotten that others joined.
    private boolean isUnanimous() {
        Configuration group = replica.configuration();
        return !replica.isSoleVoter()
                && group.members().stream().filter(group::votes).allMatch(voter -> votes.getOrDefault(voter, false));
    }

    @Override
    public String leader() {
        return "";
    }

    @Override
    public long deadline() {
        return deadline;
    }

    @Override
    public void tick() {
        if (replica.now() < deadline) {
            return;
        }
        if (!asked) {
            // Another term would only wait for the same slow disk.
            deadline = replica.retryDeadline();
            return;
        }
        // A pre-vote also fails where there is no majority, and a longer wait would only delay the recovery.
        if (!pre) {
            replica.timeout.failed();
        }
        replica.stand(true, false);
    }

    /// Two pre-votes at the same time would both succeed, and then split the vote. So this one yields.
    @Override
    public void preVoteGranted() {
        if (pre) {
            replica.follow(replica.term(), "");
        }
    }

    @Override
    public void receive(String from, Message message) {
        if (message instanceof VoteResponse response && response.pre() == pre) {
            // Otherwise the vote was meant for another copy of this node, which has a later log.
            boolean fits = !replica.log.isBefore(response.lastIndex(), response.lastTerm());
            count(from, response.granted() && fits, response.restarted());
        }
    }
}
