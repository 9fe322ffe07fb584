package network.mycelium.telemetry.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.activation.DataHandler;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.ByteArrayDataSource;
import java.util.Base64;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.telemetry.channel.Notification;

/// Builds the MIME message of a notification.
final class AlertMail {
    /// Nine code points in Base64 fit a header's line of 76 characters.
    private static final Pattern WORD = Pattern.compile("(?s).{1,9}");

    private AlertMail() {}

    static MimeMessage of(Session session, String from, String to, Notification notification)
            throws MessagingException {
        var message = new MimeMessage(session);
        message.setFrom(new InternetAddress(from, true));
        message.setRecipient(Message.RecipientType.TO, new InternetAddress(to, true));
        setSubject(message, MailText.subject(notification));
        // Bytes need no content handler, so the bundle embeds none.
        byte[] body = MailText.body(notification).replace("\n", "\r\n").getBytes(UTF_8);
        message.setDataHandler(new DataHandler(new ByteArrayDataSource(body, "text/plain; charset=UTF-8")));
        message.setHeader("Content-Transfer-Encoding", "quoted-printable");
        // Prevents out-of-office replies (RFC 3834).
        message.setHeader("Auto-Submitted", "auto-generated");
        String domain = from.substring(from.lastIndexOf('@'));
        // Mail clients show the messages of a group as one thread.
        message.setHeader(
                "References",
                "<" + UUID.nameUUIDFromBytes(notification.groupKey().getBytes(UTF_8)) + domain + ">");
        message.saveChanges();
        message.setHeader("Message-ID", "<" + UUID.randomUUID() + domain + ">");
        return message;
    }

    /// The library leaves ASCII as it is, so a mail client would decode a label that looks like an encoded word.
    private static void setSubject(MimeMessage message, String subject) throws MessagingException {
        if (!subject.contains("=?")) {
            message.setSubject(subject, UTF_8.name());
            return;
        }
        message.setHeader(
                "Subject",
                WORD.matcher(subject)
                        .results()
                        .map(word ->
                                Base64.getEncoder().encodeToString(word.group().getBytes(UTF_8)))
                        .collect(Collectors.joining("?=\r\n =?UTF-8?B?", "=?UTF-8?B?", "?=")));
    }
}
