package io.genericark.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The sentences by which versions up to 0.3.0 store and recognize the messages that have a {@link MessageCode}. <b>Frozen:</b> if one of them
 * changed, old and new nodes would apply the same log entry differently. This is the only class that reads English back for a decision.
 */
public final class LegacyTexts {
    private static final String PLACE = "{}";

    /** The messages that were also stored as one text, with the values in it. None is so plain that a kit would write it by chance. */
    private static final List<MessageCode> IN_ONE_TEXT = List.of(
            MessageCode.NODE_SUSPECTED,
            MessageCode.CUT_OFF,
            MessageCode.WRONG_FENCING_TARGET,
            MessageCode.KIT_HOST_DOWN,
            MessageCode.DESTINATION_UNREACHED,
            MessageCode.STORE_UNUSABLE,
            MessageCode.STORE_UNUSABLE_WITHOUT_LEASE,
            MessageCode.CHECK_FAILED,
            MessageCode.CHECK_INCONCLUSIVE,
            MessageCode.CHECK_UNANSWERED,
            MessageCode.SERVICE_SILENT,
            MessageCode.SILENT_SERVICE_STAYS,
            MessageCode.REHEARSAL_WORSE,
            MessageCode.PLAN_NOT_REHEARSED);

    private LegacyTexts() {}

    /**
     * The frozen template of a code. A code that is added later gets its first wording here, too: the admin socket and local files have no
     * format level.
     */
    private static String sentence(MessageCode code) {
        return switch (code) {
            case NODE_STOPPING -> "{} is stopping";
            case NODE_STOPPING_UNPROTECTED -> "{} is stopping, and its services keep running";
            case NODE_MODE_CHANGED -> "{} is now {}";
            case NODE_SUSPECTED -> "{} is suspected by {}: no answer to heartbeats for {} ms";
            case NODE_LOST -> "{} is lost: {}";
            case LAST_WILL -> "its process ended, and its guard has released everything";
            case CUT_OFF -> "none of the hosts in ark.tcp-remote answers";
            case WRONG_FENCING_TARGET -> "{} is never shut down, because its fencing settings name another machine";
            case KIT_HOST_DOWN -> "the kit-host does not work";
            case DESTINATION_UNREACHED -> "alerts do not reach {}";
            case STORE_UNUSABLE -> "if a node fails now, the services stop";
            case STORE_UNUSABLE_WITHOUT_LEASE -> "the store gives this node no vote";
            case STORE_CHOSEN -> "both nodes look for the new store {}";
            case STORE_NOT_CHANGED -> "the store was not changed: {} cannot use {}: {}";
            case STORE_ADDED -> "the store {} was added to the voters, version {}";
            case CHECK_FAILED -> "quickCheck failed, {} of {} in a row: {}";
            case CHECK_INCONCLUSIVE -> "the last quickCheck was inconclusive: {}";
            case CHECK_UNANSWERED -> "no answer to quickCheck, {} of {} in a row: {}";
            case SERVICE_SILENT -> "no answer to quickCheck, {} in a row: {}";
            case SILENT_SERVICE_STAYS ->
                "no answer to quickCheck, and no other node is left to try, so it stays here: {}";
            case GIVEN_UP -> "{} of {} failed on {}: {}";
            case SWITCHOVER_REQUESTED -> "switchover to {} requested: {}";
            case NOT_BACK_AFTER_DRILL -> "{} is not back on {}. Next: ark switchover {} --to {}";
            case REHEARSAL_WORSE -> "the rehearsal of {} got worse: {}";
            case PLAN_NOT_REHEARSED -> "its plan";
        };
    }

    /** The message without codes, in the frozen words. */
    public static Message worded(Message message) {
        var code = message.code();
        var values = message.values().stream().map(LegacyTexts::worded).toList();
        return new Message(code == null ? message.template() : sentence(code), values, null, message.isLiteral());
    }

    /** What was stored as a template with values; it gets the code of that template. */
    public static Message read(String template, List<Message> values) {
        for (var code : MessageCode.values()) {
            if (sentence(code).equals(template) && values.isEmpty() != template.contains(PLACE)) {
                var isTyped = code == MessageCode.SWITCHOVER_REQUESTED
                        && values.getLast().values().isEmpty();
                return isTyped
                        ? Message.of(code, values.getFirst(), values.getLast().text())
                        : Message.of(code, values.toArray());
            }
        }
        return new Message(template, values);
    }

    /** What was stored as one text; it gets the code and the values of the sentence that it is. */
    public static Message read(String text) {
        for (var code : IN_ONE_TEXT) {
            var values = values(sentence(code), text);
            if (values.isPresent()) {
                return Message.of(
                        code, values.get().stream().map(Message::unstructured).toArray());
            }
        }
        return Message.dynamic(text);
    }

    /** The values with which the sentence gives this text; empty if it cannot. A value is one word, unless it ends the sentence. */
    private static Optional<List<String>> values(String sentence, String text) {
        var place = sentence.indexOf(PLACE);
        if (place < 0) {
            return text.equals(sentence) ? Optional.of(new ArrayList<>()) : Optional.empty();
        }
        if (!text.regionMatches(0, sentence, 0, place)) {
            return Optional.empty();
        }
        var rest = sentence.substring(place + PLACE.length());
        var literal = rest.contains(PLACE) ? rest.substring(0, rest.indexOf(PLACE)) : rest;
        var end = rest.isEmpty() ? text.length() : text.indexOf(literal, place);
        if (end < 0 || (!rest.isEmpty() && text.substring(place, end).contains(" "))) {
            return Optional.empty();
        }
        var values = values(rest, text.substring(end));
        values.ifPresent(later -> later.addFirst(text.substring(place, end)));
        return values;
    }
}
