package io.genericark.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;

/** Encodings that files often have instead of UTF-8, in the order in which they are told apart. */
enum Encoding {
    UTF_16("UTF-16", "UTF-16") {
        @Override
        boolean fits(byte[] content) {
            return content.length >= 2 && (content[0] & 0xFE) == 0xFE && (content[1] & 0xFE) == 0xFE;
        }
    },
    UTF_16LE("UTF-16", "UTF-16LE") {
        @Override
        boolean fits(byte[] content) {
            return content.length >= 2 && content[0] != 0 && content[1] == 0;
        }
    },
    UTF_16BE("UTF-16", "UTF-16BE") {
        @Override
        boolean fits(byte[] content) {
            return content.length >= 2 && content[0] == 0 && content[1] != 0;
        }
    },
    EUC_JP("EUC-JP", "EUC-JP") {
        @Override
        boolean fits(byte[] content) {
            return isValid("EUC-JP", content);
        }
    },
    /** Shift JIS in the variant of Windows, which has more characters than the standard. */
    SHIFT_JIS("Shift_JIS", "CP932") {
        @Override
        boolean fits(byte[] content) {
            return isValid("windows-31j", content) && hasPair(content);
        }

        // western text can be valid, too, but hardly has two such bytes in a row
        private static boolean hasPair(byte[] content) {
            for (int i = 0; i + 1 < content.length; i++) {
                int first = content[i] & 0xFF;
                if (((first >= 0x81 && first <= 0x9F) || (first >= 0xE0 && first <= 0xEA)) && content[i + 1] < 0) {
                    return true;
                }
            }
            return false;
        }
    },
    WINDOWS_1252("Windows-1252", "CP1252") {
        @Override
        boolean fits(byte[] content) {
            return isValid("windows-1252", content);
        }
    };

    private final String title;
    private final String iconv;

    Encoding(String title, String iconv) {
        this.title = title;
        this.iconv = iconv;
    }

    /** The probable encoding of text that is not UTF-8; empty if it is not text. */
    static Optional<Encoding> of(byte[] content) {
        return Arrays.stream(values()).filter(each -> each.fits(content)).findFirst();
    }

    abstract boolean fits(byte[] content);

    String title() {
        return title;
    }

    /** The encoding's name for {@code iconv}. */
    String iconv() {
        return iconv;
    }

    private static boolean isValid(String charset, byte[] content) {
        try {
            var text = Charset.isSupported(charset)
                    ? Charset.forName(charset)
                            .newDecoder()
                            .decode(ByteBuffer.wrap(content))
                            .toString()
                    : "\0";
            return text.indexOf('\0') < 0;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
