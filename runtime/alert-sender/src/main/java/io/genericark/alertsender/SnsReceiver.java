package io.genericark.alertsender;

import com.typesafe.config.Config;
import io.genericark.alert.Alert;
import io.genericark.api.KitException;
import io.genericark.aws.calls.AwsCall;
import io.genericark.aws.calls.AwsClients;
import io.genericark.messages.Language;
import java.io.IOException;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.PublishRequest;

/** Publishes alerts to a topic of Amazon SNS, in the region of the topic. */
final class SnsReceiver implements Receiver {
    private static final int REGION = 3;
    private static final int WORDS_OF_ARN = 6;
    private static final int LONGEST_SUBJECT = 99;

    private final Config settings;
    private final AwsClients clients;

    SnsReceiver(Config settings, AwsClients clients) {
        this.settings = settings;
        this.clients = clients;
    }

    @Override
    public void send(Alert alert, Language language) throws IOException, KitException {
        var topic = settings.getString("topic");
        var words = topic.split(":", -1);
        if (words.length != WORDS_OF_ARN || !words[0].equals("arn") || !words[2].equals("sns")) {
            throw new IOException(
                    "topic is '" + topic + "', not an ARN such as arn:aws:sns:eu-west-1:123456789012:alerts");
        }
        var endpoint = settings.getString("endpoint");
        var client = clients.writer(
                SnsClient.class,
                SnsClient::builder,
                new AwsClients.Place(
                        words[REGION], endpoint.isEmpty() ? Optional.empty() : Optional.of(URI.create(endpoint))));
        var state = alert.state().name().toLowerCase(Locale.ROOT);
        var request = PublishRequest.builder()
                .topicArn(topic)
                .subject(subject(alert))
                .message(alert.text(language))
                .messageAttributes(Map.of(
                        "id",
                        text(alert.id()),
                        "number",
                        text(alert.number()),
                        "kind",
                        text(alert.kind().word()),
                        "state",
                        text(state),
                        "severity",
                        text(alert.severity().name().toLowerCase(Locale.ROOT)),
                        "cluster",
                        text(alert.cluster())));
        if (topic.endsWith(".fifo")) {
            request.messageGroupId(alert.cluster()).messageDeduplicationId(alert.messageKey());
        }
        var _ = AwsCall.write("sns:Publish", words[REGION], "the alert was not published to " + topic)
                .run(() -> client.publish(request.build()));
    }

    private static MessageAttributeValue text(String value) {
        return MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(value.isEmpty() ? "-" : value)
                .build();
    }

    /** The alert's subject line, reduced to short ASCII text because SNS refuses anything else. */
    private static String subject(Alert alert) {
        var text = (alert.cluster() + " " + alert.line()).replaceAll("[^ -~]+", "?");
        return text.substring(0, Math.min(text.length(), LONGEST_SUBJECT));
    }
}
