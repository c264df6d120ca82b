package io.genericark.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "password",
                "db_passwd",
                "PGPASSWORD",
                "ssh_pass",
                "node-a/pwd",
                "token",
                "api-key",
                "secret",
                "client_secret",
                "client-secret",
                "secret_key",
                "access_key",
                "api_key_secret",
                "requirepass",
                "masterauth",
                "snmp_community",
                "hexadecimal_kg"
            })
    void aParameterWithSuchANameIsAPassword(String name) {
        assertThat(Passwords.isPassword(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password-secret",
                "pass-secret",
                "token-file",
                "secret-name",
                "passwd_script",
                "secrets-directory",
                "port",
                "passive"
            })
    void aParameterThatOnlySaysWhereAPasswordIsMayBeShown(String name) {
        assertThat(Passwords.isPassword(name)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    password     | two words                                | *
                    dsn          | postgres://shop:t@g/er@db:5432/shop      | postgres://shop:*@db:5432/shop
                    url          | redis://:tiger@localhost                 | redis://:*@localhost
                    url          | https://api/v1?user=shop&token=tiger&a=b | https://api/v1?user=shop&token=*&a=b
                    dsn          | host=db password='two words' port=1      | host=db password='*' port=1
                    dsn          | Server=db;Pwd=tiger;Uid=shop             | Server=db;Pwd=*;Uid=shop
                    options      | username=shop,password=tiger,vers=3      | username=shop,password=*,vers=3
                    command      | server --password tiger --port 1         | server --password * --port 1
                    url          | https://tiger@git/shop                   | https://*@git/shop
                    dsn          | postgres://shop@db/shop                  | postgres://shop@db/shop
                    command      | curl -f -u shop:tiger http://web/        | curl -f -u shop:* http://web/
                    command      | curl -H 'Authorization: Bearer tiger'    | curl -H 'Authorization: Bearer *'
                    command      | mariadb-admin -ushop -ptiger ping        | mariadb-admin -ushop -p* ping
                    command      | redis-cli -p 1 -a tiger ping             | redis-cli -p 1 -a * ping
                    json         | {"user": "shop", "password": "tiger"}    | {"user": "shop", "password": "*"}
                    options      | password=ti&g,er,vers=3                  | password=*,vers=3
                    password     | secret:db                                | secret:db
                    use-password | true                                     | true
                    url          | http://web:8080/users/a@example.com      | http://web:8080/users/a@example.com
                    command      | server --password-file /etc/pw           | server --password-file /etc/pw
                    """)
    void onlyThePasswordsOfAValueAreWithheld(String name, String value, String shown) {
        var withheld = Passwords.withheld(name, value);

        assertThat(withheld).isEqualTo(shown.replace("*", Passwords.WITHHELD));
        assertThat(Passwords.withheld(name, withheld)).isEqualTo(withheld);
    }
}
