package dev.suil.internal.resolve;

import dev.suil.data.Origin;
import dev.suil.internal.support.data.Overrides;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.problem.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the comments {@code # not a typo: NAME}, which state that a name is meant as it is written. */
public final class NotATypo {

    public static final String COMMENT = "# not a typo:";

    private final WorkspaceFiles files;
    private final Map<String, List<String>> lines = new HashMap<>();

    public NotATypo(WorkspaceData data) {
        this.files = data.layers().files();
    }

    /** Leaves out the accepted mistakes, and adds the comment to the hint of each refused one. */
    public List<Mistake> settle(List<Mistake> found) {
        return found.stream()
                .filter(mistake -> !accepts(mistake))
                .map(mistake -> mistake.refused() && !mistake.names().isEmpty() ? withWayOn(mistake) : mistake)
                .toList();
    }

    public boolean accepts(Mistake mistake) {
        Problem problem = mistake.problem();
        return mistake.names().stream()
                .anyMatch(name -> accepts(problem.place(), name) || accepts(problem.other(), name));
    }

    /** Whether a comment at {@code place} or in {@code common.yaml} has this name. */
    public boolean accepts(@Nullable Origin place, String name) {
        return Stream.concat(Stream.ofNullable(place), Stream.of(Origin.file(files.stored(CommonFile.FILE))))
                .flatMap(this::comments)
                .anyMatch(comment -> has(comment, name));
    }

    /** The names after each such comment on the line of {@code place}, or in the whole file if it has no line. */
    private Stream<String> comments(Origin place) {
        List<String> all = lines.computeIfAbsent(
                place.file(), file -> files.text(file).lines().toList());
        Stream<String> near = place.line() == 0
                ? all.stream()
                : all.stream().skip(place.line() - 1L).limit(1);
        return near.filter(line -> line.contains(COMMENT))
                .map(line -> line.substring(line.indexOf(COMMENT) + COMMENT.length()));
    }

    private static boolean has(String comment, String name) {
        return Pattern.compile("(?<![^\\s,'\"])" + Pattern.quote(name) + "(?![^\\s,'\"])")
                .matcher(comment)
                .find();
    }

    private static Mistake withWayOn(Mistake mistake) {
        Problem problem = mistake.problem();
        String hint = problem.hint();
        String before = hint == null ? "" : hint.endsWith("?") ? hint + " " : hint + ". ";
        String name = mistake.names().get(0);
        Origin place = problem.place();
        return mistake.with(problem.withHint(before
                + (place != null && place.line() > 0 && !Overrides.contain(place)
                        ? Messages.text("NotATypo.onLineHint", name)
                        : Messages.text("NotATypo.hint", name))));
    }
}
