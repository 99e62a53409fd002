package dev.suil.internal.workspace;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A list of module names in a file.
 *
 * @param names each name with the location of its first occurrence
 * @param replaces whether it replaces the lists before it
 */
public record ModuleNames(Map<String, Origin> names, boolean replaces) {

    /** No names. */
    public static final ModuleNames NONE = new ModuleNames(Map.of(), false);

    /** Reads a {@code modules} key or a {@code requires.yaml}, at {@code path}. Null means no names. */
    public static ModuleNames read(@Nullable Written value, KeyPath path, Problems problems) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return NONE;
        }
        boolean replaces = false;
        Written list = value;
        if (value instanceof Tagged tagged) {
            replaces = tagged.tag() == Tag.REPLACE || tagged.tag() == Tag.DELETE;
            list = tagged.value();
            if (list instanceof Scalar scalar && scalar.isNull()) {
                return new ModuleNames(Map.of(), replaces);
            }
        }
        Map<String, Origin> names = new LinkedHashMap<>();
        for (Written item : items(list, path, problems)) {
            if (item instanceof Scalar scalar && !scalar.isNull()) {
                if (Names.isModule(scalar.text())) {
                    names.putIfAbsent(scalar.text(), scalar.origin());
                } else {
                    problems.add(Problem.of(
                                    ProblemCode.WORKSPACE_NAME,
                                    scalar.origin(),
                                    Messages.text("ModuleNames.invalidName", scalar.text()))
                            .withPath(path)
                            .withHint(Messages.text("ModuleNames.nameHint")));
                }
            } else if (item instanceof Tagged) {
                problems.add(
                        Problem.of(ProblemCode.WORKSPACE_BAD_VALUE, item.origin(), Messages.text("ModuleNames.tagged"))
                                .withPath(path)
                                .withHint(Messages.text("ModuleNames.taggedHint")));
            } else {
                problems.add(Problem.of(
                                ProblemCode.WORKSPACE_BAD_VALUE,
                                item.origin(),
                                Messages.text("ModuleNames.expectedString", Kinds.one(item)))
                        .withPath(path)
                        .withHint(Messages.text("ModuleNames.onlyNameHint")));
            }
        }
        return new ModuleNames(names, replaces);
    }

    private static List<? extends Written> items(Written list, KeyPath path, Problems problems) {
        if (Contents.isList(list)) {
            return Contents.items(list);
        }
        problems.add(Problem.of(
                        ProblemCode.WORKSPACE_BAD_VALUE,
                        list.origin(),
                        Messages.text("ModuleNames.expectedList", Kinds.one(list)))
                .withPath(path)
                .withHint(Messages.text("ModuleNames.listHint")));
        return List.of();
    }

    /**
     * Joins the names in {@code lists} in order, lowest list first. If a name is repeated, its first occurrence counts.
     */
    public static Map<String, Origin> join(List<ModuleNames> lists) {
        Map<String, Origin> joined = new LinkedHashMap<>();
        for (ModuleNames list : lists) {
            if (list.replaces()) {
                joined.clear();
            }
            list.names().forEach(joined::putIfAbsent);
        }
        return joined;
    }
}
