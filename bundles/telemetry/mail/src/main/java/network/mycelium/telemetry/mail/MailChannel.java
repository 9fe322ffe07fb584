package network.mycelium.telemetry.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.MimeMessage;
import java.net.UnknownHostException;
import java.util.Properties;
import javax.net.ssl.SSLException;
import network.mycelium.telemetry.channel.AlertChannel;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.Receiver;
import network.mycelium.telemetry.core.tls.CertificateAuthorities;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.osgi.service.component.annotations.Component;

/// Sends each notification as one message, on a connection of its own.
@Component
public final class MailChannel implements AlertChannel {
    /// The caller's interrupt normally comes first.
    private static final String TIMEOUT_MILLIS = "60000";

    private static final int TOO_LARGE = 552;

    @Override
    public String type() {
        return "mail";
    }

    @Override
    public void deliver(Receiver receiver, Notification notification) throws DeliveryException, InterruptedException {
        String server = receiver.setting("smtp");
        int colon = server.lastIndexOf(':');
        String from = sender(receiver);
        String user = receiver.settings().getOrDefault("user", from);
        Session session = Session.getInstance(properties(receiver, from));
        boolean accepted = false;
        try (var transport = new SMTPTransport(session, null)) {
            MimeMessage message = AlertMail.of(session, from, receiver.setting("to"), notification);
            transport.connect(
                    server.substring(0, colon).replaceAll("[\\[\\]]", ""),
                    Integer.parseInt(server.substring(colon + 1)),
                    receiver.secret().isPresent() ? user : null,
                    receiver.secret().orElse(null));
            transport.sendMessage(message, message.getAllRecipients());
            accepted = true;
        } catch (MessagingException e) {
            // If only QUIT failed, a retry would send a duplicate.
            if (!accepted) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                throw failure(server, user, e);
            }
        }
    }

    private static String sender(Receiver receiver) {
        String user = receiver.setting("user");
        return receiver.settings().getOrDefault("from", user.contains("@") ? user : receiver.setting("to"));
    }

    private static Properties properties(Receiver receiver, String from) {
        var properties = new Properties();
        properties.put("mail.from", from);
        properties.put("mail.smtp.connectiontimeout", TIMEOUT_MILLIS);
        properties.put("mail.smtp.timeout", TIMEOUT_MILLIS);
        properties.put("mail.smtp.quitwait", "false");
        properties.put("mail.smtp.auth.mechanisms", "PLAIN LOGIN");
        String tls = receiver.setting("tls");
        if (!tls.equals("none")) {
            properties.put(tls.equals("implicit") ? "mail.smtp.ssl.enable" : "mail.smtp.starttls.required", "true");
            properties.put("mail.smtp.ssl.checkserveridentity", "true");
            properties.put("mail.smtp.ssl.socketFactory", CertificateAuthorities.sockets(receiver.setting("ca")));
            // The fallback would trust Java's authorities besides the channel's.
            properties.put("mail.smtp.socketFactory.fallback", "false");
        }
        return properties;
    }

    private static DeliveryException failure(String server, String user, MessagingException failure) {
        Throwable root = failure;
        boolean tls = false;
        while (root.getCause() != null) {
            root = root.getCause();
            tls |= root instanceof SSLException;
        }
        String reason = String.valueOf(root.getMessage()).strip().replaceFirst("\\.$", "");
        String text;
        if (failure instanceof AuthenticationFailedException) {
            // The server's response may repeat the encoded password.
            text = "The mail server %s refused the login of %s. Check --user and the secret.".formatted(server, user);
        } else if (tls) {
            text = "TLS with %s failed: %s. Check --tls, or add --ca-file for a private certificate authority."
                    .formatted(server, reason);
        } else if (root instanceof UnknownHostException) {
            text = "The host of the mail server %s was not found.".formatted(server);
        } else if (root instanceof AddressException address) {
            text = "Invalid mail address \"%s\": %s.".formatted(address.getRef(), reason);
        } else if (reason.startsWith("STARTTLS is required")) {
            text = "The mail server %s does not offer STARTTLS. Check the port and --tls.".formatted(server);
        } else {
            text = "The delivery to the mail server %s failed: %s.".formatted(server, reason);
        }
        // Other rejections concern the addresses or the server's policy, which the operator can fix.
        boolean permanent = failure instanceof SMTPSendFailedException send && send.getReturnCode() == TOO_LARGE;
        return new DeliveryException(text, permanent, failure);
    }
}
