package dev.suil.internal.types.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which sudo rules pruning takes away. */
final class SudoRulesPrunedTest {

    private static final String PATH = "/etc/sudoers.d/a";
    private static final SuilLogin.Session OWN =
            new SuilLogin.Session("ann", true, List.of(SuilLogin.fingerprint("AAAAown0")), List.of("ann", "%ops"));

    @Test
    void ruleWithAnExceptionStillGivesARight() {
        assertThat(AccessFiles.isGrant(PATH, "bob ALL=(ALL) NOPASSWD: ALL, !/usr/bin/su"))
                .isTrue();
        assertThat(AccessFiles.isGrant(PATH, "bob ALL=(ALL, !root) /bin/id")).isTrue();
        assertThat(AccessFiles.isGrant(PATH, "bob ALL=(ALL:ALL) NOPASSWD: !/bin/su, \\\n !/bin/sh"))
                .isFalse();
        assertThat(AccessFiles.isGrant(PATH, "Defaults:bob requiretty")).isFalse();
    }

    @Test
    void fileThatSuilCreatedGoesWholeAndWhatItForbidsIsARisk() {
        for (String text : List.of("bob ALL=(ALL) !/bin/su\n", "Defaults requiretty\nbob ALL=(ALL) ALL\n")) {
            assertThat(pruned(text).changes()).isTrue();
            assertThat(pruned(text).stays()).isNull();
            assertThat(pruned(text).plan().risks()).hasSize(1);
        }
        assertThat(pruned("# Bob\nbob ALL=(ALL) ALL, !/bin/su\n").stays()).isNull();
        assertThat(pruned("# Bob\nbob ALL=(ALL) ALL\n").plan().risks()).isEmpty();
    }

    @Test
    void ruleOfSuilsOwnLoginStays() {
        assertThat(pruned("bob, %ops ALL=(ALL) ALL\n").changes()).isFalse();
        assertThat(pruned("anna ALL=(ALL) ALL\n").changes()).isTrue();
    }

    @Test
    void onlyTheKeyOfSuilsOwnLoginStaysInAFileOfKeys() {
        assertThat(pruned("/home/ann/.ssh/authorized_keys", "no-pty ssh-ed25519 AAAAown0 ann\n")
                        .changes())
                .isFalse();
        assertThat(pruned("/home/ann/.ssh/authorized_keys", "ssh-ed25519 AAAAlee0 lee\n")
                        .stays())
                .isNull();
        assertThat(pruned("/home/lee/.ssh/authorized_keys", "ssh-ed25519 AAAAown0 ann\n")
                        .stays())
                .isNull();
    }

    private static Verdict pruned(String text) {
        return pruned(PATH, text);
    }

    private static Verdict pruned(String path, String text) {
        Bytes content = Bytes.of(text);
        FileState is = Attributes.ANY
                .predict(FileState.Type.FILE, FileState.ABSENT, "0440")
                .withContent(content);
        FileRemoval file = FileRemoval.of(
                FileRemoval.stated(path, FileRemoval.Part.CONTENT, content).arguments());
        Map<Fact<?, ?>, Object> facts = new HashMap<>(FilesSource.predict(path, is));
        SuilLogin.readsFor(path).forEach(fact -> facts.put(fact, OWN));
        facts.put(Originals.of(path), new Originals.Original(null, null, null));
        return file.prune(new Past(null, "", Set.of(), Set.of()), Facts.of(facts));
    }
}
