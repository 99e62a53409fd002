package dev.suil.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Suil;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code validate} says of two items in two modules. */
final class TwoModulesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        service: cron, enabled: yes                        | service: cron.service, running: yes
        directory: /srv/x                                  | directory: /srv/x, owner: ann
        directory: /srv/x, mode: '750'                     | directory: /srv/x, mode: '0750', purge: yes
        directory: /srv/x, source: one                     | directory: /srv/x, source: two
        directory: /srv/x, source: one                     | file: /srv/x/a, mode: '0600'
        directory: /srv/x, absent: yes                     | file: /srv/x/a, absent: yes
        directory: /srv/x, absent: yes                     | command: a, creates: /srv/x/a, once: yes
        file: /a, content: a                               | file: /a, mode: '0600'
        file: /a, content: a                               | file: /a, source: one/a, owner: ann
        file: /a, content: "k=1\\n"                        | line: /a, text: k=1, match: ^k=
        file: /a, absent: yes                              | line: /a, text: k, absent: yes
        link: /a, target: /b                               | link: /a, target: /b, owner: ann
        line: /a, text: k                                  | line: /a, text: k, create: yes
        line: /a, text: k=1, match: ^k=, section: one      | line: /a, text: k=2, match: ^k=, section: two
        line: /a, text: Port 22, match: ^Port              | line: /a, text: Port 2222
        block: /a, content: k                              | block: /a, content: k, create: yes
        block: /a, content: k, append_newline: yes         | line: /a, text: Port 23, match: ^Port
        directory: /srv/x, absent: yes, once: yes          | file: /srv/x/a, content: a
        cron: a, command: b, hour: 1, user: ann            | cron: a, command: b, hour: 1, environment: {A: b}
        mount: /m, device: /dev/a, type: ext4              | mount: /m, device: /dev/a, type: ext4, options: noatime
        git: /srv/x, repository: /r, depth: 1              | git: /srv/x, repository: /r, version: main
        archive: /srv/x, url: 'file:///a.tar'              | archive: /srv/x, url: 'file:///a.tar', owner: ann
        repository: a, uris: 'http://a', signed_by: /k     | repository: a, uris: 'http://a', signed_by: /k, suites: s
        sysctl: vm.swappiness, value: 1                    | sysctl: vm.swappiness, value: 1, file: /etc/sysctl.d/a.conf
        firewall: web, ports: 80                           | firewall: web, ports: 80, protocol: tcp
        locale: de_DE.UTF-8                                | locale: de_DE.UTF-8, default: yes
        alternative: editor                                | alternative: editor, path: /bin/vi
        postgresql_user: a, password: b                    | postgresql_user: a, member_of: [c]
        postgresql_database: a, owner: b                   | postgresql_database: a, extensions: [c]
        mariadb_user: a, password: b                       | mariadb_user: a, privileges: {'c.*': ALL}
        mariadb_database: a                                | mariadb_database: a, charset: utf8mb4
        """)
    void bothHoldInEitherOrder(String one, String other) throws IOException {
        assertThat(problems(one, other)).isEmpty();
        assertThat(problems(other, one)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        service: cron, running: yes           | service: cron, running: no               | running: 'no' here, and 'yes' in the other
        service: cron, masked: yes            | service: cron, running: yes              | masked
        directory: /x, owner: ann             | directory: /x, owner: bob, mode: '0700'  | owner: 'bob' here, and 'ann' in the other
        directory: /x                         | directory: /x, absent: yes               | only one of them has 'absent'
        user: ann, shell: /bin/sh             | user: ann, shell: /bin/bash              | shell: '/bin/bash' here, and '/bin/sh'
        file: /a, content: "a\\nb\\n"         | file: /a, content: "a\\nc\\n"            | content, line 2: 'c\\n' here, and 'b\\n'
        file: /a, content: a                  | file: /a, url: 'https://example.com/a'   | url
        file: /a, mode: '0600'                | file: /a, content: a, force: no          | force: no works only in the declaration that runs first
        file: /a, mode: '0600'                | directory: /a                            | undo each other
        file: /a, content: a                  | file: /a/b, content: a                   | undo each other
        file: /a, content: "k=1\\n"           | line: /a, text: k=2                      | undo each other
        directory: /a, absent: yes            | directory: /a/b/c                        | undo each other
        file: /tmp/a, absent: yes             | command: download, creates: /tmp/a       | undo each other
        line: /a, text: k=1, match: ^k=       | line: /a, text: k=2, match: ^k=          | text: 'k=2' here, and 'k=1'
        cron: a, command: b, hour: 1          | cron: a, command: b, hour: 2             | hour: '2' here, and '1'
        cron: a, command: b, hour: 1          | cron: a, command: b, schedule: '@daily'  | hour: '*' here, and '1'
        cron: a, command: b, minute: 5        | cron: a, command: b, minute: 5, hour: 2  | hour: '2' here, and '*'
        firewall: web, ports: 80              | firewall: web, ports: 80, from: 192.0.2.1 | and 'everyone' in the other
        sysctl: vm.swappiness, value: 1       | sysctl: vm.swappiness, value: 2          | value: '2' here, and '1'
        timezone: UTC                         | timezone: Europe/Paris                   | UTC
        hostname: one                         | hostname: two                            | one
        postgresql_user: a, password: one     | postgresql_user: a, password: two        | they differ in password
        postgresql_database: a                | postgresql_database: a, encoding: UTF8   | encoding works only
        command: a, creates: /a               | command: a, creates: /b                  | creates: '/b' here, and '/a'
        """)
    void contradictionIsRefusedWithBothPlaces(String one, String other, String why) throws IOException {
        assertThat(problems(one, other)).isNotEmpty().allSatisfy(problem -> {
            assertThat(problem.message()).contains(why);
            assertThat(problem.place() + " " + problem.other()).contains("modules/first", "modules/second");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        file: /a, notify: daemon-reload
        file: /a, notify: systemctl daemon_reload
        service: a, running: yes, daemon_reload: yes
        """)
    void reloadOfSystemdIsNotNeeded(String item) throws IOException {
        assertThat(problems(item, "file: /b"))
                .singleElement()
                .satisfies(problem -> assertThat(problem.hint()).contains("suil reloads systemd by itself"));
    }

    @Test
    void handlerOfAModuleThatTheNodeLacksIsUnknown() throws IOException {
        assertThat(problems("file: /a", "file: /b, notify: app/read the unit files"))
                .singleElement()
                .asString()
                .contains("the node has no module 'app' to notify");
    }

    private List<Problem> problems(String first, String second) throws IOException {
        write("data/common.yaml", "deployment: {ssh_user: deploy}\n");
        write("data/roles/web.yaml", "modules: [first, second]\n");
        write("data/nodes/a.yaml", "role: web\n");
        write("facts/a/suil.yaml", "family: debian\nrelease: '12'\ndistribution: debian\ncodename: bookworm\n");
        for (String module : List.of("first", "second")) {
            write(
                    "modules/" + module + "/module.yaml",
                    "resources: [{" + (module.equals("first") ? first : second) + "}]\n");
            write("modules/" + module + "/files/one/a", "a");
            write("modules/" + module + "/files/two/b", "b");
        }
        return Suil.open(folder).check().problems();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }
}
