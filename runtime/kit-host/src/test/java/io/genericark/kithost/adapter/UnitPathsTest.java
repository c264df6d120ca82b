package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnitPathsTest {
    private static final String START =
            "ExecStart={ path=/opt/shop/serve ; argv[]=/opt/shop/serve ; ignore_errors=no ; pid=0 }\n";
    private static final String SHOWN = START + """
            EnvironmentFiles=/etc/shop.env (ignore_errors=no)
            EnvironmentFiles=/etc/default/shop (ignore_errors=yes)
            WorkingDirectory=/srv/shop
            ReadWritePaths=/var/spool/shop -/var/tmp/shop /run/shop
            RootDirectory=
            """;

    @Test
    void whatAUnitRequiresIsNeededAndWhatItMarksAsOptionalIsNot() {
        var paths = new UnitPaths(SHOWN);

        assertThat(paths.programs()).containsExactly("/opt/shop/serve");
        assertThat(paths.files()).containsExactly("/etc/shop.env");
        assertThat(paths.surroundings(List.of(
                        "ConditionPathExists=/etc/shop.enabled",
                        "ConditionPathExists=!/etc/shop.disabled",
                        "AssertPathExists=|/etc/one-of-two",
                        "AssertPathExists=/etc/%i.conf",
                        "StandardOutput=append:/var/log/old/out",
                        "StandardOutput = append:/var/log/shop/out")))
                .containsExactly("/etc/shop.enabled", "/var/log/shop", "/srv/shop", "/var/spool/shop");
    }

    @Test
    void whatTheStartMayProvideIsNotNeeded() {
        var prepared = new UnitPaths(START.replace("ExecStart", "ExecStartPre").replace("serve", "prepare") + SHOWN);

        assertThat(prepared.programs()).containsExactly("/opt/shop/prepare");
        assertThat(prepared.surroundings(List.of())).isEmpty();
        assertThat(new UnitPaths(SHOWN + "StateDirectory=shop\n").surroundings(List.of()))
                .isEmpty();
        assertThat(new UnitPaths(SHOWN + "RootImage=/shop.raw\n").programs()).isEmpty();
    }

    @Test
    void theScriptOfAnInterpreterIsNeededAndComparedButNoFileThatAStartWrites() {
        var shown = """
                ExecStart={ path=/usr/bin/perl ; argv[]=/usr/bin/perl /opt/shop.pl /var/log/shop ; ignore_errors=no ; pid=0 }
                EnvironmentFiles=/run/shop/env (ignore_errors=yes)
                """;

        assertThat(new UnitPaths(shown).programs()).containsExactly("/usr/bin/perl", "/opt/shop.pl");
        assertThat(UnitFiles.read(shown)).containsExactly("/usr/bin/perl", "/opt/shop.pl");
    }

    @Test
    void aDropInMayHaveResetTheConditions() {
        assertThat(new UnitPaths(START)
                        .surroundings(List.of("ConditionPathExists=/etc/shop.enabled", "ConditionPathExists=")))
                .isEmpty();
    }
}
