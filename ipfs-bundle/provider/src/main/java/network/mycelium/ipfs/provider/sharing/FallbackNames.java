package network.mycelium.ipfs.provider.sharing;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.ipfs.ExternalExchange.NameLookup;
import network.mycelium.ipfs.NameRecord;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsRecords;

/// Resolves a key in the network. Only a name that the network has no record of, not even an expired one, is looked
/// up outside.
record FallbackNames(IpfsNode node, IpnsRecords records, Supplier<NameLookup> outside) implements NameResolver {
    @Override
    public Optional<Target> resolve(String name, Duration timeout) throws IOException {
        Optional<Target> inside = node.names().keys().resolve(name, timeout);
        return inside.isPresent() ? inside : lookUp(name, timeout).map(FallbackNames::target);
    }

    private static Target target(NameRecord record) {
        long left = Duration.between(Instant.now(), record.expires()).toSeconds();
        return new Target(
                record.value(),
                Duration.ofSeconds(Math.clamp(left, 0, record.ttl().toSeconds())));
    }

    @Override
    public Optional<byte[]> record(String name, Duration timeout) throws IOException {
        Optional<byte[]> inside = node.names().keys().record(name, timeout);
        return inside.isPresent() ? inside : lookUp(name, timeout).map(NameRecord::bytes);
    }

    private Optional<NameRecord> lookUp(String text, Duration timeout) throws IOException {
        IpnsName name = IpnsName.parse(text);
        return timeout.isZero() || records.newest(name).isPresent()
                ? Optional.empty()
                : outside.get().find(name.id(), timeout);
    }
}
