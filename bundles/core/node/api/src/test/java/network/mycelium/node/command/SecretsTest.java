package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "network join mycelium1-abc_D-e | network join mycelium1-...",
                "node config db url=jdbc:postgresql://me:s3cret@host/db | node config db url=jdbc:postgresql://me:...@host/db",
                "url=jdbc:postgresql://host/db?user=me&password=s3cret&ssl=true | url=jdbc:postgresql://host/db?user=me&password=...&ssl=true",
                "node config db .password=s3cret x=1 | node config db .password=... x=1",
                "node:config 'db' '.password=two words' 'x=1' | node:config 'db' '.password=...' 'x=1'",
                "node config db password=s3cret db.password=x&y | node config db password=... db.password=...",
                "join --ticket abc --name n | join --ticket ... --name n",
                "join --ticket-file secret.txt --name n | join --ticket-file secret.txt --name n",
                "x --password 'two words' y | x --password ... y",
                "x --password=s3cret --token=t y | x --password=... --token=... y",
                "network order 'node config x password=s3cret' --seconds 5 | network order 'node config x password=...' --seconds 5",
                "x password='two words' y | x password='...' y",
                "x API_KEY=abc Passphrase=def access-key=g | x API_KEY=... Passphrase=... access-key=...",
                "x path=/etc/passwd count=5 name=token | x path=/etc/passwd count=5 name=token",
                "proxy=http://u:se@cret@host:3128 | proxy=http://u:...@host:3128",
                "proxy=http://me@corp:secret@host:3128 | proxy=http://me@corp:...@host:3128",
                "registry.proxy=http://u:a/b=@host:3128 | registry.proxy=http://u:...@host:3128",
                "HTTPS_PROXY=u:secret@host:3128 | HTTPS_PROXY=u:...@host:3128",
                "registry.proxy=http://host:3128 | registry.proxy=http://host:3128",
                "repo add https://me@host:8443/a@b | repo add https://me@host:8443/a@b",
                "repo add https://host:8443/repository/ | repo add https://host:8443/repository/",
                "alert:channel a --webhook https://h:1/T/x?k=v --after 1m | alert:channel a --webhook https://h:1/... --after 1m",
                "alert channel a --alertmanager='http://h?k' --ca-file /a/b | alert channel a --alertmanager='http://h/...' --ca-file /a/b",
                "network on elm 'alert channel a --webhok https://h/T' | network on elm 'alert channel a --webhok https://h/...'",
                "alert channel a --webhook h/T | alert channel a --webhook h/...",
                "alert channel a --webhook https://h | alert channel a --webhook https://h",
                "bot --webhook https://h/T | bot --webhook https://h/T",
                "component load greeter | component load greeter"
            })
    void what_is_secret_is_not_shown_and_the_rest_is(String line, String shown) {
        assertThat(Secrets.hide(line)).isEqualTo(shown);
    }

    @Test
    void words_are_shown_as_one_line_without_secrets() {
        assertThat(Secrets.hide(List.of("x", "password=two 'words' \"here\" & more", "it's", "", "a\nb")))
                .isEqualTo("x password=... \"it's\" '' 'a\\u000ab'");
        assertThat(Secrets.hide(List.of("network", "order", "node config x password=s3 --token t")))
                .doesNotContain("s3", " t")
                .contains("node config x password=...");
        assertThat(Secrets.hide(List.of("x", "-----BEGIN PRIVATE KEY-----\nMC4CAQ\n-----END PRIVATE KEY-----")))
                .doesNotContain("MC4CAQ");
    }

    @Test
    void settings_are_secret_by_their_names() {
        assertThat(List.of(".anything", "password", "db.password", "API_KEY", "join-token"))
                .allMatch(SecretNames::isSecret);
        assertThat(List.of("listen", "url", "keys", "path", "max.connections")).noneMatch(SecretNames::isSecret);
    }

    @Test
    void values_for_the_store_are_replaced_by_their_length() {
        assertThat(Secrets.hide(List.of("spore:put", "--if", "7", "db/login", "it's \"two\" words", "--json")))
                .isEqualTo("spore:put --if 7 db/login <16 bytes> --json");
        assertThat(Secrets.hide(List.of("spore", "put", "--", "a", "--b"))).isEqualTo("spore put -- a <3 bytes>");
        assertThat(Secrets.hide(List.of("spore:put", "a", "x".repeat(1 << 20))))
                .isEqualTo("spore:put a <1048576 bytes>");
        assertThat(Secrets.hide(List.of("spore:txn", "{\"then\": []}"))).isEqualTo("spore:txn <12 bytes>");
        assertThat(Secrets.hide(List.of("spore:put", "a", "--file", "/b"))).isEqualTo("spore:put a --file /b");
        assertThat(Secrets.hide(List.of("network:on", "oak", "spore put a hunter2")))
                .startsWith("network:on oak 'spore put a <")
                .doesNotContain("hunter2");
        assertThat(Secrets.hide("spore put a 'b c' ; node stop\nspore:put d " + "e".repeat(100_000)))
                .isEqualTo("spore put a <5 bytes> ; node stop\nspore:put d <100000 bytes>");
    }
}
