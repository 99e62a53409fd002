package dev.suil.internal.types.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.paths.RealPaths;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.HostFile;
import dev.suil.resource.HostFiles;
import dev.suil.resource.HostNeeds;
import dev.suil.resource.Mode;
import dev.suil.resource.Need;
import dev.suil.resource.Permissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files, facts and needs that authors of types use, in real shells. */
class HostFilesOnNodeTest {

    @TempDir
    Path folder;

    @OnEveryNode
    void whatIsWrittenIsReadBack(LocalNode node) throws IOException {
        String path = folder + "/a/f";
        node.apply(HostFiles.directory(folder + "/a", Permissions.UNCHANGED));
        node.apply(HostFiles.file(
                path, Bytes.of("one\n"), new Permissions(Optional.empty(), Optional.empty(), Mode.parse("640"))));
        node.apply(HostFiles.line(path, "two"));
        node.apply(HostFiles.link(folder + "/l", "a/f"));

        HostFile file = read(node, HostFiles.content(path));
        assertThat(folder.resolve("l")).hasContent("one\ntwo\n");
        assertThat(file.isFile() && file.holds(Bytes.of("one\ntwo\n"))).isTrue();
        assertThat(file.bytes()).contains(Bytes.of("one\ntwo\n"));
        assertThat(file.mode()).isEqualTo(0640);
        assertThat(file.ownerName()).isEqualTo(Files.getOwner(folder).getName());
        assertThat(read(node, HostFiles.attributes(folder + "/a")).isDirectory())
                .isTrue();
        assertThat(read(node, HostFiles.attributes(folder + "/l")).linkTarget()).contains("a/f");

        node.apply(HostFiles.absent(path));
        assertThat(read(node, HostFiles.content(path)).exists()).isFalse();
    }

    @OnEveryNode
    void rejectedFileIsNotPutInPlace(LocalNode node) {
        Command check = new Command(List.of("grep", "good", "%s"), false);

        assertThatThrownBy(
                        () -> node.apply(HostFiles.file(folder + "/f", Bytes.of("bad"), Permissions.UNCHANGED, check)))
                .hasMessageContaining("status 1");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void invalidValuesAreRefused() {
        assertThatThrownBy(() -> HostFiles.content("a")).hasMessageContaining("/");
        assertThatThrownBy(() -> HostFiles.line("/a", "b\nc")).hasMessageContaining("one line");
        assertThatThrownBy(() -> Permissions.of("root", "root", "999")).hasMessageContaining("not a valid mode");
        assertThatThrownBy(() -> Permissions.of("-x", "root", "644")).hasMessageContaining("-x");
    }

    @OnEveryNode
    void needsAskTheHost(LocalNode node) {
        assertThat(needs("root", "/etc", "sh")).allMatch(need -> need.isMet(node.read(need.reads()), Set.of()));
        assertThat(needs("no-such", "/no-such", "no-such"))
                .noneMatch(need -> need.isMet(node.read(need.reads()), Set.of()));
    }

    @OnEveryNode
    void realPathFollowsOnlyLinksThatOthersCannotChange(LocalNode node) throws IOException {
        Path top = folder.toRealPath();
        Path real = Files.createDirectory(top.resolve("it's\nreal"));
        Path open = Files.createDirectory(top.resolve("open"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.createSymbolicLink(top.resolve("own"), real);
        Files.createSymbolicLink(open.resolve("theirs"), real);
        Files.createSymbolicLink(top.resolve("circle"), top.resolve("circle"));

        assertThat(read(node, RealPaths.of(top + "/own/not/yet")).real()).isEqualTo(real + "/not/yet");
        assertThat(read(node, RealPaths.of("~root/.x")).expanded()).isEqualTo("/root/.x");
        for (String same : List.of(open + "/theirs/a", top + "/circle", "/", "/no-such")) {
            assertThat(read(node, RealPaths.of(same)).real()).isEqualTo(same);
        }
    }

    private static List<Need> needs(String account, String path, String program) {
        return List.of(
                HostNeeds.user(account),
                HostNeeds.group(account),
                HostNeeds.exists(path),
                HostNeeds.folderOf(path + "/x"),
                HostNeeds.program(program));
    }

    private static <V> V read(LocalNode node, Fact<?, V> fact) {
        return node.read(Set.of(fact)).get(fact);
    }
}
