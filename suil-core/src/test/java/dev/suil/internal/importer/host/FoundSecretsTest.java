package dev.suil.internal.importer.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FoundSecretsTest {

    /** Masks the secrets in {@code text}. The test lines use only {@code S3cret} and {@code S3 cret} as secrets. */
    private static String hidden(String path, String text) {
        return FoundSecrets.replace(text, FoundSecrets.parts(path, text), part -> "***");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password = S3cret",
                "password: \"S3 cret\",",
                "  DB_PASS='S3 cret'",
                "export AWS_SECRET_ACCESS_KEY=S3cret",
                "#password=S3cret",
                "password = S3 cret",
                "requirepass S3cret",
                "    auth_pass S3cret;",
                "user ann insecure-password S3cret",
                "stats auth admin:S3cret",
                "Environment=API_TOKEN=S3cret",
                "Environment=\"API_TOKEN=S3 cret\" HOME=/srv",
                "ExecStart=/usr/bin/agent --token S3cret --verbose",
                "0 4 * * * root mysqldump -u backup -pS3cret shop",
                "0 4 * * * root curl -u shop:S3cret https://example.com",
                "url = postgres://shop:S3cret@db/shop",
                "proxy_set_header Authorization \"Bearer S3cret\";",
                "machine example.com login ann password S3cret",
                "PrivateKey = S3cret",
                "ann:$6$S3cretS3cret$S3cretS3cretS3cret",
                "key ghp_S3cretS3cretS3cret"
            })
    void findsPasswordsKeysAndTokens(String line) {
        String text = "first\n" + line + "\nlast\n";

        assertThat(hidden("/etc/x", text))
                .startsWith("first\n")
                .endsWith("\nlast\n")
                .contains("***")
                .doesNotContain("S3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password\trequired\tpam_permit.so",
                "@include common-password",
                "PasswordAuthentication no",
                "#PermitEmptyPasswords no",
                "passwd:         files systemd",
                "ssl_certificate_key /etc/ssl/private/x.key;",
                "password_file = /etc/x/password",
                "token=$TOKEN",
                "password = ${DB_PASSWORD}",
                "# the password is in the file of the service",
                "# requirepass foobared",
                "password = ''",
                "secret: yes",
                "user www-data;",
                "docker run -u 1000:1000 image"
            })
    void otherSettingsStayReadable(String line) {
        assertThat(hidden("/etc/x", line + "\n")).isEqualTo(line + "\n");
    }

    @Test
    void sudoersHaveNoSecrets() {
        assertThat(hidden("/etc/sudoers.d/ann", "ann ALL=(ALL) NOPASSWD: ALL\n"))
                .doesNotContain("***");
        assertThat(FoundSecrets.isWhole("/etc/sudoers.d/ann", "ann ALL=(ALL) NOPASSWD: ALL\n"))
                .isFalse();
    }

    @Test
    void scriptVariablesAreNotSecrets() {
        assertThat(hidden("/usr/local/bin/x", "#!/bin/sh\npassword=$1\nlogin --password \"$password\"\n"))
                .doesNotContain("***");
    }

    @Test
    void fileThatCannotBeSplitIsEntirelySecret() {
        assertThat(FoundSecrets.isWhole("/etc/x", "-----BEGIN RSA PRIVATE KEY-----\n"))
                .isTrue();
        assertThat(FoundSecrets.isWhole("/etc/x", "password: |\n  a\n  b\n")).isTrue();
        assertThat(FoundSecrets.isWhole("/root/.pgpass", "*:*:*:ann:x\n")).isTrue();
        assertThat(FoundSecrets.isWhole("/home/ann/.ssh/id_ed25519.pub", "ssh-ed25519 AAAA\n"))
                .isFalse();
        assertThat(FoundSecrets.isWhole("/etc/x", "a".repeat(3000))).isTrue();
    }
}
