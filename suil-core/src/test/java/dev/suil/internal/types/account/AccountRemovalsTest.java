package dev.suil.internal.types.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccountRemovalsTest {

    private static final SuilLogin.Session OTHER = new SuilLogin.Session("deploy", false, List.of(), List.of());
    private static final SuilLogin.Session UNLOGGED = new SuilLogin.Session("ann", false, List.of(), List.of());
    private static final SshKey ONE = SshKey.of("ssh-ed25519 AAAAone1", "");
    private static final SshKey TWO = SshKey.of("ssh-ed25519 AAAAtwo2", "");
    private static final KeyFile KEYS = new KeyFile("ann", "authorized_keys");

    @ParameterizedTest
    @CsvSource({
        "/usr/sbin/nologin, /bin/bash, true",
        "/bin/sh, /bin/bash, true",
        "/bin/bash, /usr/sbin/nologin, false",
        "/bin/bash, /usr/bin/git-shell, false"
    })
    void shellIsRestoredOnlyIfItAllowsNoMore(String found, String declared, boolean restored) {
        Verdict verdict = new UserFieldRemoval("ann", "shell", declared).prune(past(found, ""), host(OTHER, declared));

        assertThat(verdict.changes()).isEqualTo(restored);
        assertThat(verdict.stays() == null).isEqualTo(restored);
    }

    @ParameterizedTest
    @CsvSource({
        "shell, , /bin/bash, false",
        "shell, /bin/sh, /bin/bash, false",
        "shell, /bin/bash, /usr/sbin/nologin, false",
        "shell, /usr/sbin/nologin, /bin/bash, true",
        "shell, /usr/bin/git-shell, /bin/bash, true",
        "comment, Ann, 0123abcd, false",
        "group, ann, users, false",
        "group, ann, docker, true",
        "group, '', docker, false",
        "password_lock, false, true, false",
        "password_lock, true, false, true",
        "password_expire_warn, 7, 20, false",
        "password_expire_max, 30, 90, true",
        "expires, , 47117, false",
        "expires, '', 47117, false",
        "expires, 47117, -1, true"
    })
    void fieldIsALeftoverOnlyIfTakingItBackEndsAccess(String field, String found, String declared, boolean leftover) {
        assertThat(new UserFieldRemoval("ann", field, declared).isLeftover(found))
                .isEqualTo(leftover);
    }

    @Test
    void passwordThatTheUserChangedStays() {
        Removable password = new UserPasswordRemoval("ann");
        Facts host = host(OTHER, "/bin/sh");

        assertThat(password.prune(past(null, password.left("", host)), host).changes())
                .isTrue();
        assertThat(password.prune(past(null, "0000"), host).changes()).isFalse();
    }

    @Test
    void ownLoginKeepsItsPasswordAndItsGroups() {
        Facts host = host(UNLOGGED, "/bin/sh");

        for (Removable thing : List.of(new UserPasswordRemoval("ann"), new MembershipRemoval("ann", "sudo"))) {
            assertThat(thing.prune(past(null, ""), host).stays()).contains("suil itself");
        }
    }

    @Test
    void withoutALogOnlyTheLastKeyOfTheOwnLoginStays() {
        Removable key = new AuthorizedKeyRemoval(KEYS, ONE.fingerprint());
        Facts host = host(UNLOGGED, "/bin/sh");

        assertThat(key.prune(past(null, ""), with(host, ONE.line())).changes()).isFalse();
        assertThat(key.prune(past(null, ""), with(host, ONE.line() + "\n" + TWO.line()))
                        .changes())
                .isTrue();
    }

    @Test
    void accountWithADeclaredKeyIsNotClosed() {
        Past past =
                new Past(null, "", Set.of(), Set.of(UserRemoval.loginOf("ann").toString()));

        assertThat(new UserRemoval("ann").prune(past, host(OTHER, "/bin/sh")).stays())
                .contains("still needs it");
    }

    @Test
    void knownHostLeavesOtherNamesOnItsLine() {
        Facts host = with(host(OTHER, "/bin/sh"), "a.example.com,b.example.com " + ONE.line());

        Verdict verdict =
                new KnownHostRemoval(KEYS, "a.example.com", List.of(ONE.fingerprint())).prune(past(null, ""), host);

        assertThat(KEYS.lines(host.with(verdict.plan().predicted()))).containsExactly("b.example.com " + ONE.line());
    }

    private static Past past(@Nullable String found, String left) {
        return new Past(found, left, Set.of(), Set.of());
    }

    private static Facts host(SuilLogin.Session login, String shell) {
        UserAccount ann =
                new UserAccount(true, 1001L, new Ident("ann", 1001L), Set.of("sudo"), "", "/home/ann", shell, "abcdef");
        return Facts.of(
                Map.of(SuilLogin.FACT, login, UsersSource.of("ann", false), ann, UsersSource.of("ann", true), ann));
    }

    private static Facts with(Facts host, String lines) {
        return host.with(Map.of(SshFiles.of("ann", AuthorizedKeyResource.SECOND), SshFiles.Content.NONE))
                .with(Map.of(
                        SshFiles.of("ann", KEYS.path()), new SshFiles.Content(Bytes.of(lines + "\n"), false, false)));
    }
}
