package io.genericark.alertsender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.alert.AlertsFile;
import io.genericark.alert.Destination;
import io.genericark.aws.calls.AwsClients;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.messages.Language;
import io.genericark.testing.ZonalEndpoint;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snmp4j.CommandResponder;
import org.snmp4j.CommandResponderEvent;
import org.snmp4j.MessageDispatcherImpl;
import org.snmp4j.PDU;
import org.snmp4j.Snmp;
import org.snmp4j.mp.MPv2c;
import org.snmp4j.mp.MPv3;
import org.snmp4j.security.AuthHMAC192SHA256;
import org.snmp4j.security.PrivAES128;
import org.snmp4j.security.SecurityProtocols;
import org.snmp4j.security.USM;
import org.snmp4j.security.UsmUser;
import org.snmp4j.smi.Address;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.transport.DefaultUdpTransportMapping;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("ci")
class ReceiversTest {
    private static final String SENTENCE =
            "[prod] OK: web failed over from node-a to node-b in 2.1 s: node-a is lost. Next: ark history 4713";
    private static final String AWKWARD = "'\"\\ $&;,=:{}<>%+*#";
    private static final Alert MOVED =
            alert(Message.of(MessageId.FAILED_OVER_FROM_TO, "web", "node-a", "node-b", Message.of("{} s", "2.1")));

    private static final Alert DOWN = Alert.begun(
                    "4713",
                    AlertKind.FAILOVER,
                    "web",
                    Diagnostic.error(Message.of("web is down"), Message.EMPTY, Message.EMPTY),
                    1)
            .from("prod", "node-b");

    @TempDir
    private Path directory = Path.of("");

    private static Alert alert(String what) {
        return alert(Message.unstructured(what));
    }

    private static Alert alert(Message what) {
        var text = Diagnostic.warning(what, Message.of("node-a is lost"), Message.of("ark history 4713"));
        return Alert.ended("4713", AlertKind.FAILOVER, "web", text, 1_766_600_000_000L, 1_766_600_002_100L)
                .from("prod", "node-b");
    }

    private Destination destination(String settings) throws Exception {
        return AlertsFile.read(
                        Files.writeString(directory.resolve("alerts.conf"), "destinations = [ { " + settings + " } ]"))
                .getFirst();
    }

    private Optional<String> send(String settings, Alert alert) throws Exception {
        return new Delivery(directory, 20_000).failure(destination(settings), alert);
    }

    private void secret(String name, String text) throws IOException {
        var file = Files.writeString(directory.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aMailHasOneSubjectAndNoHeaderOfAnybodyElse() throws Exception {
        try (var server = new SmtpSink()) {
            var settings = "type = mail, to = [\"ops@example.com\", \"Nacht <n@example.com>\"], server = \""
                    + server.address() + "\"";
            assertThat(send(settings, alert("wéb failed\r\nBcc: all@example.com\r\n\r\nHello")))
                    .isEmpty();
            assertThat(server.mails).singleElement().satisfies(mail -> {
                assertThat(mail)
                        .contains(
                                "RCPT TO:<ops@example.com>",
                                "RCPT TO:<n@example.com>",
                                "Auto-Submitted: auto-generated")
                        .contains("Message-ID: <4713.ended.1766600000000@prod.ark>")
                        .contains("References: <4713.begun.1766600000000@prod.ark>");
                assertThat(mail.lines()).noneMatch(line -> line.startsWith("Bcc:") || line.equals("Hello"));
            });
        }
    }

    @Test
    void namesWithAccentsAreEncoded() throws Exception {
        try (var server = new SmtpSink()) {
            var names = "from = \"Opérations <ark@example.com>\", to = \"Büro <ops@example.com>\"";
            assertThat(send("type = mail, " + names + ", server = \"" + server.address() + "\"", MOVED))
                    .isEmpty();

            assertThat(server.mails.getFirst())
                    .contains("From: =?UTF-8?Q?Op=C3=A9rations?= <ark@example.com>")
                    .contains("To: =?UTF-8?Q?B=C3=BCro?= <ops@example.com>");
        }
    }

    @Test
    void aReasonNamesNoAwkwardSecretThatTheServerRepeats() throws Exception {
        var random = new Random(112);
        for (var i = 0; i < 20; i++) {
            var token = random.ints(4, 0, AWKWARD.length())
                    .mapToObj(at -> "Zq" + AWKWARD.charAt(at))
                    .collect(Collectors.joining("", "", "Zq"));
            var echo = token + " " + JsonMapper.shared().writeValueAsString(token) + " "
                    + URLEncoder.encode(token, StandardCharsets.UTF_8);
            try (var server = new HttpSink(403, echo)) {
                secret("header", token);
                var settings = "type = webhook, url = \"" + server.url() + "\", headers { X-Key = \"secret:header\" }";

                assertThat(send(settings, MOVED)).as(token).contains("it answers 403 *** \"***\" ***");
            }
        }
    }

    @Test
    void aRecipientThatTheServerRefusesIsNamed() throws Exception {
        try (var server = new SmtpSink()) {
            var both = destination("type = mail, to = [\"ops@example.com\", \"gone@example.com\"], server = \""
                    + server.address() + "\"");
            assertThat(new Delivery(directory, 20_000).attempt(both, MOVED))
                    .contains(new Delivery.Failure(
                            "the server refused gone@example.com, and took the mail for the others", true));
            assertThat(server.mails).hasSize(1);
        }
    }

    @Test
    void aPasswordIsNotSentWithoutEncryption() throws Exception {
        secret("smtp", "geheim-1234\n");
        try (var server = new SmtpSink()) {
            var settings = "type = mail, to = x, user = ark, password = \"secret:smtp\", server = \"" + server.address()
                    + "\"";
            assertThat(send(settings, MOVED))
                    .hasValueSatisfying(why -> assertThat(why).contains("STARTTLS"));
            assertThat(server.mails).isEmpty();
        }
    }

    @Test
    void aWebhookGetsSignedJsonWithATextForChats() throws Exception {
        secret("key", "abc");
        try (var server = new HttpSink(204, "")) {
            var settings = "type = webhook, url = \"" + server.url()
                    + "\", signing-key = \"secret:key\", headers { X-Team = ops }";
            assertThat(send(settings, MOVED)).isEmpty();
            var request = server.requests.getFirst();
            var json = JsonMapper.shared().readTree(request.body());
            assertThat(json.get("format").asString()).isEqualTo("ark.alert/1");
            assertThat(json.get("text").asString()).isEqualTo(SENTENCE);
            assertThat(json.get("id").asString()).isEqualTo("4713");
            assertThat(json.get("number").asString()).isEqualTo("ARK2203");
            assertThat(request.headers().getFirst("X-Team")).isEqualTo("ops");
            assertThat(request.headers().getFirst("X-Ark-Signature")).matches("sha256=[0-9a-f]{64}");

            assertThat(send("type = webhook, format = text, url = \"" + server.url() + "\"", MOVED))
                    .isEmpty();
            assertThat(JsonMapper.shared().readTree(server.requests.getLast().body()))
                    .isEqualTo(JsonMapper.shared().createObjectNode().put("text", SENTENCE));
            assertThat(send("type = webhook, format = teams, url = \"" + server.url() + "\"", MOVED))
                    .isEmpty();
            assertThat(JsonMapper.shared()
                            .readTree(server.requests.getLast().body())
                            .at("/attachments/0/content/body/0/text")
                            .asString())
                    .isEqualTo(SENTENCE);
        }
    }

    @Test
    void aJapaneseDestinationGetsTheSameFieldsWithAnotherText() throws Exception {
        try (var server = new HttpSink(204, "")) {
            var summary = Alert.summary(List.of(MOVED, MOVED));
            for (var alert : List.of(MOVED, summary)) {
                for (var language : List.of("en", "ja")) {
                    assertThat(send(
                                    "type = webhook, language = " + language + ", url = \"" + server.url() + "\"",
                                    alert))
                            .isEmpty();
                }
            }

            var documents = server.requests.stream()
                    .map(request -> (ObjectNode) JsonMapper.shared().readTree(request.body()))
                    .toList();
            assertThat(documents.get(1).remove("text").asString())
                    .isEqualTo(
                            "[prod] OK: web が node-a から node-b へフェイルオーバーしました（所要 2.1 秒）: node-a を喪失しました。次の操作: ark history 4713 [ARK2203]");
            assertThat(documents.get(1)).isEqualTo(documents.get(0).without("text"));
            assertThat(documents.get(3).get("text").asString())
                    .startsWith("[prod] OK: アラート 2 件: 短時間に")
                    .contains("を喪失しました [ARK2203]\n");
            assertThat(AlertMail.body(summary, Language.ENGLISH)).contains("node-a is lost [ARK2203]\n");
            assertThat(documents.get(3).at("/alerts/1/number").asString()).isEqualTo("ARK2203");
        }
    }

    @Test
    void aMailHasTheNumberAndTheLanguageOfItsDestination() throws Exception {
        try (var server = new SmtpSink()) {
            assertThat(send("type = mail, to = x, language = ja, server = \"" + server.address() + "\"", MOVED))
                    .isEmpty();

            assertThat(server.mails.getFirst()).contains("X-Ark-Number: ARK2203", "Subject: =?UTF-8?");
        }
        assertThat(AlertMail.body(MOVED, Language.ENGLISH))
                .contains("Next:     ark history 4713\nCluster:  prod, reported by node-b\n")
                .endsWith("Incident: 4713\nNumber:   ARK2203\n");
        assertThat(AlertMail.body(MOVED, Language.JAPANESE))
                .contains("node-a を喪失しました\n", "クラスター: prod（送信元: node-b）\n", "番号: ARK2203\n");
    }

    @Test
    void aReasonNamesNoSecret() throws Exception {
        try (var server = new HttpSink(403, "no access with /token-0815")) {
            secret("chat", server.url() + "token-0815");
            secret("header", "token-0815");
            assertThat(send("type = webhook, url = \"secret:chat\", headers { X-Key = \"secret:header\" }", MOVED))
                    .contains("it answers 403 no access with /***");
            assertThat(send("type = webhook, url = \"secret:none\"", MOVED))
                    .hasValueSatisfying(
                            why -> assertThat(why).contains("secret 'none' cannot be used", "does not exist"));
        }
    }

    @Test
    void aCommandHasTheAlertInItsEnvironmentAndOnItsInput() throws Exception {
        var program = directory.resolve("page.sh");
        Files.writeString(program, """
                #!/bin/sh
                echo "$1 $ARK_ALERT_KIND $ARK_ALERT_STATE $ARK_ALERT_TEXT" >"$0.out"
                cat >>"$0.out"
                sleep 60 &
                [ "$1" = night ] || { echo "nobody is on duty"; exit 3; }
                """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        assertThat(send("type = command, command = [\"" + program + "\", night]", MOVED))
                .isEmpty();
        assertThat(Files.readAllLines(directory.resolve("page.sh.out")))
                .hasSize(2)
                .startsWith("night failover ended OK: web failed over from node-a to node-b in 2.1 s: node-a is lost")
                .last()
                .asString()
                .startsWith("{\"format\":\"ark.alert/1\"");
        assertThat(send("type = command, command = \"" + program + "\"", MOVED))
                .contains(program + " ended with 3: nobody is on duty");
    }

    @Test
    void aTopicGetsTextAndAttributes() throws Exception {
        try (var server = new HttpSink(
                        200,
                        "<PublishResponse><PublishResult><MessageId>1</MessageId></PublishResult></PublishResponse>");
                var clients = new AwsClients(StaticCredentialsProvider.create(AwsBasicCredentials.create("a", "b")))) {
            var topic = destination("type = sns, topic = \"arn:aws:sns:eu-west-1:123456789012:ops.fifo\", endpoint = \""
                    + server.url() + "\"");
            new SnsReceiver(topic.settings(), clients).send(alert("wéb failed over"), topic.language());
            assertThat(URLDecoder.decode(server.requests.getFirst().body(), StandardCharsets.UTF_8))
                    .contains(
                            "Action=Publish",
                            "Subject=prod OK: w?b failed over: node-a is lost",
                            "Message=[prod] OK: wéb failed")
                    .contains("MessageDeduplicationId=4713-ended", "MessageGroupId=prod");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "community = ops",
                "community = ops, confirmed = yes",
                "user = ark, auth-password = \"secret:auth\", privacy-password = \"secret:privacy\"",
            })
    void aTrapHasTheObjectsOfTheMib(String settings) throws Exception {
        secret("auth", "authentication");
        secret("privacy", "confidential");
        var received = new LinkedBlockingQueue<PDU>();
        var usm = new USM(SecurityProtocols.getInstance().addDefaultProtocols(), new OctetString("receiver"), 1);
        usm.addUser(new UsmUser(
                new OctetString("ark"),
                AuthHMAC192SHA256.ID,
                new OctetString("authentication"),
                PrivAES128.ID,
                new OctetString("confidential")));
        var dispatcher = new MessageDispatcherImpl();
        dispatcher.addMessageProcessingModel(new MPv2c());
        dispatcher.addMessageProcessingModel(new MPv3(usm));
        var transport = new DefaultUdpTransportMapping(new UdpAddress(InetAddress.getLoopbackAddress(), 0));
        try (var receiver = new Snmp(dispatcher, transport)) {
            receiver.addCommandResponder(new CommandResponder() {
                @Override
                public <A extends Address> void processPdu(CommandResponderEvent<A> event) {
                    received.add(event.getPDU());
                    answer(receiver, event, PDU.noError);
                }
            });
            receiver.listen();
            var port = transport.getListenAddress().getPort();
            assertThat(send("type = snmp, host = \"127.0.0.1:" + port + "\", " + settings, MOVED))
                    .isEmpty();
            var trap = received.poll(20, TimeUnit.SECONDS);
            assertThat(trap)
                    .isNotNull()
                    .satisfies(pdu -> assertThat(pdu.getVariableBindings())
                            .hasSize(11)
                            .extracting(binding -> binding.getOid() + " = " + binding.toValueString())
                            .contains(
                                    "1.3.6.1.6.3.1.1.4.1.0 = 1.3.6.1.4.1.32473.1.0.2",
                                    "1.3.6.1.4.1.32473.1.1.1.0 = 4713",
                                    "1.3.6.1.4.1.32473.1.1.9.0 = ARK2203",
                                    "1.3.6.1.4.1.32473.1.1.7.0 = " + SENTENCE));
        }
    }

    @Test
    void anInformThatIsAnsweredWithAnErrorHasNotArrived() throws Exception {
        var dispatcher = new MessageDispatcherImpl();
        dispatcher.addMessageProcessingModel(new MPv2c());

        var transport = new DefaultUdpTransportMapping(new UdpAddress(InetAddress.getLoopbackAddress(), 0));
        try (var receiver = new Snmp(dispatcher, transport)) {
            receiver.addCommandResponder(new CommandResponder() {
                @Override
                public <A extends Address> void processPdu(CommandResponderEvent<A> event) {
                    answer(receiver, event, PDU.genErr);
                }
            });
            receiver.listen();
            var port = transport.getListenAddress().getPort();
            assertThat(send("type = snmp, confirmed = yes, host = \"127.0.0.1:" + port + "\"", MOVED))
                    .hasValueSatisfying(why ->
                            assertThat(why).contains("rejects the notification: General variable binding error"));
        }
    }

    @Test
    void anInformThatOneAddressDoesNotConfirmGoesToTheNext() throws Exception {
        var dispatcher = new MessageDispatcherImpl();
        dispatcher.addMessageProcessingModel(new MPv2c());
        var confirmed = new AtomicBoolean();

        var transport = new DefaultUdpTransportMapping(new UdpAddress(InetAddress.getLoopbackAddress(), 0));
        try (var receiver = new Snmp(dispatcher, transport);
                var silent = new DatagramSocket(
                        transport.getListenAddress().getPort(), InetAddress.ofLiteral("127.0.0.2"))) {
            receiver.addCommandResponder(new CommandResponder() {
                @Override
                public <A extends Address> void processPdu(CommandResponderEvent<A> event) {
                    confirmed.set(true);
                    answer(receiver, event, PDU.noError);
                }
            });
            receiver.listen();
            var settings = destination(
                            "type = snmp, confirmed = yes, host = \"snmp.invalid:" + silent.getLocalPort() + "\"")
                    .withSecrets(directory, new Masking());

            new SnmpReceiver(
                            settings,
                            _ -> List.of(
                                    Objects.requireNonNull(silent.getLocalAddress()), InetAddress.getLoopbackAddress()))
                    .send(MOVED, Language.ENGLISH);

            assertThat(confirmed).isTrue();
        }
    }

    @Test
    void anInformThatReachesNoAddressFailsAsTheFirstDid() throws Exception {
        try (var silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            var settings = destination(
                            "type = snmp, confirmed = yes, host = \"snmp.invalid:" + silent.getLocalPort() + "\"")
                    .withSecrets(directory, new Masking());
            var receiver = new SnmpReceiver(
                    settings, _ -> List.of(InetAddress.getLoopbackAddress(), InetAddress.ofLiteral("::1")));

            assertThatThrownBy(() -> receiver.send(MOVED, Language.ENGLISH))
                    .hasMessageStartingWith(InetAddress.getLoopbackAddress().getHostAddress());
        }
    }

    @Test
    void aMailPassesOverADeadAddressOfItsServer() throws Exception {
        try (var server = new SmtpSink()) {
            var live = new InetSocketAddress(
                    InetAddress.getLoopbackAddress(),
                    URI.create("smtp://" + server.address()).getPort());
            try (var dead = new ZonalEndpoint("127.0.0.2", live.getPort(), live);
                    var other = new ZonalEndpoint("127.0.0.3", live.getPort(), live)) {
                dead.lose();
                var settings = destination("type = mail, to = x, server = \"mail.invalid:" + live.getPort() + "\"")
                        .withSecrets(directory, new Masking());

                new MailReceiver(settings, _ -> List.of(dead.address(), other.address())).send(MOVED, Language.ENGLISH);

                assertThat(other.connections()).isOne();
            }
            assertThat(server.mails).hasSize(1);
        }
    }

    private static <A extends Address> void answer(Snmp receiver, CommandResponderEvent<A> event, int status) {
        if (event.getPDU().getType() != PDU.INFORM) {
            return;
        }
        var answer = new PDU(event.getPDU());
        answer.setType(PDU.RESPONSE);
        answer.setErrorStatus(status);
        try {
            receiver.getMessageDispatcher()
                    .returnResponsePdu(
                            event.getMessageProcessingModel(),
                            event.getSecurityModel(),
                            event.getSecurityName(),
                            event.getSecurityLevel(),
                            answer,
                            event.getMaxSizeResponsePDU(),
                            event.getStateReference(),
                            new org.snmp4j.mp.StatusInformation());
        } catch (org.snmp4j.MessageException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void theReasonThatIsKeptHasNothingOfAnAnswer() throws Exception {
        try (var server = new HttpSink(404, "Cannot POST /hooks/token-0815?key=4711-abcd as b2xkLXRva2Vu")) {
            var url = server.url() + "hooks/token-0815?key=4711-abcd";
            secret("chat", url);
            secret("header", "Bearer b2xkLXRva2Vu");
            for (var written : List.of(url, "secret:chat")) {
                var settings =
                        "type = webhook, url = \"" + written + "\", headers { Authorization = \"secret:header\" }";
                assertThat(new Delivery(directory, 20_000).attempt(destination(settings), MOVED))
                        .map(Delivery.Failure::reason)
                        .contains("it answers 404");
                assertThat(send(settings, MOVED)).contains("it answers 404 Cannot POST /hooks/***?key=*** as ***");
            }
        }
        var command = destination("type = command, command = [sh, -c, \"echo bad token-0815; exit 3\"]");
        assertThat(new Delivery(directory, 20_000).attempt(command, MOVED))
                .map(Delivery.Failure::reason)
                .contains("sh ended with 3");
    }

    private JsonNode posted(String format, String what) throws Exception {
        try (var server = new HttpSink(200, "ok")) {
            assertThat(send("type = webhook, format = " + format + ", url = \"" + server.url() + "\"", alert(what)))
                    .isEmpty();
            return JsonMapper.shared().readTree(server.requests.getFirst().body());
        }
    }

    @Test
    void slackGetsItsControlCharactersEscaped() throws Exception {
        var message = posted("slack", "in <module> <!channel> a&b");

        assertThat(message.get("text").asString()).contains("in &lt;module&gt; &lt;!channel&gt; a&amp;b");
        assertThat(message.get("mrkdwn").asBoolean()).isFalse();
    }

    @Test
    void otherChatsGetNoMentionLinkOrControlCharacter() throws Exception {
        var what =
                "<!channel> <users/all> @here <https://a.example|b> [c](https://d.example) \u009b2J \u202e ops@here.example <module>";

        assertThat(posted("text", what).get("text").asString())
                .doesNotContain("<!", "<users", " @here", "<https", "](", "\u009b", "\u202e")
                .contains("ops@here.example <module>");
        assertThat(posted("teams", what)
                        .at("/attachments/0/content/body/0/text")
                        .asString())
                .doesNotContain("](");
    }

    private List<JsonNode> paged(Alert... alerts) throws Exception {
        secret("pagerduty", "0123456789abcdef0123456789abcdef\n");
        try (var server = new HttpSink(202, "{}")) {
            for (var alert : alerts) {
                assertThat(send(
                                "type = webhook, format = pagerduty, routing-key = \"secret:pagerduty\", url = \""
                                        + server.url() + "\"",
                                alert))
                        .isEmpty();
            }
            return server.requests.stream()
                    .map(request -> JsonMapper.shared().readTree(request.body()))
                    .toList();
        }
    }

    @Test
    void pagerDutyIsTriggeredAndResolvedByAShortFailover() throws Exception {
        var events = paged(alert("x".repeat(2_000)));

        assertThat(events)
                .extracting(event -> event.get("event_action").asString())
                .containsExactly("trigger", "resolve");
        assertThat(events).allSatisfy(event -> {
            assertThat(event.get("routing_key").asString()).isEqualTo("0123456789abcdef0123456789abcdef");
            assertThat(event.get("dedup_key").asString()).isEqualTo("prod/4713");
        });
        var payload = events.getFirst().get("payload");
        assertThat(payload.get("summary").asString())
                .startsWith("[prod] OK: xxx")
                .hasSize(1_024);
        assertThat(payload.get("severity").asString()).isEqualTo("warning");
        assertThat(payload.get("source").asString()).isEqualTo("prod");
        assertThat(payload.get("timestamp").asString()).isEqualTo("2025-12-24T18:13:20Z");
    }

    @Test
    void pagerDutyIsTriggeredByABeginningAndOnlyResolvedByItsEnd() throws Exception {
        assertThat(paged(DOWN, MOVED.afterBeginning()))
                .extracting(event -> event.get("event_action").asString() + " "
                        + event.get("dedup_key").asString())
                .containsExactly("trigger prod/4713", "resolve prod/4713");
        assertThatThrownBy(() -> destination("type = webhook, format = pagerduty, url = x"))
                .hasMessageContaining("a destination has no routing-key");
    }

    @Test
    void aSecondBeginningIsNoDuplicateOfTheFirst() throws Exception {
        try (var hook = new HttpSink(204, "");
                var server = new SmtpSink()) {
            for (var alert : List.of(DOWN, DOWN.partOf("4713", 1))) {
                assertThat(send("type = webhook, url = \"" + hook.url() + "\"", alert))
                        .isEmpty();
                assertThat(send("type = mail, to = x, server = \"" + server.address() + "\"", alert))
                        .isEmpty();
            }
            assertThat(hook.requests)
                    .extracting(request -> request.headers().getFirst("Idempotency-Key"))
                    .containsExactly("4713-begun", "4713-begun-1");
            assertThat(server.mails.getLast())
                    .contains("Message-ID: <4713.begun-1.1@prod.ark>", "References: <4713.begun.1@prod.ark>");
        }
    }
}
