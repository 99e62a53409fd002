package dev.suil.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.RandomText;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PlainSecretMaskTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "+requirepass \"s3cr3t\"",
                " password = s3cr3t",
                "-DB_PASS=s3cr3t",
                "+    auth_pass s3cr3t",
                "+export MYSQL_PWD='s3cr3t'",
                " password s3cr3t",
                " define('DB_PASSWORD', 's3cr3t');",
                " $cfg[\"password\"] = \"s3cr3t\";",
                " <password>s3cr3t</password>",
                " <property name=\"password\" value=\"s3cr3t\"/>",
                " machine example.com login bob password s3cr3t",
                "+curl -H 'Authorization: Bearer s3cr3t' https://example.com",
                "+mysqldump -u shop -ps3cr3t shop",
                "+mariadb -p's3cr3t' -e 'select 1'",
                " db.example.com:5432:*:shop:s3cr3t",
                "+password: |\n+  s3cr3t",
                "+password: |\n+  first\n+  s3cr3t\n+port: 1",
                " config: |\n   password: |\n     first\n-    s3cr3t",
                "+password = /s3cr3tXk9+Qa/Zr8w==",
                "+DB_PASS='/s3cr3t!!'",
                "+url: postgres://shop:s3cr3t@db/shop"
            })
    void hidesAPasswordOnce(String line) {
        String masked = PlainSecretMask.of(line);

        assertThat(masked).contains(PlainSecretMask.MARK).doesNotContain("s3cr3t");
        assertThat(PlainSecretMask.of(masked)).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "+    proxy_pass http://127.0.0.1:8080;",
                "+fastcgi_pass unix:/run/php.sock;",
                "+password requisite pam_pwquality.so retry=3",
                "+PasswordAuthentication yes",
                "+PASSWORD=***",
                "+PASSWORD=['***']",
                "+password = /run/secrets/DbPassword1",
                "+credentials: /Users/ann/key",
                "+credentials: /DATA/shop/login",
                "+credentials: /myShop/login.json",
                "+url: postgres://shop:***@db/shop",
                "+password = $PASSWORD",
                " passwd: files systemd",
                " define('DB_NAME', 'password');",
                " <user>bob</user><password></password>",
                "+mysqldump -p shop | ssh -p2222 backup",
                "+mysql -p$PASSWORD",
                " bob:*:19000:0:99999:7:::",
                "+script: |\n+  echo password",
                "+PWD=home"
            })
    void leavesOtherSettingsAndEncryptedValues(String line) {
        assertThat(PlainSecretMask.of(line)).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/etc/postfix/sasl_passwd: # relay", "line /etc/postfix/sasl_passwd: # relay"})
    void takesNoPathForTheNameOfAPassword(String name) {
        assertThat(PlainSecretMask.ofName(name)).isEqualTo(name);
    }

    @Test
    void cuesEqualTheirPattern() {
        Pattern plain = Pattern.compile("(?i)pass|pw|secret|token|key|credential|auth|://| -p|:(\\d{4}|\\*:)");
        Random random = new Random(1);
        for (int round = 0; round < 50_000; round++) {
            String text = RandomText.of(
                    random, 6, "p,P,aSs,w,Sec,ret,tok,EN,K,ey,Credent,ial,a,uth,:,//, ,-,12,3,*:,ü,😀".split(",", -1));
            assertThat(Cues.areIn(text)).as(text).isEqualTo(plain.matcher(text).find());
        }
    }
}
