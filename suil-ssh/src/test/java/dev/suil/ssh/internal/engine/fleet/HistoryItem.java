package dev.suil.ssh.internal.engine.fleet;

import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * One item of a generated module. In its texts, {@code @} is its own path, {@code %} the folder with the sources, and
 * {@code #} the version.
 */
enum HistoryItem {
    FILE("", "file: @, content: \"v#\\n\""),
    FOUND_FILE("echo old >@", "file: @, content: \"v#\\n\""),
    CHECKED_FILE("", "file: @, content: \"v#\\n\", validate: 'test -s %s'"),
    MODE("echo old >@", "file: @, mode: '060#'"),
    DOWNLOAD("", "file: @-#, url: 'file://%/#/code'"),
    LINK("", "link: @, target: v#"),
    FOUND_LINK("ln -s old @", "link: @, target: v#"),
    DIRECTORY("", "directory: @, mode: '075#'"),
    LINE("echo other >@", "line: @, text: v#"),
    MATCHED_LINE("echo k=old >@", "line: @, text: k=#, match: ^k="),
    BLOCK("echo other >@", "block: @, content: v#"),
    REPLACE("echo k=0 >@", "replace: @, match: 'k=[0-9]', text: k=#"),
    ARCHIVE("", "archive: @, url: 'file://%/#.tar'"),
    RELEASE("", "archive: @-#, url: 'file://%/#.tar'"),
    GIT("", "git: @, repository: %/repository, version: v#"),
    BUILD("", "archive: @, url: 'file://%/#.tar'", "command: cp @/code @/built, triggers: '#'"),
    COMMAND("", "command: 'echo # >@', unless: 'grep -q # @'"),
    ABSENT("echo old >@-2", "file: @-#, absent: yes"),
    PURGE("mkdir @-2; echo old >@-2/old", "directory: @-#, purge: yes");

    /** Makes both versions of the archive and of the repository. */
    static final String SOURCES = """
         git init -q repository || mkdir repository
         for v in 1 2; do
           mkdir -p $v/lib; echo $v >$v/code; echo same >$v/lib/same; echo $v >"$v/lib/only in $v"; ln -s code $v/link
           tar -C $v -cf $v.tar .
           rm -rf repository/*; cp -a $v/. repository
           [ ! -d repository/.git ] ||
             (cd repository; git add -A; git -c user.name=t -c user.email=t@example.com commit -qm $v; git tag v$v)
         done
         """;

    /** A script that leaves what the host has before suil. */
    final String past;

    private final String items;

    HistoryItem(String past, String... items) {
        this.past = past;
        this.items = String.join("\n", items);
    }

    Stream<String> declared(Path path, Path sources, int version) {
        return items.replace("#", Integer.toString(version))
                .replace("%/", sources + "/")
                .replace("@", path.toString())
                .lines();
    }

    /** Whether pruning leaves its effect, so that the result depends on whether it ever ran. */
    boolean stays() {
        return this == BUILD || this == COMMAND || this == ABSENT || this == PURGE;
    }
}
