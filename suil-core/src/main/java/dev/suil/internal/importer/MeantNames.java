package dev.suil.internal.importer;

import dev.suil.data.KeyPath;
import dev.suil.internal.importer.inventory.Note;
import dev.suil.internal.resolve.NotATypo;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * States in {@code common.yaml} that the names of an import are meant, if suil would take them for slips. They have worked
 * with Ansible as they are, and a draft must keep that meaning.
 */
final class MeantNames {

    private MeantNames() {}

    /**
     * Appends a comment for each such name.
     *
     * @param before the mistakes that the workspace had without the import
     * @param notes a value that the import could not translate has a note, and stays refused
     * @return whether the file has changed
     */
    static boolean write(Path common, List<Mistake> before, List<Mistake> after, List<Note> notes) throws IOException {
        Set<String> known = before.stream().map(one -> one.problem().message()).collect(Collectors.toSet());
        Set<String> noted = notes.stream().map(note -> variable(note.path())).collect(Collectors.toSet());
        Set<String> names = new TreeSet<>();
        for (Mistake mistake : after) {
            Problem problem = mistake.problem();
            boolean text = problem.code() == ProblemCode.WORKSPACE_TEMPLATE;
            if (mistake.refused()
                    && !mistake.names().isEmpty()
                    && !known.contains(problem.message())
                    && !(text && noted.contains(variable(problem.path())))) {
                // The first name of an expression would accept other expressions too.
                names.add(mistake.names().get(text ? mistake.names().size() - 1 : 0));
            }
        }
        names.removeIf(name -> name.chars().anyMatch(Character::isISOControl));
        if (!names.isEmpty()) {
            String comments = names.stream()
                    .map(name -> NotATypo.COMMENT + " " + name + "\n")
                    .collect(Collectors.joining());
            Files.writeString(
                    common, "\n# " + Messages.text("MeantNames.why") + "\n" + comments, StandardOpenOption.APPEND);
        }
        return !names.isEmpty();
    }

    /** The name after that of the module, or after {@code vars}. */
    private static String variable(@Nullable KeyPath path) {
        return path == null || path.segments().size() < 2 ? "" : path.segments().get(1);
    }
}
