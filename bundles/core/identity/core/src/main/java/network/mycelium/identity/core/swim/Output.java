package network.mycelium.identity.core.swim;

import network.mycelium.identity.core.swim.message.Message;

/// What a [Swim] asks for. Called while it works, so it must not be called back.
public interface Output {
    /// To a member with whom there is a link.
    void send(long to, Message message);

    /// A member's state or report is another one now.
    void changed(long place);
}
