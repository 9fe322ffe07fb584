package network.mycelium.federation.core;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.support.protobuf.StrictParser;

/// Parsers for the messages of `federation.proto`.
public final class Parsers {
    public static final StrictParser<Wire.Agreement> AGREEMENT = of(Wire.Agreement.getDefaultInstance());
    public static final StrictParser<Wire.Answer> ANSWER = of(Wire.Answer.getDefaultInstance());
    public static final StrictParser<Wire.BlockResponse> BLOCK_RESPONSE = of(Wire.BlockResponse.getDefaultInstance());
    public static final StrictParser<Wire.Greeting> GREETING = of(Wire.Greeting.getDefaultInstance());
    public static final StrictParser<Wire.Isolation> ISOLATION = of(Wire.Isolation.getDefaultInstance());
    public static final StrictParser<Wire.MemberRequest> MEMBER_REQUEST = of(Wire.MemberRequest.getDefaultInstance());
    public static final StrictParser<Wire.MemberUpdate> MEMBER_UPDATE = of(Wire.MemberUpdate.getDefaultInstance());
    public static final StrictParser<Wire.MoveJournal> MOVE_JOURNAL = of(Wire.MoveJournal.getDefaultInstance());
    public static final StrictParser<Wire.MoveRequest> MOVE_REQUEST = of(Wire.MoveRequest.getDefaultInstance());
    public static final StrictParser<Wire.MoveResponse> MOVE_RESPONSE = of(Wire.MoveResponse.getDefaultInstance());
    public static final StrictParser<Wire.Offer> OFFER = of(Wire.Offer.getDefaultInstance());
    public static final StrictParser<Wire.ProvenAgreement> PROVEN_AGREEMENT =
            of(Wire.ProvenAgreement.getDefaultInstance());
    public static final StrictParser<Wire.Reply> REPLY = of(Wire.Reply.getDefaultInstance());
    public static final StrictParser<Wire.ServiceListings> SERVICE_LISTINGS =
            of(Wire.ServiceListings.getDefaultInstance());
    public static final StrictParser<Wire.ServiceRequest> SERVICE_REQUEST =
            of(Wire.ServiceRequest.getDefaultInstance());
    public static final StrictParser<Wire.SessionMessage> SESSION_MESSAGE =
            of(Wire.SessionMessage.getDefaultInstance());
    public static final StrictParser<Wire.StreamRequest> STREAM_REQUEST = of(Wire.StreamRequest.getDefaultInstance());
    public static final StrictParser<Wire.Suspension> SUSPENSION = of(Wire.Suspension.getDefaultInstance());

    private Parsers() {}

    /// A parser with the limits of all repeated fields, because the messages contain each other.
    @SuppressWarnings("unchecked") // A generated message's parser returns its own class.
    private static <M extends Message> StrictParser<M> of(M empty) {
        return new StrictParser<>(empty.getDescriptorForType(), (Parser<M>) empty.getParserForType())
                .limit(Wire.BridgeEntry.getDescriptor(), "addresses", BridgeEntry.MAX_ADDRESSES)
                .limit(Wire.Side.getDescriptor(), "exports", Export.MAX)
                .limit(Wire.Side.getDescriptor(), "bridges", BridgeEntry.MAX)
                .limit(Wire.Agreement.getDescriptor(), "partner_bridges", BridgeEntry.MAX)
                .limit(Wire.Agreement.getDescriptor(), "used_nonces", Agreement.MAX_USED_NONCES)
                .limit(Wire.Isolation.getDescriptor(), "exports", Export.MAX)
                .limit(Wire.ServiceListing.getDescriptor(), "ports", ServiceListing.MAX_PORTS)
                .limit(Wire.ServiceListings.getDescriptor(), "services", ServiceListing.MAX)
                .limit(Wire.BridgeStatus.getDescriptor(), "links", 2 * Agreement.MAX)
                .limit(Wire.MemberUpdate.getDescriptor(), "round_trips", 2 * Agreement.MAX);
    }
}
