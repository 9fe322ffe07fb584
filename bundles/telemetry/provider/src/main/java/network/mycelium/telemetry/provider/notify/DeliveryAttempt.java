package network.mycelium.telemetry.provider.notify;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.node.command.TerminalText;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.Receiver;

/// One attempt to deliver a notification, on its own virtual thread.
final class DeliveryAttempt {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_ERROR = 400;

    /// @param error one line without secrets; empty after a delivery
    /// @param permanent whether a retry is pointless
    record Result(String error, boolean permanent) {
        static final Result DELIVERED = new Result("", false);
        static final Result TIMED_OUT =
                new Result("The receiver did not respond within %d seconds.".formatted(TIMEOUT.toSeconds()), false);

        boolean delivered() {
            return error.isEmpty();
        }
    }

    final Notification notification;

    private final Thread thread;
    private volatile Optional<Result> result = Optional.empty();
    private Optional<Receiver> receiver = Optional.empty();

    /// Starts the attempt.
    ///
    /// @param ended called when it has a result
    DeliveryAttempt(
            NetworkChannels channels, ChannelTypes types, Channel channel, Notification notification, Runnable ended) {
        this.notification = notification;
        thread = Thread.ofVirtual().name("telemetry-deliver-" + channel.name()).unstarted(() -> {
            result = Optional.of(run(channels, types, channel));
            ended.run();
        });
        thread.start();
    }

    private Result run(NetworkChannels channels, ChannelTypes types, Channel channel) {
        try {
            receiver = Optional.of(channels.receiver(channel));
            types.deliver(channel.type(), receiver.get(), notification);
            return Result.DELIVERED;
        } catch (DeliveryException e) {
            return new Result(clean(channel, e.getMessage()), e.isPermanent());
        } catch (InterruptedException e) {
            return Result.TIMED_OUT;
        } catch (RuntimeException | LinkageError e) {
            return new Result(clean(channel, "The channel failed: " + e), false);
        }
    }

    /// An error may quote a server or a library, and either may repeat a secret.
    private String clean(Channel channel, String message) {
        String text = message == null || message.isBlank() ? "The delivery failed." : message;
        Optional<String> secret = receiver.flatMap(Receiver::secret).filter(value -> !value.isEmpty());
        if (secret.isPresent()) {
            text = text.replace(secret.get(), "...");
        }
        if (receiver.isPresent() && channel.hasSealedUrl()) {
            text = text.replace(
                    ChannelUrls.pathAndQuery(URI.create(receiver.get().setting(Channel.URL))), "/...");
        }
        text = text.strip().replaceAll("\\s+", " ");
        return TerminalText.line(text.length() > MAX_ERROR ? text.substring(0, MAX_ERROR) + "…" : text);
    }

    /// Empty while it runs.
    Optional<Result> result() {
        return result;
    }

    /// Closes the attempt's connection.
    void interrupt() {
        thread.interrupt();
    }

    void join(Duration timeout) throws InterruptedException {
        thread.join(timeout);
    }
}
