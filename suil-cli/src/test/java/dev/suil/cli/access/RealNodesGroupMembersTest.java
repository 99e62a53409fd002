package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The field {@code members} keeps a group clean. sudo is the judge. */
@Tag(Tier.SUBJECT)
@Tag(Subject.ACCESS)
@Needs(hosts = "web-01")
final class RealNodesGroupMembersTest extends InheritedHost {

    @BeforeEach
    void inheritUsers() {
        nodes.reset(HOST);
        nodes.shell(HOST, "useradd -G sudo,adm lee; useradd -G sudo kim; useradd ann; gpasswd -M lee,kim sudo");
    }

    private String members(String group) {
        return nodes.shell(HOST, "getent group " + group + " | cut -d : -f 4");
    }

    @Test
    void othersLeaveAndThePlanSaysWho() throws IOException {
        resources("{group: sudo, members: [kim, ann]}");

        assertThat(site.suil().run("apply", "--all", "--dry-run").all())
                .contains("- lee leaves the group sudo", "+ ann joins the group sudo")
                .doesNotContain("kim joins");
        apply();

        assertThat(maySudo("lee")).isFalse();
        assertThat(maySudo("ann") && maySudo("kim")).isTrue();
        assertThat(members("adm")).isEqualTo("lee");
        hasNothingToDo();
        resources("{group: sudo, members: []}");
        assertThat(open(apply())).isEmpty();
        assertThat(members("sudo")).isEmpty();
    }

    @Test
    void withoutTheFieldMembersStayExceptThoseThatSuilAdded() throws IOException {
        deployment("prune: yes", "adopt_access: no");
        resources("{group: sudo, members: [kim, ann]}");
        apply();
        nodes.shell(HOST, "gpasswd -a lee sudo");
        resources("{group: sudo}");

        assertThat(open(apply())).containsOnlyKeys("membership of user kim in sudo");

        assertThat(members("sudo")).isEqualTo("kim,lee");
    }

    @Test
    void ownLoginStaysWithAWarning() {
        nodes.shell(HOST, "gpasswd -a deploy sudo; useradd -g sudo old");
        resources("{group: sudo, members: [ann]}");

        String first = site.apply("--all").all().replaceAll("\\s+", " ");

        assertThat(members("sudo")).isEqualTo("ann,deploy");
        assertThat(first)
                .contains("deploy stays in the group", "old stays in the group")
                .doesNotContain("deploy leaves");
        hasNothingToDo();
    }

    @Test
    void hostUndoesTheLossOfAnotherGroupThatSuilNeeds() throws IOException {
        nodes.shell(HOST, """
                groupadd -U deploy,ann ops
                sed -i 's/^deploy /%ops /' $(grep -l '^deploy ' /etc/sudoers /etc/sudoers.d/*)""");
        deployment("confirm: 10");
        resources("{group: ops, members: [ann]}");

        apply(1, "");

        assertThat(members("ops")).contains("deploy");
        assertThat(maySudo("deploy")).isTrue();
    }

    @Test
    void listHoldsTogetherWithTheItemsOfUsers() throws IOException {
        resources(
                "{user: kim, groups: [adm], groups_exact: yes}",
                "{user: early, groups: [27]}",
                "{group: [sudo, team]}",
                "{group: sudo, members: [kim, late]}",
                "{group: team, members: [late, own]}",
                "{user: late, groups: [sudo, team]}",
                "{user: own, group: team}",
                "{user: lee, absent: yes}");

        apply();

        assertThat(members("sudo").split(",", -1)).containsExactlyInAnyOrder("early", "kim", "late");
        assertThat(nodes.shell(HOST, "id -Gn own; id -Gn late")).isEqualTo("team\nlate sudo team");
        hasNothingToDo();
    }

    @Test
    void unknownMemberOrASecondListChangesNothing() throws IOException {
        resources("{group: sudo, members: [kmi]}");
        assertThat(apply(1, "").toString()).contains("kmi");
        resources("{group: sudo, members: [kim]}", "{group: sudo, members: [ann]}");
        assertThat(apply(3, "").toString()).contains("members");

        assertThat(members("sudo")).isEqualTo("lee,kim");
    }
}
