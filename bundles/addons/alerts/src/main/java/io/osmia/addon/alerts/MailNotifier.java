package io.osmia.addon.alerts;

import io.osmia.api.notification.DeliveryException;
import io.osmia.api.notification.Notification;
import io.osmia.api.notification.Notifier;
import io.osmia.api.notification.Receiver;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.commons.net.smtp.AuthenticatingSMTPClient;
import org.apache.commons.net.smtp.AuthenticatingSMTPClient.AUTH_METHOD;
import org.apache.commons.net.smtp.SMTPReply;
import org.osgi.service.component.annotations.Component;

/** Sends each notification as a mail. Its options are {@code to}, with commas between the addresses, and {@code from}. */
@Component
public final class MailNotifier implements Notifier {

    private record Envelope(URI server, String from, List<String> to) {

        static Envelope of(Receiver receiver) {
            URI server = Exchanges.url(receiver, "smtp");
            if (server.getQuery() != null || (server.getUserInfo() != null && !server.getUserInfo().contains(":"))) {
                throw new IllegalArgumentException(
                        "write the address as smtp://HOST:PORT or smtp://USER:PASSWORD@HOST:PORT");
            }
            List<String> to = Stream.of(receiver.options().getOrDefault("to", "").split(",", -1))
                    .map(one -> mailbox("--to", one)).toList();
            return new Envelope(server, mailbox("--from", receiver.options().getOrDefault("from", to.getFirst())), to);
        }

        private static String mailbox(String flag, String given) {
            if (!given.strip().matches("[\\w.%+=/'-]{1,64}@[A-Za-z0-9.-]{1,255}")) {
                throw new IllegalArgumentException(
                        flag + " needs an address such as ops@example.org, not '" + given + "'");
            }
            return given.strip();
        }

        String domain() {
            return from.substring(from.indexOf('@') + 1);
        }
    }

    @Override
    public String name() {
        return "mail";
    }

    @Override
    public boolean needsAddress() {
        return true;
    }

    @Override
    public Optional<String> objection(Receiver receiver) {
        return Exchanges.objection(receiver, "to|from", () -> Envelope.of(receiver));
    }

    @Override
    public void deliver(Receiver receiver, Notification notification) throws DeliveryException, InterruptedException {
        Envelope envelope = Envelope.of(receiver);
        Exchanges.within(Exchanges.TIME_LIMIT, envelope.server().getHost(),
                () -> send(envelope, new Wording(notification)));
    }

    private static void send(Envelope envelope, Wording wording)
            throws IOException, GeneralSecurityException, DeliveryException {
        URI server = envelope.server();
        boolean tls = server.getScheme().equals("smtps");
        AuthenticatingSMTPClient smtp = new AuthenticatingSMTPClient(tls, SSLContext.getDefault());
        smtp.setEndpointCheckingEnabled(true);
        try {
            smtp.connect(server.getHost(), server.getPort() > 0 ? server.getPort() : tls ? 465 : 25);
            require(smtp, "the connection",
                    SMTPReply.isPositiveCompletion(smtp.getReplyCode()) && smtp.elogin(envelope.domain()));
            if (server.getUserInfo() != null) {
                require(smtp, "STARTTLS, which is required to send a password",
                        tls || (smtp.execTLS() && smtp.elogin(envelope.domain())));
                String[] login = server.getUserInfo().split(":", 2);
                AUTH_METHOD method = smtp.getReplyString().contains(" PLAIN") ? AUTH_METHOD.PLAIN : AUTH_METHOD.LOGIN;
                require(smtp, "the password", smtp.auth(method, login[0], login[1]));
            }
            require(smtp, "the sender", smtp.setSender(envelope.from()));
            for (String recipient : envelope.to()) {
                require(smtp, recipient, smtp.addRecipient(recipient));
            }
            require(smtp, "the mail", smtp.sendShortMessageData(message(envelope, wording)));
            quit(smtp);
        } finally {
            smtp.disconnect();
        }
    }

    private static void quit(AuthenticatingSMTPClient smtp) {
        try {
            smtp.setSoTimeout(500);
            smtp.logout();
        } catch (IOException e) {
            // The server has the mail, so another attempt would repeat it.
        }
    }

    private static void require(AuthenticatingSMTPClient smtp, String what, boolean accepted) throws DeliveryException {
        if (!accepted) {
            throw new DeliveryException("the mail server refuses " + what + ": " + smtp.getReplyString().strip());
        }
    }

    private static String message(Envelope envelope, Wording wording) {
        return String.join("\r\n",
                "From: " + envelope.from(),
                "To: " + String.join(",\r\n ", envelope.to()),
                "Subject: " + wording.title(),
                "Date: " + DateTimeFormatter.RFC_1123_DATE_TIME.format(Instant.now().atOffset(ZoneOffset.UTC)),
                "Message-ID: <" + UUID.randomUUID() + "@" + envelope.domain() + ">",
                "Auto-Submitted: auto-generated",
                "MIME-Version: 1.0",
                "Content-Type: text/plain; charset=utf-8",
                "Content-Transfer-Encoding: base64",
                "",
                Base64.getMimeEncoder()
                        .encodeToString(wording.text().replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8)));
    }
}
