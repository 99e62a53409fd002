package dev.suil.cli.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the commands say about a tag that swallows the line break between two lines with text. */
@Tag(Tier.VERIFY)
final class JoinedLinesOnAHostTest extends PruningHost {

    private static final String COMMENT = "# port{% if true %} 80{% endif %}\nlisten 80";
    private static final String PLACE = "modules/m/templates/t:1";

    @Test
    void lineThatBecomesACommentIsRefusedBeforeAnyChange() throws IOException {
        template(COMMENT);

        assertThat(suil(1, "apply --all --dry-run")).contains(PLACE, "part of a comment", "+%}");
        assertThat(suil(1, "apply --all --confirm")).contains(PLACE, "part of a comment");
        assertThat(host.resolve("other")).doesNotExist();
        assertThat(suil(0, "validate")).contains(PLACE, "part of a comment");

        template(COMMENT.replace("endif %", "endif +%"));
        assertThat(apply()).doesNotContain("line break");
        assertThat(host.resolve("f")).hasContent("# port 80\nlisten 80");
    }

    @Test
    void textThatTheHostHasBlocksNothing() throws IOException {
        template(COMMENT + "\nnew line");
        Files.writeString(host.resolve("f"), "# port 80listen 80\n");

        assertThat(apply()).doesNotContain("line break");
        assertThat(host.resolve("f")).content().endsWith("new line\n");
    }

    @Test
    void otherJoinedLinesGetAWarningInEachCommand() throws IOException {
        template("port{% if true %} 80{% endif %}\nlisten 80");
        write("facts/a/suil.yaml", "{family: debian, release: '12'}");
        assertThat(suil(0, "validate")).contains(PLACE, "become one");
        assertThat(suil(0, "render m t --node a")).contains(PLACE, "become one");
        Files.delete(workspace().resolve("facts/a/suil.yaml"));

        assertThat(suil(0, "apply --all --dry-run")).contains(PLACE, "become one");
        assertThat(apply()).contains(PLACE, "become one");
        assertThat(apply()).doesNotContain("become one");
    }

    private void template(String text) throws IOException {
        resources("{file: HOST/other, content: a}", "{file: HOST/f, template: t}");
        write("modules/m/templates/t", text);
    }
}
