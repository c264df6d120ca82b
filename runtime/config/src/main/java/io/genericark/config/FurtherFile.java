package io.genericark.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import io.genericark.core.Message;
import io.genericark.text.ForeignQuotesException;
import io.genericark.text.HoconFile;
import io.genericark.text.UnknownEncodingException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads a configuration file other than that of a node, and just as strictly: all problems are reported together, each with its line. For
 * one thread.
 */
public final class FurtherFile {
    private final Path file;
    private final Findings findings = new Findings();

    public FurtherFile(Path file) {
        this.file = file;
    }

    /** The content with its substitutions resolved. */
    public Config parse() throws IOException, ConfigRefusedException {
        try {
            return HoconFile.parse(file).resolve();
        } catch (UnknownEncodingException e) {
            findings.error(
                    e.place(),
                    Message.unstructured(e.what()),
                    Message.of("its text would be garbled"),
                    Message.unstructured(e.next()));
        } catch (ForeignQuotesException e) {
            findings.error(e);
        } catch (ConfigException.IO e) {
            findings.error(
                    file.toString(),
                    Message.of("a part of the file cannot be read"),
                    Message.of(e),
                    Message.of("check the files that it includes"));
        } catch (ConfigException e) {
            findings.error(
                    e.origin() == null ? file.toString() : Findings.where(e.origin()),
                    Message.of("the file is not valid HOCON"),
                    reason(e),
                    Message.of("fix this line; text with '@', ':' or '//' must be in double quotes"));
        }
        throw new ConfigRefusedException(file.toString(), findings.all());
    }

    /** The parser's messages quote the values around an error. Those can be secrets, and the status of every node shows the reason. */
    private static Message reason(ConfigException e) {
        return e instanceof ConfigException.UnresolvedSubstitution
                ? Message.of(e)
                : Message.of("a bracket, comma, quote or equals sign is probably missing or misplaced");
    }

    /** Every key that is not in {@code known} is an error that suggests the one that was probably meant. */
    public void requireKnown(ConfigObject written, ConfigObject known) {
        new KnownKeys(known, findings).check(written);
    }

    public void error(ConfigOrigin at, Message what, Message why, Message next) {
        findings.error(Findings.where(at), what, why, next);
    }

    /** Ends the check of the file, and throws if it has found errors. */
    public void refuseErrors() throws ConfigRefusedException {
        findings.refuseErrors(file);
    }
}
