package dev.suil.internal.validate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.OpenWorkspace.Checked;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.internal.validate.mistakes.ShopWorkspace.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slip refuses the nodes whose data it would change, and no others. The nearest correct input is not refused. */
final class SlipsTest {

    @TempDir
    Path folder;

    /** Each row has an edit, the nodes that it refuses, the name that a comment can accept, and words of the error. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            data/modules/shop.yaml -> data/modules/shop.YAML                 | web-01 web-02 | shop.YAML | rename it to shop.yaml
            data/modules/shop.yaml -> data/modules/shop.yaml.txt             | web-01 web-02 | shop.yaml.txt | rename it to shop.yaml
            data/modules/shop.yaml -> data/modules/shop.yamk                 | web-01 web-02 | shop.yamk | rename it to shop.yaml
            data/modules/shop.yaml -> data/modules/shop                      | web-01 web-02 | shop      | rename it to shop.yaml
            data/modules/shop.yml += shop: {bind: x}                         | web-01 web-02 | shop.yml  | shop.yaml exists too
            data/modules/shop.yaml -> data/modules/sohp.yaml                 | web-01 web-02 | sohp      | 'shop', not 'sohp'
            data/modules/shop.yaml -> data/shop.yaml                         | web-01 web-02 | shop.yaml | move it to data/modules/shop.yaml
            data/modules -> data/module                                      | web-01 web-02 | module    | move it to data/modules/shop.yaml
            data/stages/production.yaml -> data/stages/prodcution.yaml       | web-01        | prodcution | not 'prodcution'
            data/groups/backup.yaml -> data/groups/Backup.yaml               | web-01        | Backup    | 'backup', not 'Backup'
            modules/shop/data/os/debian -> modules/shop/data/os/debain       | web-01 web-02 | debain    | 'debian', not 'debain'
            modules/shop/requires.yaml -> modules/shop/require.yaml          | web-01 web-02 | require.yaml | rename it to requires.yaml
            modules/shop/requires.yaml: debian => Debian                     | web-01 web-02 | Debian    | did you mean 'debian'
            modules/archive/module.yaml -> modules/archive/module.YAML       | web-01        | module.YAML | rename it to module.yaml
            data/modules/shop.yaml: bind => bnid                             | web-01 web-02 | bnid      | did you mean 'bind'
            data/roles/frontend.yaml: hidden => hiden                        | web-01 web-02 | hiden     | did you mean 'hidden'
            data/roles/frontend.yaml: tls => tsl                             | web-01 web-02 | tsl       | did you mean 'tls'
            data/roles/mail.yaml: upstream => upstraem                       | mail-01       | upstraem  | did you mean 'upstream'
            data/nodes/web-02.yaml += shpo: {bind: x}                        | web-02        | shpo      | did you mean 'shop'
            data/nodes/web-02.yaml += shor: {bind: x}                        | web-02        | shor      | did you mean 'shop'
            data/nodes/web-02.yaml: deployment => deploymnet                 | web-02        | deploymnet | did you mean 'deployment'
            data/nodes/web-02.yaml += bind: 10.0.0.1                         | web-02        | bind      | write 'shop: {bind: VALUE}'
            data/nodes/web-02.yaml += ssh_user: root                         | web-02        | ssh_user  | write 'deployment: {ssh_user: VALUE}'
            data/nodes/web-02.yaml += stage: production                      | web-02        | stage     | write 'labels: {stage: VALUE}'
            data/nodes/web-02.yaml += shop.bind: x                           | web-02        | shop.bind | write 'shop: {bind: VALUE}'
            data/nodes/web-02.yaml += shop: {certificate: x}                 | web-02        | certificate | reads shop.tls.certificate
            data/nodes/web-02.yaml += shop: {tls: {bind: x}}                 | web-02        | bind      | reads shop.bind
            data/nodes/web-02.yaml += shop: {settings: {bind: x}}            | web-02        | settings  | one level up
            data/nodes/web-02.yaml += shop: {modules: [archive]}             | web-02        | modules   | at the top level
            data/stages/production.yaml: domain => domian                    | web-01        | domian    | company.domain
            data/nodes/web-01.yaml: stage: => stgae:                         | web-01        | stgae     | is named 'stgae'
            data/nodes/web-01.yaml: production => prodution                  | web-01        | prodution | has 'prodution'
            data/nodes/web-01.yaml: canary => cannary                        | web-01        | cannary   | has 'cannary'
            data/nodes/web-02.yaml: gold => glod                             | web-02        | glod      | has 'glod'
            data/nodes/web-01.yaml: memory => memroy                         | web-01        | memroy    | did you mean 'memory'
            data/nodes/web-01.yaml: delete tree => delete tere               | web-01        | tere      | did you mean 'tree'
            data/nodes/web-02.yaml += shop: {peers: [!delete 192.0.2.7]}     | web-02        | 192.0.2.7 | a lookup or a reference
            data/nodes/db-02.yaml: address => adress                         | web-01 web-02 | adress    | store.address
            data/nodes/db-02.yaml: store: => stroe:                          | web-01 web-02 db-02 | stroe | did you mean
            data/nodes/db-02.yaml: store:~  address => address               | web-01 web-02 | address   | store.address
            data/nodes/db-02.yaml -> data/nodes/db-02.YAML                   | web-01 web-02 db-02 | db-02.YAML | is not read
            data/nodes/db-02.yaml -> data/node/db-02.yaml                    | web-01 web-02 db-02 | node  | db-02
            data/nodes/db-02.yaml: database => databse                       | web-01 web-02 db-02 |       | databse
            data/nodes/db-01.yaml: north => nroth                            | web-01 web-02 | nroth     | has 'nroth'
            data/modules/shop.yaml: role: database => role: bd, optional: yes | web-01 web-02 | bd       | 'role: bd' exists nowhere
            modules/shop/module.yaml: "debian" => "Debian"                   | web-01 web-02 | Debian    | did you mean 'debian'
            modules/shop/module.yaml: "frontend" => "fronted"                | web-01 web-02 | fronted   | did you mean 'frontend'
            modules/shop/module.yaml += ~  - {file: /a, when: bnid is defined} | web-01 web-02 | bnid    | did you mean 'bind'
            data/nodes/web-02.yaml += shop: {bind: "{{ host.ipv4.address }}"} | web-02       | host      | data is not a template
            data/nodes/web-02.yaml += shop: {bind: "a{{ company.domain }}"}  | web-02        | company   | data is not a template
            data/nodes/web-02.yaml += shop: {bind: "%{facts.ip}"}            | web-02        | facts     | data is not a template
            data/nodes/web-02.yaml += shop: {bind: "!ENV BIND"}              | web-02        | bind      | without being decrypted
            data/nodes/web-02.yaml += shop: {bind: "{{ inventory_hostname }}"} | web-02      | inventory_hostname | data is not a template
            data/nodes/web-02.yaml += shop: {bind: "{{ ansible_default_ipv4.address }}"} | web-02 | bind | data is not a template
            data/nodes/web-02.yaml += shop: {bind: "{{ vault_bind }}"}       | web-02        | vault_bind | data is not a template
            data/stages -> stages                                            | web-01        | production | move it to data/stages/production.yaml
            modules/archive/module.yaml -> modules/archive/main.yaml         | web-01        | main.yaml | rename it to module.yaml
            modules/archive/module.yaml -> modules/archive/tasks/main.yml    | web-01        | tasks     | suil import ansible
            modules/tuning/data/a.yaml += tuning: {} ;; modules/tuning/data/a_old.yaml += tuning: {} | web-01 web-02 | a_old | backup copy of a.yaml
            data/nodes/web-02.yaml += shop:~  bind:                          | web-02        |           | has no value
            modules/tuning/module.yaml: tuning}] => "{% if quiet %}q{% endif %}"}] ;; modules/tuning/data/a.yaml += tuning: {quiet: "no"} | web-01 web-02 | quiet | the string "no"
            modules/tuning/module.yaml: tuning}] => t, when: quiet}]~vars: {quiet: "{{ 'fal' }}se"} | web-01 web-02 | | the string "false"
            data/roles/mail.yaml: [relay] => [relay, tunign]~tunign: {a: 1}  | mail-01       | tunign    | did you mean 'tuning'
            """)
    void slipIsRefused(String edit, String nodes, String name, String says) throws IOException {
        OpenWorkspace correct = new ShopWorkspace().open(folder);
        ShopWorkspace shop = new ShopWorkspace().edited(edit);
        OpenWorkspace workspace = shop.open(folder);

        for (String node : ShopWorkspace.NODES) {
            Outcome outcome = ShopWorkspace.apply(workspace, Run.node(node));
            if (List.of(nodes.split(" ", 0)).contains(node)) {
                assertThat(outcome.errors()).as(node).asString().contains(says);
            } else {
                assertThat(outcome.errors()).as(node).isEmpty();
                assertThat(outcome.plan())
                        .isEqualTo(ShopWorkspace.apply(correct, Run.node(node)).plan());
            }
        }
        assertThat(workspace.check().problems()).asString().contains(says);
        if (name != null) {
            Run first = Run.node(nodes.split(" ", 2)[0]);
            assertThat(workspace.resolve(first).nodes()).hasSize(1);
            assertThat(Suil.preview(workspace, first).warnings()).asString().contains(says, "# not a typo: ");

            OpenWorkspace accepted =
                    shop.edited("data/common.yaml += # not a typo: " + name).open(folder);

            assertThat(accepted.check().problems()).isEmpty();
            assertThat(ShopWorkspace.apply(accepted, Run.all()).errors()).isEmpty();
        }
    }

    /** Each row has an edit, and words of the warning that {@code validate} has for it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            data/nodes/web-02.yaml += # nothing                                        |
            data/modules/old.yaml.disabled += shop: {bind: x}                          |
            data/modules/shop.yaml.orig += shop: {bind: x}                             |
            modules/tuning/data/for_old.yaml += tuning: {}                             |
            stages/production.yaml += services: {}                                     |
            data/modules/shop.yaml.j2 += shop: {bind: x}                               | is not read
            data/modules/shops.yaml += shop: {bind: x}                                 | 'shop', not 'shops'
            data/groups/backup.yaml -> data/old/backup.yaml                               | no pattern
            data/nodes/db-02.yaml -> data/nodes/retired/db-02.yaml                     | no pattern
            data/nodes/db-02.yaml -> data/nodes/db-02.yaml.gone                        | is not read
            data/stages/preproduction.yaml += shop: {bind: x}                          | nothing reads this file
            data/stages/production2.yaml += shop: {bind: x}                            | nothing reads this file
            data/roles/spare.yaml += modules: [shop]                                   |
            data/common.yaml: - company.yaml => - company.yaml~  - zones/{label.zone}.yaml |
            data/nodes/web-02.yaml += shop: {packages: [curl]}                         |
            data/nodes/web-02.yaml += shops: &all {bind: x}~shop: *all                 |
            data/nodes/web-02.yaml += example: {packages: !replace [htop]}             | uses the key 'example'
            data/nodes/web-02.yaml += shop: {bind: x, binds: y}                        | does not read the key 'binds'
            data/nodes/web-02.yaml += shop: {bind: x}~shpo: {bind: y}                  | uses the key 'shpo'
            data/nodes/web-02.yaml += shop: {kind: x}                                  | does not read the key 'kind'
            data/nodes/web-02.yaml += shop: {bnid: x} # not a typo: bnid               |
            data/nodes/web-02.yaml += shop: {binds: x, runtime: !REF "{shop.binds}"}   |
            data/nodes/web-02.yaml += shop: {old_limits: {files: 1}}                   | does not read the key 'old_limits'
            data/company.yaml += relay: {upstream: x}                                  |
            data/roles/mail.yaml: upstream: => comment: x, upstream:                   |
            data/roles/mail.yaml: [relay] => [relay, ssh]~ssh: {users: [deploy]}       | has only data
            data/nodes/db-02.yaml: address => replica                                  | does not read the key 'replica'
            data/nodes/web-02.yaml += shop: {bind: "{{ $labels.instance }} {{.Name}}"} |
            data/nodes/web-02.yaml += shop: {bind: "{{instance}} {{node}} {{ host }}"} |
            data/nodes/web-02.yaml += shop: {bind: "%{User-Agent}i {% raw"}            |
            data/company.yaml: example.com => example.com~  note: "{{ node.name }}"    |
            data/nodes/web-02.yaml += shop: {bind: null, runtime: ""}                  |
            data/nodes/web-02.yaml += shop: {packages: []}                             | write '!replace []'
            data/nodes/web-02.yaml += shop: {packages: !append []}                     |
            data/nodes/web-02.yaml += shop: {packages: [!delete vim]}                  | nothing to delete
            data/nodes/db-01.yaml: north => south                                      | exists nowhere
            modules/shop/module.yaml: == "debian" => == "debian" or os.family == "ubuntu" |
            modules/shop/module.yaml += ~  - {file: /a, when: proxy is defined}        |
            modules/tuning/module.yaml: tuning}] => "{% if root %}Root {{ root }}{% endif %}"}] ;; modules/tuning/data/a.yaml += tuning: {root: "no"} |
            """)
    void nearestCorrectInputIsNotRefused(String edit, String warning) throws IOException {
        OpenWorkspace workspace = new ShopWorkspace().edited(edit).open(folder);
        Checked checked = workspace.check();

        assertThat(checked.problems()).isEmpty();
        assertThat(checked.warnings())
                .hasSize(warning == null ? 0 : 1)
                .allSatisfy(one -> assertThat(one).asString().contains(warning));
        for (Run run : List.of(Run.all(), Run.role("frontend"), Run.node("web-02"), Run.node("mail-01"))) {
            Outcome outcome = ShopWorkspace.apply(workspace, run);
            assertThat(outcome.errors()).as("%s", run).isEmpty();
            assertThat(outcome.warnings()).hasSizeLessThanOrEqualTo(warning == null ? 0 : 1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            data/os/debian -> data/os/Debian                            | 'debian', not 'Debian'
            data/os/debian/12.yaml -> data/os/debian/bookworm.yaml      | '12', not 'bookworm'
            data/common.yaml: role: database => role: databse           | did you mean 'database'
            data/common.yaml: - company.yaml => - nodes/{node}.yaml~  - company.yaml ;; data/common.yaml: groups}.yaml~  - nodes/{node}.yaml => groups}.yaml | a role overrides
            """)
    void slipThatConcernsAllNodesRefusesAll(String edit, String says) throws IOException {
        OpenWorkspace workspace = new ShopWorkspace().edited(edit).open(folder);

        assertThat(workspace.check().problems()).singleElement().asString().contains(says);
        assertThat(ShopWorkspace.apply(workspace, Run.all()).errors())
                .asString()
                .contains(says);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            users      | {accounts: {ann: {keys: [KEY]}}}       | {accounts: {ann: {keys: []}}}   | true
            sshd       | {users: [deploy, ann]}                 | {users: []}                     | true
            postgresql | {allow: [192.0.2.0/24]}                | {allow: []}                     | true
            keys       | {admins: [KEY]}                        | {admins: []}                    | true
            keys       | {admins: [KEY], tools: [jq]}           | {tools: []}                     | false
            """)
    void emptyListIsRefusedIfItsItemsGiveAccess(String module, String role, String node, boolean refused)
            throws IOException {
        String key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl ann";
        ShopWorkspace shop = new ShopWorkspace();
        shop.files.put("modules/keys/module.yaml", """
                resources:
                  - {authorized_key: root, key: "{{ item }}", each: admins}
                  - {package: "{{ item }}", each: "tools | default([])"}
                """);
        shop.files.put(
                "data/roles/mail.yaml", "modules: [" + module + "]\n" + module + ": " + role.replace("KEY", key));
        shop.files.put("data/nodes/mail-01.yaml", "role: mail\n" + module + ": " + node);
        Checked checked = shop.open(folder).check();

        assertThat(refused ? checked.problems() : checked.warnings())
                .singleElement()
                .asString()
                .contains("data/nodes/mail-01.yaml:2", "write '!replace []'");
        assertThat(refused ? checked.warnings() : checked.problems()).isEmpty();
    }

    @Test
    void readyModuleThatThePlainWorkspaceDoesNotOfferIsRefusedIfItHasData() throws IOException {
        ShopWorkspace plain = new ShopWorkspace()
                .edited("data/common.yaml: edition: 2 => # plain ;; data/roles/mail.yaml: [relay] => [relay, nginx]")
                .edited("data/modules/nginx.yaml += nginx: {sites: {}}");
        OpenWorkspace workspace = plain.open(folder);

        assertThat(ShopWorkspace.apply(workspace, Run.node("mail-01")).errors())
                .singleElement()
                .asString()
                .contains("data/roles/mail.yaml:1", "edition: 2");
        assertThat(workspace.check().problems()).isEmpty();

        plain.edited("data/nodes/web-02.yaml += shop: {peers: [!LOOKUP {field: nginx.sites, optional: yes}]}");

        assertThat(ShopWorkspace.apply(plain.open(folder), Run.node("mail-01")).errors())
                .isEmpty();
    }

    @Test
    void lookupOfAReadyModuleMustNotMissNodesOutsideTheRun() throws IOException {
        ShopWorkspace shop = new ShopWorkspace()
                .edited("data/common.yaml: lookups: workspace => # none")
                .edited("data/roles/mail.yaml: [relay] => [relay, postgresql]");
        Run run = Run.role("mail");
        assertThat(ShopWorkspace.apply(shop.open(folder), run).errors()).isEmpty();

        OpenWorkspace workspace = shop.edited("data/nodes/web-02.yaml += postgresql: {from: [192.0.2.2]}")
                .open(folder);

        assertThat(ShopWorkspace.apply(workspace, run).errors())
                .singleElement()
                .asString()
                .contains("postgresql.from", "web-02", "lookups: workspace");
        for (Run.Scope scope : Run.Scope.values()) {
            assertThat(ShopWorkspace.apply(workspace, run.scope(scope)).errors())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, true", "192.0.2.2, false"})
    void copyOfANodeIsRefusedIfItHasTheSameAddress(String address, boolean refused) throws IOException {
        OpenWorkspace workspace = new ShopWorkspace()
                .edited("facts/mx/suil.yaml += {family: debian, release: '12'}")
                .edited("facts/mx-old/suil.yaml += {family: debian, release: '12'}")
                .edited("data/nodes/mx.yaml += role: mail~deployment: {ssh_host: 192.0.2.1}")
                .edited("data/nodes/mx-old.yaml += role: mail~deployment: {ssh_host: " + address + "}")
                .open(folder);

        assertThat(ShopWorkspace.apply(workspace, Run.role("mail")).errors())
                .hasSize(refused ? 1 : 0)
                .allSatisfy(error -> assertThat(error).asString().contains("mx-old.yaml", "the host of mx"));
    }

    @Test
    void moduleCannotBeDeletedFromTheListOfARole() throws IOException {
        OpenWorkspace workspace = new ShopWorkspace()
                .edited("data/nodes/mail-01.yaml += modules: [!delete relay]")
                .open(folder);

        assertThat(workspace.check().problems()).asString().contains("modules: !replace [a, b]");
    }

    @Test
    void sharedVariableIsNoSlipIfAModuleOfAnotherNodeReadsIt() throws IOException {
        ShopWorkspace shop = new ShopWorkspace()
                .edited("modules/archive/data/role-defaults.yaml += archive: {https_port: 443}")
                .edited("modules/archive/module.yaml: content: archive => content: '{{ https_port }}'")
                .edited("data/company.yaml += vars: {http_port: 80}");
        assertThat(ShopWorkspace.apply(shop.open(folder), Run.node("web-01")).errors())
                .asString()
                .contains("did you mean 'https_port'");

        shop.edited("modules/store/data/role-defaults.yaml += store: {}")
                .edited("modules/store/module.yaml: content: store => content: '{{ http_port }}'");

        assertThat(ShopWorkspace.apply(shop.open(folder), Run.node("web-01")).errors())
                .isEmpty();
    }
}
