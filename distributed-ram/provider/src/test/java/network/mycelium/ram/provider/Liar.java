package network.mycelium.ram.provider;

import java.io.IOException;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.ram.core.epoch.Commit;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.Opening;
import network.mycelium.ram.core.message.Piece;
import network.mycelium.ram.core.message.PieceCodec;
import network.mycelium.ram.core.message.Reply;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Answer.Standing;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.wire.Delimited;

/// Says that it has each epoch, and keeps nothing.
final class Liar implements ProtocolHandler {
    @Override
    public void handle(Stream stream) throws IOException {
        switch (Codec.opening(Delimited.read(stream.input(), 1 << 20))) {
            case Opening.Begin _ -> Delimited.write(stream, Codec.begun(""));
            case Opening.Join _ -> acknowledge(stream);
            case Opening.Questions _ -> answer(stream);
            case Opening.Relay _ -> throw new IOException("nobody is between");
        }
    }

    private static void acknowledge(Stream stream) throws IOException {
        for (byte[] read; (read = Delimited.readOrEnd(stream.input(), PieceCodec.MAX)) != null; ) {
            Reply reply = switch (PieceCodec.piece(read, read.length)) {
                case Piece.Part part -> new Reply.Received(part.epoch(), part.number());
                case Piece.Check(long number) -> new Reply.Checked(number);
                case Piece.End(var end) -> new Reply.Commit(new Commit(end.epoch(), end.digest()));
            };
            Delimited.write(stream, Codec.encode(reply));
        }
    }

    private static void answer(Stream stream) throws IOException {
        for (byte[] read; (read = Delimited.readOrEnd(stream.input(), 100)) != null; ) {
            Ask ask = Codec.ask(read);
            Standing standing = ask.wish() == Ask.Wish.KEEP ? Standing.NOTHING : Standing.TOGETHER;
            Delimited.write(stream, Codec.encode(new Answer(ask.number(), standing)));
        }
    }
}
