package network.mycelium.identity.core.swim;

import java.util.List;
import java.util.Optional;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.Suspicion;

/// What follows from the messages of neighbours.
final class Inbox {
    private final long self;
    private final Members members;
    private final Suspicions suspicions;
    private final Neighbours neighbours;
    private final News news;
    private final UpdateFilter intake;
    private final LocalMemberState own;
    private final Output output;

    Inbox(
            long self,
            Members members,
            Suspicions suspicions,
            Neighbours neighbours,
            News news,
            UpdateFilter intake,
            LocalMemberState own,
            Output output) {
        this.self = self;
        this.members = members;
        this.suspicions = suspicions;
        this.neighbours = neighbours;
        this.news = news;
        this.intake = intake;
        this.own = own;
        this.output = output;
    }

    void receive(Neighbour sender, Message message, long now) {
        switch (message) {
            case Message.Beat beat -> news.check(sender, beat.sum());
            case Message.News told -> take(told, sender, now);
            case Message.Want want -> news.give(want, sender);
            case Message.Ask(long place) -> answer(sender, place, now);
            case Message.Heard(long place, long millis) -> {
                Neighbour other = neighbours.get(place);
                if (other != null && millis >= 0) {
                    other.vouches.merge(sender.place, now - millis, Math::max);
                }
            }
            case Message.Sums(long[] sums) -> news.compare(sums, sender);
            case Message.Held held -> news.compare(held, sender);
        }
    }

    private void answer(Neighbour asker, long place, long now) {
        if (place == self) {
            output.send(asker.place, neighbours.beat(asker, 0));
        } else if (neighbours.hears(place, now)) {
            output.send(asker.place, new Message.Heard(place, now - neighbours.get(place).heard));
        }
    }

    private void take(Message.News told, Neighbour from, long now) {
        for (Alive alive : told.alive()) {
            hear(alive, from, now);
            members.get(alive.place())
                    .filter(known -> !known.version().isAfter(alive.version()))
                    .ifPresent(known -> from.words.remove(alive.place()));
        }
        news.ask(from);
        told.suspected().forEach(suspicion -> hear(suspicion, from, now));
    }

    /// A member belongs to the network now: what it said before that counts.
    void admitted(long place, long now) {
        intake.admitted(place).ifPresent(early -> {
            hear(early.alive(), early.from(), now);
            news.ask(early.from());
        });
    }

    private void hear(Alive alive, Neighbour from, long now) {
        if (!intake.takes(alive, from, now)) {
            return;
        }
        if (alive.place() == self) {
            // Of a run whose number was lost: the next word has to count.
            own.say(alive.version().next(), now);
            return;
        }
        news.complete(alive, from, now).ifPresent(whole -> accept(whole, from, now));
    }

    private void accept(Alive alive, Neighbour from, long now) {
        long place = alive.place();
        boolean back = suspicions.isDead(place) || members.get(place).isEmpty();
        members.get(place)
                .ifPresent(known -> neighbours.announced(
                        place, known.version().run() < alive.version().run(), now));
        suspicions.end(place);
        if (members.put(alive)) {
            if (back) {
                neighbours.chooseAgain();
            }
            news.tellAll(place, from.place);
            output.changed(place);
        }
    }

    private void hear(Suspicion told, Neighbour from, long now) {
        if (told.place() == self) {
            accused(told, from, now);
            return;
        }
        Optional<Case> grown = suspicions.take(told, from, now);
        grown.ifPresent(one -> news.pass(one, from.place));
    }

    private void accused(Suspicion told, Neighbour from, long now) {
        if (own.isWaiting() || !told.version().equals(own.last().version())) {
            return;
        }
        List<Long> genuine = told.confirmations().keySet().stream()
                .filter(by -> suspicions.isGenuine(told, by, from))
                .toList();
        if (!genuine.isEmpty()) {
            List<Long> watchers = suspicions.watchers(self);
            boolean most = genuine.stream().filter(watchers::contains).count() * 2 > watchers.size();
            if (most) {
                neighbours.distrust(now);
            }
            own.refute(most, now);
        }
    }
}
