package network.mycelium.containers.network.dns;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// A standard query with one question.
record Question(Header header, Record asked) {
    /// Ignores what follows the question, such as EDNS options.
    ///
    /// @throws IOException if the packet is no such query
    static Question parse(byte[] packet) throws IOException {
        var header = new Header(packet);
        if (header.getFlag(Flags.QR) || header.getOpcode() != Opcode.QUERY || header.getCount(Section.QUESTION) != 1) {
            throw new IOException("Only a standard query with one question is answered");
        }
        Record asked = Record.fromWire(Arrays.copyOfRange(packet, Header.LENGTH, packet.length), Section.QUESTION);
        if (asked.getDClass() != DClass.IN && asked.getDClass() != DClass.ANY) {
            throw new IOException("Only the class IN is served");
        }
        return new Question(header, asked);
    }

    /// In lower case, without the last dot.
    String name() {
        return asked.getName().equals(Name.root)
                ? ""
                : asked.getName().toString(true).toLowerCase(Locale.ROOT);
    }

    int type() {
        return asked.getType();
    }
}
