package dev.suil.ssh.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.internal.json.RunJson;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.report.Report;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rows below the heading {@code Access}, for a plan without the stored form of its steps, as up to 0.5.0. */
final class AccessTest {

    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B ci";

    @Test
    void accountOpensAndClosesByItsExpiryShellAndPassword() {
        assertThat(access(
                        step("user temp", value("expires", "2020-01-01", "never")),
                        step("user dave", value("shell", "/bin/bash", "/usr/sbin/nologin")),
                        step("user eve", value("shell", "/bin/sh", "/bin/bash")),
                        step("user root", value("password", "another", "as declared")),
                        step("user shop (extra)", value("groups", "", "adm"))))
                .containsExactly(
                        "~ temp: expires: 2020-01-01 -> never",
                        "~ dave: shell: /bin/bash -> /usr/sbin/nologin",
                        "~ root: password: another -> as declared",
                        "+ shop joins the group adm");
    }

    @Test
    void accountOfAServiceIsNoAccess() {
        assertThat(access(step("user shop", value("user", "absent", "present"), value("shell", null, "/bin/false"))))
                .isEmpty();
    }

    @Test
    void keyIsShownWithItsOptions() {
        assertThat(access(
                        step("authorized_key a", new ShownChange("key", null, "k", null, false, "@@\n+no-pty\n")),
                        step("authorized_key b", value("key line", "no-pty " + KEY, KEY))))
                .containsExactly(
                        "+ a logs in with the key no-pty k",
                        "- b no longer logs in with the key no-pty ssh-ed25519 ...mN6nWQ0B ci",
                        "+ b logs in with the key ssh-ed25519 ...mN6nWQ0B ci");
    }

    @Test
    void sudoRuleIsWholeAndCountsOnlyInAFileThatSudoReads() {
        assertThat(access(
                        step(
                                "file /etc/sudoers.d/a",
                                diff(" ci ALL=/bin/id, \\\n-  /bin/ls\n+  /bin/sh\n+Cmnd_Alias X = /bin/sh")),
                        step("file /etc/sudoers.d/j.doe", diff("+doe ALL=ALL"))))
                .containsExactly(
                        "+ sudo rule: ci ALL=/bin/id, /bin/sh",
                        "+ sudo rule: Cmnd_Alias X = /bin/sh",
                        "- sudo rule: ci ALL=/bin/id, /bin/ls");
    }

    @Test
    void onlyALineFeedEndsARule() {
        assertThat(access(
                        step("file /etc/sudoers.d/a", diff("+ci ALL=/bin/id\r, /bin/sh\r")),
                        step("file /etc/sudoers.d/b", diff("+eve ALL=ALL #\u2028"))))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("+ sudo rule: ci ALL=/bin/id\\r, /bin/sh"),
                        second -> assertThat(second).startsWith("+ sudo rule: eve ALL=ALL #"));
    }

    @Test
    void portsCloseWithTheirRuleAndNarrowWithItsSenders() {
        assertThat(access(
                        step("firewall default", value("items", "old", null)),
                        step(
                                "firewall dns",
                                diff("-udp dport { 53 } accept\n+ip saddr 192.0.2.0/24 udp dport { 53 } accept")),
                        step("firewall a", diff("-tcp dport { 80 } accept")),
                        step("firewall b", diff("+tcp dport { 80 } accept"))))
                .containsExactly(
                        "- access ends: the ports of the firewall rule old",
                        "- port 53/udp closes to all but 192.0.2.0/24");
    }

    private static List<String> access(PlannedNode.Resource... steps) {
        PlannedNode node = new PlannedNode("a", "main", "would_change", null, List.of(), List.of(steps), List.of());
        String text = Report.of(
                        new SavedPlan(RunJson.of(Run.all()), null, false, List.of(), false, "now", List.of(node)))
                .text();
        return text.startsWith("Access on a\n")
                ? text.lines()
                        .skip(1)
                        .takeWhile(line -> !line.isEmpty())
                        .map(String::strip)
                        .toList()
                : List.of();
    }

    private static PlannedNode.Resource step(String id, ShownChange... changes) {
        return new PlannedNode.Resource("m", id, null, List.of(changes), List.of(), false, null);
    }

    private static ShownChange value(String what, String from, String to) {
        return new ShownChange(what, from, to, null, false);
    }

    private static ShownChange diff(String lines) {
        return new ShownChange("content", null, null, "@@ -1 +1 @@\n" + lines + "\n", false);
    }
}
