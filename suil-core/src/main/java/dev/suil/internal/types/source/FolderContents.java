package dev.suil.internal.types.source;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Compares a folder with the list of suil's {@link OwnFiles}. */
public final class FolderContents extends PerKeySource<FolderContents.Key, FolderContents.Content> {
    public static final FolderContents INSTANCE = new FolderContents();

    /** The host prints no more names than this. */
    static final int MOST = 100;

    private FolderContents() {
        super("folder content", StandardCharsets.UTF_8);
    }

    /**
     * @param last the file in the folder that names its version
     * @param deep whether to compare the content of the files, and not only their names
     */
    public record Key(String path, String last, boolean deep) {}

    /**
     * @param version {@code absent}, {@code empty}, or a digest of {@link Key#last}
     * @param listed whether the host has a list for the folder
     * @param others the paths that are not as suil wrote them
     */
    public record Content(String version, boolean listed, List<String> others) {
        static final Content ABSENT = new Content("absent", false, List.of());
        static final Content EMPTY = new Content("empty", false, List.of());
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(
                OtherUsers.ENTER + OwnFiles.FUNCTIONS + Bundled.script(FolderContents.class, "folder-contents.sh"));
        keys.forEach(key -> script.append(
                "suil_contents " + Sh.words(List.of(key.path(), key.last())) + " " + key.deep() + " || exit 1\n"));
        return StateFolder.reading(script.toString());
    }

    @Override
    protected Content read(AnswerReader answer, Key key) {
        String version = answer.matching("absent|empty|[0-9a-f]{32}");
        if (version.matches("absent|empty")) {
            return new Content(version, false, List.of());
        }
        List<String> others = new ArrayList<>();
        String line = answer.next();
        for (; !line.matches("end|unlisted"); line = answer.next()) {
            others.add(key.path() + "/" + line.replaceFirst("^\\S+  (\\./)?", ""));
        }
        return new Content(version, line.equals("end"), others.stream().sorted().toList());
    }

    @Override
    public Object shown(Content content) {
        return content.version();
    }
}
