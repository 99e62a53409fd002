package dev.suil.internal.moduletest;

import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The golden file for a test file, with a section for each case. Cases without {@code want} are compared with it.
 *
 * @param plans the plans by test case name
 */
record Golden(FileTree module, String path, Map<String, String> plans) {

    private static final String SECTION = "== ";

    static Golden read(FileTree module, String path) throws IOException {
        Map<String, String> plans = new LinkedHashMap<>();
        if (module.isFile(path)) {
            String name = "";
            for (String line : text(module, path).split("\n", -1)) {
                if (line.startsWith(SECTION)) {
                    name = line.substring(SECTION.length());
                    plans.put(name, "");
                } else if (!name.isEmpty()) {
                    plans.merge(name, line + "\n", String::concat);
                }
            }
            plans.replaceAll((key, text) -> text.stripTrailing() + "\n");
        }
        return new Golden(module, path, plans);
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Keeps a CR that belongs to a plan, unless the file itself was saved with CRLF. */
    private static String text(FileTree module, String path) throws IOException {
        byte[] bytes = module.content(path, Revision.LARGE).orElseThrow().toArray();
        try {
            String text = TextFiles.withoutMark(TextFiles.exact(bytes));
            String plain = TextFiles.plain(text);
            return text.startsWith("\r", plain.indexOf('\n')) ? plain : text;
        } catch (TextFiles.NotUtf8Exception e) {
            throw new IOException(name(path) + ": " + e.getMessage(), e);
        }
    }

    /** @param resources the ids of what the module declares in this case */
    List<String> failures(String name, String came, Set<String> resources) {
        String wanted = plans.get(name);
        if (wanted == null) {
            return List.of(Messages.text("ModuleTests.noExpectation", name(path)));
        }
        return GoldenComparison.agree(wanted, came, resources)
                ? List.of()
                : List.of(Messages.text(
                        "ModuleTests.differsFromGolden",
                        name(path),
                        ContentDiff.unified(
                                wanted.getBytes(StandardCharsets.UTF_8), came.getBytes(StandardCharsets.UTF_8))));
    }

    /** Writes the current plans. If there are none, the file is deleted. */
    void write(Map<String, String> now) throws IOException {
        Path file = module.location(path).orElseThrow();
        if (now.isEmpty()) {
            Files.deleteIfExists(file);
            return;
        }
        StringBuilder text = new StringBuilder();
        now.forEach((name, plan) -> text.append(text.isEmpty() ? "" : "\n")
                .append(SECTION)
                .append(name)
                .append('\n')
                .append(plan));
        Path made = Files.createTempFile(file.getParent(), ".golden-", "");
        try {
            Files.writeString(made, text.toString());
            Files.setPosixFilePermissions(made, PosixFilePermissions.fromString("rw-r--r--"));
            Files.move(made, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(made);
        }
    }
}
