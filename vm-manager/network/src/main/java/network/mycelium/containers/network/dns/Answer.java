package network.mycelium.containers.network.dns;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// The response to a [Question].
///
/// @param code an [Rcode]
/// @param more records that the client would ask for next
record Answer(int code, List<Record> records, List<Record> more) {
    static Answer of(int code) {
        return new Answer(code, List.of(), List.of());
    }

    /// The name that must be resolved next, if the records end with a CNAME that the client did not ask for.
    Optional<Name> alias(int type) {
        return type != Type.CNAME && !records.isEmpty() && records.getLast() instanceof CNAMERecord last
                ? Optional.of(last.getTarget())
                : Optional.empty();
    }

    /// With the answer for its [#alias].
    Answer then(Answer next) {
        return new Answer(
                next.code,
                Stream.concat(records.stream(), next.records.stream()).toList(),
                next.more);
    }

    /// @param limit bytes that the client accepts; a longer response is truncated, and the client retries by TCP
    /// @param recursion whether other names are forwarded
    byte[] to(Question question, int limit, boolean recursion) {
        Message message = response(question.header().getID());
        if (question.header().getFlag(Flags.RD)) {
            message.getHeader().setFlag(Flags.RD);
        }
        if (recursion) {
            message.getHeader().setFlag(Flags.RA);
        }
        message.addRecord(question.asked(), Section.QUESTION);
        records.forEach(each -> message.addRecord(each, Section.ANSWER));
        more.forEach(each -> message.addRecord(each, Section.ADDITIONAL));
        return message.toWire(limit);
    }

    private Message response(int id) {
        var message = new Message(id);
        message.getHeader().setFlag(Flags.QR);
        message.getHeader().setFlag(Flags.AA);
        message.getHeader().setRcode(code);
        return message;
    }

    /// The response to an invalid query. Empty if the packet has no header, or is itself a response.
    static byte[] malformed(byte[] packet) {
        return packet.length < Header.LENGTH || packet[2] < 0
                ? new byte[0]
                : of(Rcode.FORMERR).response(ByteBuffer.wrap(packet).getChar()).toWire();
    }
}
