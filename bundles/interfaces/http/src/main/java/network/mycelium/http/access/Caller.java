package network.mycelium.http.access;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.security.Principal;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.UsageException;

/// A request of somebody who showed a token. A servlet of any bundle asks in the terms of its own api:
/// `getRemoteUser` is the token's name, and `isUserInRole("standard")` whether it has that access or more.
/// A token that was revoked or has expired since has no role, so a long response can end with it.
public final class Caller extends HttpServletRequestWrapper {
    private final Token token;
    private final Tokens tokens;

    Caller(HttpServletRequest request, Token token, Tokens tokens) {
        super(request);
        this.token = token;
        this.tokens = tokens;
        request.setAttribute(Caller.class.getName(), token);
    }

    /// Who gives a request, or null: it is open to all.
    public static Token of(HttpServletRequest request) {
        return (Token) request.getAttribute(Caller.class.getName());
    }

    @Override
    public String getAuthType() {
        return "Bearer";
    }

    @Override
    public String getRemoteUser() {
        return token.name();
    }

    @Override
    public Principal getUserPrincipal() {
        return token::name;
    }

    @Override
    public boolean isUserInRole(String role) {
        try {
            return token.allows(Access.parse(role)) && tokens.holds(token);
        } catch (UsageException e) {
            return false;
        }
    }
}
