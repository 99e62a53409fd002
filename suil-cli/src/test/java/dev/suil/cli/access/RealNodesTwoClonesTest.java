package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.laws.JsonRun;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two clones commit, pull, revert, rewrite, forget to pull and leave stray files. Real {@code ssh} and {@code sudo} judge: ended access
 * returns only by a commit that knows of its end, or by a reviewed plan. An up-to-date clone is held back only if
 * the host cannot tell which of two uncommitted edits has changed the access.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.ACCESS)
@Needs(
        hosts = "web-01",
        programs = {"git", "ssh"})
final class RealNodesTwoClonesTest {
    private static final String HOST = "web-01.example.com";
    private static final String APPLY = "suil apply --all --confirm --prune";

    /** Each person has one piece of access that comes and goes: the data with it, the data without it, and its proof. */
    private enum Person {
        ANN("{keys: [KEY]}", "{absent: yes}", "true"),
        BOB("{keys: [KEY], sudo: yes}", "{keys: [KEY]}", "sudo -n true"),
        CAT("{keys: [KEY, SPARE]}", "{keys: [SPARE]}", "true"),
        DAN("{keys: [KEY], groups: [adm]}", "{keys: [KEY]}", "id -Gn | grep -qw adm"),
        EVE("{keys: [KEY]}", "", "true");

        private final String with;
        private final String without;
        private final String proof;

        Person(String with, String without, String proof) {
            this.with = with;
            this.without = without;
            this.proof = proof;
        }

        String login() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final RealNodes.Host host = RealNodes.of(HOST).host(HOST);
    private final Random random = new Random(Sample.seed());
    private final Set<Person> declared = new TreeSet<>(List.of(Person.values()));
    private int published = random.nextInt(5);

    /** Whether the latest commit has other content than the host got last. */
    private boolean rewritten;

    /** Whether the latest change was applied uncommitted, on top of such a commit. */
    private boolean ambiguous;

    @TempDir
    Path scratch;

    @Test
    void endedAccessReturnsOnlyKnowingly() throws Exception {
        List<Repository> clones = clones();
        List<Person> people = new ArrayList<>(declared);
        Collections.shuffle(people, random);
        int reviewed = random.nextInt(people.size());
        for (int round = 0; round < Sample.size(5, 10); round++) {
            Person person = people.get(round % people.size());
            Collections.shuffle(clones, random);
            clones.forEach(RealNodesTwoClonesTest::pull);
            declared.remove(person);
            publish(write(clones.get(0)));

            Repository outdated = disturbed(clones.get(1));
            JsonRun refused = run(outdated, APPLY);
            assertThat(admitted()).as("%s", refused).isEqualTo(declared);
            refused.exits(1);
            if (round == reviewed) {
                assertThat(run(outdated, refused.advice("--out")).all("risk_planned"))
                        .anyMatch(risk -> risk.toString().contains("give back access"));
                run(outdated, refused.advice("--plan")).exits(0);
                assertThat(admitted()).contains(person);
                converges(clones.get(0));
            }

            Collections.shuffle(clones, random);
            clones.forEach(RealNodesTwoClonesTest::pull);
            clones.get(0).git("revert", "--no-commit", "HEAD");
            declared.add(person);
            publish(clones.get(0));
            if (random.nextBoolean()) {
                // This takes the access away again, but without having seen its return.
                run(commented(clones.get(1)), APPLY);
                if (ambiguous && !admitted().contains(person)) {
                    JsonRun held = run(clones.get(0), APPLY);
                    held.exits(1);
                    run(clones.get(0), held.advice("--out"));
                    run(clones.get(0), held.advice("--plan")).exits(0);
                }
                converges(clones.get(0));
            }
        }
    }

    @Test
    @Needs(programs = "git-crypt")
    void cloneWithoutTheFilesOfItsCommitChangesNoAccess() throws Exception {
        List<Repository> clones = clones();
        Repository mine = clones.get(0);
        Repository theirs = clones.get(1);
        Repository people = Repository.in(scratch.resolve("people"))
                .file("users.yaml", Files.readString(mine.folder().resolve("data/modules/users.yaml")));
        people.commit();
        mine.git("rm", "-rq", "data/modules");
        mine.git("submodule", "-q", "add", people.url(), "data/modules");
        mine.commit();
        mine.git("push", "-q");
        pull(theirs);
        theirs.git("submodule", "-q", "update", "--init");
        declared.remove(Person.EVE);
        write(mine).git("-C", "data/modules", "commit", "-qam", "Remove");
        mine.git("-C", "data/modules", "push", "-q", "origin", "HEAD:refs/heads/next");
        mine.git("crypt", "init");
        mine.git("crypt", "export-key", "../key");
        mine.file(".gitattributes", "web.yaml filter=git-crypt\n").git("add", "--renormalize", ".");
        mine.commit();
        mine.git("push", "-q");
        converges(mine);

        theirs.git("pull", "-q");
        isRefused(theirs, "git-crypt unlock");
        theirs.git("submodule", "-q", "update");
        theirs.git("crypt", "unlock", "../key");
        theirs.git("-C", "data/modules", "checkout", "-q", "HEAD~");
        isRefused(theirs, "git submodule update");
        theirs.git("submodule", "-q", "update");
        theirs.git("-C", "data/modules", "sparse-checkout", "set", "--no-cone", "/other");
        isRefused(theirs, "git sparse-checkout");
        theirs.git("-C", "data/modules", "sparse-checkout", "disable");

        converges(theirs);
        theirs.git("-C", "data/modules", "checkout", "-q", "HEAD~");
        theirs.git("add", "data/modules");
        JsonRun back = run(theirs, APPLY);
        back.exits(0);
        assertThat(back.all("risk_planned").toString()).contains("the submodule data/modules is older");
        assertThat(admitted()).contains(Person.EVE);

        theirs.git("reset", "-q");
        theirs.git("submodule", "-q", "update");
        converges(theirs);
        declared.add(Person.EVE);
        converges(write(theirs));
    }

    private void isRefused(Repository clone, String advice) throws Exception {
        JsonRun refused = run(clone, APPLY);
        refused.exits(3);
        assertThat(refused.toString()).contains(advice);
        assertThat(admitted()).isEqualTo(declared);
    }

    @Test
    void outdatedCloneUndoesNoRestrictionOfAUsersOwnModule() throws Exception {
        String key = Files.readString(Path.of(host.identityFile() + ".pub")).strip();
        String path = "modules/own/module.yaml";
        String module = """
                resources:
                  - user: fay
                  - {authorized_key: fay, key: %s, options: no-pty}
                  - {file: /etc/ssh/sshd_config.d/own.conf, content: "AllowUsers * gus\\n"}
                  - {file: /etc/ssh/sshd_config.d/open.conf, content: "#AllowGroups *\\n"}
                  - {line: /etc/sudoers, match: ^User_Alias OPS, text: "User_Alias OPS = fay, hal"}
                  - {file: /etc/sudoers.d/own, mode: "0440", content: "Defaults:fay !authenticate\\nOPS ALL=(ALL) ALL\\n"}
                """.formatted(key);
        Repository clone =
                Repository.in(ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, host)
                        .web(host)
                        .file("data/common.yaml", "edition: 2\ndeployment: {workspace: own}\n")
                        .file("data/roles/web.yaml", "modules: [own]\n")
                        .file(".gitignore", ".runs\nfacts\n")
                        .file(path, module)
                        .folder());
        clone.commit();
        assertThat(SuilCommand.in(clone.folder(), scratch)
                        .line("suil apply --all --dry-run")
                        .out())
                .contains("+ authorized_key fay", "+no-pty");
        run(clone, APPLY).exits(0);
        clone.file(
                        path,
                        module.replace("no-pty", "restrict")
                                .replace(" gus", "")
                                .replace("#Allow", "Allow")
                                .replace(", hal", "")
                                .replace("!auth", "auth"))
                .commit();
        run(clone, APPLY).exits(0);

        clone.git("switch", "-qc", "outdated", "HEAD~");
        JsonRun refused = run(clone, APPLY);

        refused.exits(1);
        assertThat(refused.all("risk_planned").toString())
                .contains(
                        "authorized_key fay",
                        "sshd_config.d/own.conf",
                        "open.conf",
                        "line /etc/sudoers",
                        "sudoers.d/own");
        clone.git("switch", "-q", "-");
        clone.git("revert", "--no-edit", "HEAD");
        run(clone, APPLY).exits(0);
    }

    private List<Repository> clones() throws Exception {
        ExampleSite site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, host)
                .web(host)
                .file("data/common.yaml", "edition: 2\ndeployment: {workspace: team, prune: reviewed}\n")
                .file("data/roles/web.yaml", "modules: [users]\n");
        Repository first = write(Repository.in(site.folder()));
        first.commit();
        first.git("clone", "-q", "--bare", ".", "../origin.git");
        List<Repository> clones = new ArrayList<>();
        for (String name : List.of("a", "b", "colleague")) {
            first.git("clone", "-q", "../origin.git", "../" + name);
            clones.add(new Repository(scratch.resolve(name)));
        }
        converges(clones.get(0));
        return clones.subList(0, 2);
    }

    private Repository write(Repository clone) throws IOException {
        StringBuilder data = new StringBuilder("users:\n  accounts:\n");
        for (Person person : Person.values()) {
            String account = declared.contains(person) ? person.with : person.without;
            data.append(account.isEmpty() ? "" : "    " + person.login() + ": " + account + "\n");
        }
        return clone.file(
                "data/modules/users.yaml",
                data.toString()
                        .replace(
                                "SPARE",
                                "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B")
                        .replace(
                                "KEY",
                                Files.readString(Path.of(host.identityFile() + ".pub"))
                                        .strip()));
    }

    /** Applies the edits before or after their commit. The habits take turns at rewriting it before the push. */
    private void publish(Repository clone) throws Exception {
        boolean before = random.nextBoolean();
        ambiguous = before && rewritten;
        if (before) {
            converges(clone);
        }
        clone.git("commit", "-qam", "Change access");
        if (!before) {
            converges(clone);
        }
        rewritten = published % 5 != 4;
        switch (published++ % 5) {
            case 0 -> {
                colleaguePushes();
                clone.git("pull", "-q", "--rebase");
            }
            case 1 -> {
                colleaguePushes();
                String applied = clone.git("rev-parse", "HEAD").strip();
                pull(clone);
                clone.git("cherry-pick", applied);
            }
            case 2 -> annotated(clone).git("commit", "-qa", "--amend", "--no-edit");
            case 3 -> {
                annotated(clone).git("commit", "-qam", "Fix after a review");
                clone.git("reset", "-q", "--soft", "origin/main");
                clone.git("commit", "-qm", "Squashed");
            }
            default -> {}
        }
        clone.git("push", "-q");
    }

    private void colleaguePushes() throws IOException {
        Repository colleague = new Repository(scratch.resolve("colleague"));
        pull(colleague);
        annotated(colleague).git("commit", "-qam", "Note");
        colleague.git("push", "-q");
    }

    /** A note keeps away from the last one, which a revert may just have removed: suil cannot recognise edited changes. */
    private Repository annotated(Repository clone) throws IOException {
        String common = Files.readString(clone.folder().resolve("data/common.yaml"));
        String note = "# Note " + published + "\n";
        return clone.file("data/common.yaml", published % 2 == 0 ? common + note : note + common);
    }

    /** Drops the clone's own work, and keeps its stray files. */
    private static void pull(Repository clone) {
        clone.git("fetch", "-q");
        clone.git("reset", "-q", "--hard", "origin/main");
    }

    private Repository disturbed(Repository clone) {
        switch (random.nextInt(4)) {
            case 0 -> clone.file("data/.DS_Store", "");
            case 1 -> commented(clone);
            case 2 -> commented(clone).git("commit", "-qam", "Comment");
            default -> clone.git("fetch", "-q");
        }
        return clone;
    }

    private static Repository commented(Repository clone) {
        return clone.file("data/roles/web.yaml", "# A comment\nmodules: [users]\n");
    }

    private void converges(Repository clone) throws Exception {
        rewritten = false;
        JsonRun apply = run(clone, APPLY);
        apply.exits(0);
        assertThat(admitted()).as("%s", apply).isEqualTo(declared);
    }

    private JsonRun run(Repository clone, String line) throws IOException {
        return JsonRun.of(SuilCommand.in(clone.folder(), scratch), line);
    }

    private Set<Person> admitted() throws IOException, InterruptedException {
        Set<Person> admitted = new TreeSet<>();
        for (Person person : Person.values()) {
            Process ssh = new ProcessBuilder(
                            "ssh",
                            "-nF/dev/null",
                            "-oBatchMode=yes",
                            "-oIdentitiesOnly=yes",
                            "-oKexAlgorithms=curve25519-sha256",
                            "-oUserKnownHostsFile=" + host.knownHosts(),
                            "-i" + host.identityFile(),
                            person.login() + "@" + host.address(),
                            person.proof)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (ssh.waitFor() == 0) {
                admitted.add(person);
            }
        }
        return admitted;
    }
}
