package io.genericark.kithost.undeclared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, {@code ~} ends a line. */
class UndeclaredKitsTest {
    @TempDir
    private Path kit;

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '§', textBlock = """
            remove      ¦ true # we never call nsupdate
            remove      ¦ echo "run nsupdate by hand" >&2; exit 0
            remove      ¦ x="$(basename "it's")" # nsupdate
            remove      ¦ cat <<-'EOF' >&2~don't forget nsupdate~EOF~true # nsupdate
            remove      ¦ : <<OLD~aws ec2 replace-route~OLD
            README      ¦ Run aws ec2 create-route first.
            notes.md    ¦ Run aws ec2 create-route first.
            kit.conf    ¦ summary = "needs no nsupdate"
            last.log    ¦ nsupdate: not found
            server.js   ¦ router.createRoute('/cart');
            helper.js   ¦ const quote = /'/; /* no~nsupdate */ go('http://a/'); // { shared: true }
            helper.js   ¦ throw new Error('this kit has no nsupdate');
            helper.py   ¦ def go():~    '''Unlike~nsupdate.'''~    run('#') # nsupdate
            helper.pl   ¦ go();~=pod~nsupdate~=cut~go();~__END__~nsupdate
            remove.cmd  ¦ @REM nsupdate~:: nsupdate~echo no nsupdate
            """)
    void commentsMessagesAndDocumentsAreNoSign(String file, String text) throws IOException {
        write(file, text);

        assertThat(sign()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '§', textBlock = """
            remove      ¦ 2 ¦ true # it's first~aws ec2 "replace-route"
            remove      ¦ 1 ¦ [ $# = 4 ] && x="a #b" && y=${x#a} && nsupdate
            remove      ¦ 1 ¦ echo "update add web" | nsupdate
            remove      ¦ 1 ¦ echo "moved: $(aws ec2 associate-address)"
            remove      ¦ 2 ¦ su -c "cd /; echo moving" web~nsupdate "a;"
            remove      ¦ 2 ¦ ssh admin <<EOF~nsupdate~EOF
            remove      ¦ 2 ¦ cat <<EOF | sh~nsupdate~EOF
            functions   ¦ 1 ¦ move() { aws ec2 create-route; }
            lib/move.py ¦ 3 ¦ run([~    'aws', 'ec2',~    'replace-route'~])
            lib/move.py ¦ 1 ¦ boto3.client('ec2').create_route()
            helper.js   ¦ 1 ¦ get('http://a/'); ctx.exec(['web'], { shared: true });
            helper.js   ¦ 2 ¦ ctx.exec(['sh', '-c', `rm /run/web/*~nsupdate`]); /* */
            """)
    void codeIsASignWithItsFileAndLine(String file, int line, String text) throws IOException {
        write(file, text);

        assertThat(sign()).isEqualTo(kit.resolve(file) + ":" + line);
    }

    private String sign() {
        return UndeclaredKits.guess(kit)
                .map(guess -> guess.file() + ":" + guess.line())
                .orElse("");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(
                kit.resolve("restore"), "#!/bin/sh\n. ./functions\ncat README notes.md kit.conf\nnode server.js\n");
        Files.createDirectories(kit.resolve("lib"));
        Files.writeString(kit.resolve(name), text.replace('~', '\n') + "\n");
    }
}
