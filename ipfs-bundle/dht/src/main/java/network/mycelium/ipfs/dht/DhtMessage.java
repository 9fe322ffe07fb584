package network.mycelium.ipfs.dht;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A request or response of the DHT protocol. Its arrays are not copied.
///
/// @param key a peer ID, a multihash, or the key of a value
/// @param value the record that is stored under the key
public record DhtMessage(Type type, byte[] key, Optional<byte[]> value, List<Contact> closer, List<Contact> providers) {
    /// The size limit of a request: an IPNS record, with some headroom.
    public static final int MAX_REQUEST = 16 << 10;

    /// The size limit of a response.
    public static final int MAX_RESPONSE = 256 << 10;

    static final int MAX_KEY = 80;

    private static final int MAX_PROVIDERS = 64;
    private static final int MIN_PEER_ID = 34;
    private static final int MAX_ADDRESSES = 32;
    private static final int MAX_ADDRESS = 256;

    private static final int TYPE = 1;
    private static final int KEY = 2;
    private static final int RECORD = 3;
    private static final int CLOSER = 8;
    private static final int PROVIDERS = 9;

    /// The types, in the order of their numbers.
    public enum Type {
        PUT_VALUE,
        GET_VALUE,
        ADD_PROVIDER,
        GET_PROVIDERS,
        FIND_NODE,
        PING
    }

    private static final List<Type> TYPES = List.of(Type.values());

    public static DhtMessage of(Type type, byte[] key) {
        return new DhtMessage(type, key, Optional.empty(), List.of(), List.of());
    }

    public static DhtMessage putValue(byte[] key, byte[] value) {
        return new DhtMessage(Type.PUT_VALUE, key, Optional.of(value), List.of(), List.of());
    }

    public static DhtMessage addProvider(byte[] key, Contact provider) {
        return new DhtMessage(Type.ADD_PROVIDER, key, Optional.empty(), List.of(), List.of(provider));
    }

    public byte[] encode() {
        var out = new ProtoWriter().varint(TYPE, TYPES.indexOf(type)).bytes(KEY, key);
        value.ifPresent(
                bytes -> out.message(RECORD, new ProtoWriter().bytes(1, key).bytes(2, bytes)));
        closer.forEach(contact -> out.bytes(CLOSER, encode(contact)));
        providers.forEach(contact -> out.bytes(PROVIDERS, encode(contact)));
        return out.toBytes();
    }

    static byte[] encode(Contact contact) {
        var out = new ProtoWriter().bytes(1, contact.id().bytes());
        contact.addresses().forEach(address -> out.bytes(2, address.bytes()));
        return out.toBytes();
    }

    /// Reads a message. It skips peers beyond the limits, and addresses of unknown protocols.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static DhtMessage decode(byte[] bytes) {
        long type = 0;
        byte[] key = new byte[0];
        Optional<ProtoReader> record = Optional.empty();
        List<Contact> closer = new ArrayList<>();
        List<Contact> providers = new ArrayList<>();
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case TYPE -> type = in.varint();
                case KEY -> key = in.bytes();
                case RECORD -> record = Optional.of(in.message());
                case CLOSER -> add(in, closer, Dht.K + 1);
                case PROVIDERS -> add(in, providers, MAX_PROVIDERS);
                default -> {}
            }
        }
        if (type < 0 || type >= TYPES.size()) {
            throw new IllegalArgumentException("Unknown DHT message type " + type);
        }
        Optional<byte[]> value = record.isPresent() ? Optional.of(value(record.get(), key)) : Optional.empty();
        return new DhtMessage(TYPES.get((int) type), key, value, closer, providers);
    }

    private static byte[] value(ProtoReader record, byte[] key) {
        byte[] ownKey = new byte[0];
        byte[] value = new byte[0];
        for (int field; (field = record.next()) != 0; ) {
            switch (field) {
                case 1 -> ownKey = record.bytes();
                case 2 -> value = record.bytes();
                default -> {}
            }
        }
        if (key.length > 0 && !Arrays.equals(key, ownKey)) {
            throw new IllegalArgumentException("A DHT record has another key than its message");
        }
        return value;
    }

    private static void add(ProtoReader in, List<Contact> contacts, int limit) {
        if (contacts.size() < limit) {
            contacts.add(contact(in.message()));
        }
    }

    static Contact contact(ProtoReader in) {
        byte[] id = new byte[0];
        List<Multiaddr> addresses = new ArrayList<>();
        int read = 0;
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                id = in.bytes();
            } else if (field == 2 && read++ < MAX_ADDRESSES && in.length() <= MAX_ADDRESS) {
                address(in.bytes()).ifPresent(addresses::add);
            }
        }
        if (id.length < MIN_PEER_ID) {
            throw new IllegalArgumentException("A DHT message has a peer ID of only %d bytes".formatted(id.length));
        }
        return new Contact(PeerId.parse(id), addresses);
    }

    private static Optional<Multiaddr> address(byte[] bytes) {
        try {
            return Optional.of(Multiaddr.parse(bytes));
        } catch (IllegalArgumentException e) {
            // Peers may have transports that this node does not know.
            return Optional.empty();
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DhtMessage that && Arrays.equals(encode(), that.encode());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encode());
    }
}
