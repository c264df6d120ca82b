package io.genericark.store.s3;

import io.genericark.http.Http;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An answer that is an error, with the fields of its document.
 *
 * @param fields such as {@code Code} and {@code Message}; none if there was no document, as after a proxy's answer
 */
record S3Error(int status, Map<String, String> fields) {
    static S3Error of(Http.Answer answer) {
        Map<String, String> fields = new HashMap<>();
        answer.header("x-amz-bucket-region").ifPresent(region -> fields.put("Region", region));
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(answer.text()));
            String name = "";
            while (reader.hasNext()) {
                switch (reader.next()) {
                    case XMLStreamConstants.START_ELEMENT -> name = reader.getLocalName();
                    case XMLStreamConstants.CHARACTERS -> fields.merge(name, reader.getText(), (first, more) -> first);
                    default -> {}
                }
            }
        } catch (XMLStreamException e) {
            // The status alone has to do: empty answers and pages of proxies are no XML.
        }
        return new S3Error(answer.status(), fields);
    }

    String code() {
        return fields.getOrDefault("Code", "");
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(fields.get(name)).filter(value -> !value.isBlank());
    }

    /** Status, code and message, as far as there are any. */
    String text() {
        String message = find("Message").map(text -> ": " + text.strip()).orElse("");
        return (status + " " + code()).strip() + message;
    }

    /** Whether other credentials may be accepted: these have expired, or have been replaced. */
    boolean isAboutCredentials() {
        return switch (code()) {
            case "ExpiredToken",
                    "InvalidToken",
                    "TokenRefreshRequired",
                    "InvalidAccessKeyId",
                    "SignatureDoesNotMatch" -> true;
            default -> false;
        };
    }

    /** Whether the request may be decided when it is sent again. */
    boolean isPassing() {
        return switch (status) {
            case 408, 409, 429 -> true;
            case 400 -> code().equals("RequestTimeout");
            case 501 -> false;
            default -> status >= 500;
        };
    }

    /**
     * Whether there is no such object. To a caller who may not list the bucket, S3 does not say so, but that he may not list it: it asks for
     * that permission only if there is no object.
     */
    boolean isMissingObject() {
        return switch (status) {
            case 404 -> !code().equals("NoSuchBucket");
            case 403 ->
                find("Message")
                        .filter(text -> text.contains("to perform: s3:ListBucket"))
                        .isPresent();
            default -> false;
        };
    }
}
