package dev.suil.internal.workspace;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the {@code labels} in a node or role file. */
public final class Labels {

    private static final KeyPath PATH = KeyPath.of("labels");

    private Labels() {}

    /**
     * The values of a label.
     *
     * @param list whether it is written as a list
     * @param appends whether a node's values are added to those of its role
     */
    public record Label(List<Scalar> values, boolean list, boolean appends) {}

    /** The labels by name, without those that have no value. */
    public static Map<String, Label> read(@Nullable Written value, Problems problems) {
        Written labels = value instanceof Tagged tagged ? tagged.value() : value;
        if (labels == null || labels instanceof Scalar scalar && scalar.isNull()) {
            return Map.of();
        }
        Entries<? extends Written> entries = Contents.entries(labels);
        if (entries == null) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_BAD_VALUE,
                            labels.origin(),
                            Messages.text("Labels.expectedMapping", Kinds.one(labels)))
                    .withPath(PATH)
                    .withHint(Messages.text("Labels.mappingHint")));
            return Map.of();
        }
        Map<String, Label> read = new LinkedHashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            String name = entries.key(i);
            Written label = entries.value(i);
            if (!Names.isName(name)) {
                problems.add(Problem.of(
                                ProblemCode.WORKSPACE_NAME,
                                entries.keyOrigin(i),
                                Messages.text("Labels.invalidName", name))
                        .withPath(PATH.child(name))
                        .withHint(Messages.text("Labels.nameHint")));
            } else if (!(label instanceof Scalar scalar && scalar.isNull())) {
                read.put(name, label(label, PATH.child(name), problems));
            }
        }
        return read;
    }

    private static Label label(Written written, KeyPath path, Problems problems) {
        Tag tag = written instanceof Tagged tagged ? tagged.tag() : null;
        boolean allowed = tag == Tag.APPEND || tag == Tag.REPLACE;
        Written label = allowed && written instanceof Tagged tagged ? tagged.value() : written;
        List<Scalar> values = new ArrayList<>();
        for (Written item : Contents.items(label)) {
            if (item instanceof Scalar scalar && !scalar.isNull()) {
                values.add(scalar);
            } else {
                String what = item instanceof Tagged tagged ? tagged.tag().toString() : Kinds.one(item);
                problems.add(Problem.of(
                                ProblemCode.WORKSPACE_BAD_VALUE,
                                item.origin(),
                                Messages.text("Labels.expectedScalar", what))
                        .withPath(path)
                        .withHint(Messages.text("Labels.scalarHint")));
            }
        }
        return new Label(values, Contents.isList(label) || tag == Tag.APPEND, tag == Tag.APPEND);
    }

    /** Merges a node's labels with those of its role. If both have a label, the node's wins, unless it appends. */
    public static Map<String, Label> join(Map<String, Label> ofRole, Map<String, Label> ofNode) {
        if (ofNode.isEmpty()) {
            return ofRole;
        }
        Map<String, Label> joined = new LinkedHashMap<>(ofRole);
        ofNode.forEach((name, label) -> joined.merge(name, label, Labels::over));
        return joined;
    }

    private static Label over(Label below, Label above) {
        List<Scalar> both = new ArrayList<>(below.values());
        both.addAll(above.values());
        return above.appends() ? new Label(both, true, false) : above;
    }

    /** The values without their locations, each once. {@link LabelMap} gives the single values of a list. */
    public static Map<String, String> texts(Map<String, Label> labels) {
        if (labels.isEmpty()) {
            return Map.of();
        }
        Map<String, String> texts = new LinkedHashMap<>();
        Map<String, List<String>> lists = new HashMap<>();
        Set<String> switches = new HashSet<>();
        labels.forEach((name, label) -> {
            if (label.list()) {
                List<String> values =
                        label.values().stream().map(Scalar::text).distinct().toList();
                lists.put(name, values);
                texts.put(name, String.join(",", values));
            } else if (!label.values().isEmpty()) {
                Scalar value = label.values().get(0);
                texts.put(name, value.text());
                if (value.word() || value.type() == Scalar.Type.BOOLEAN) {
                    switches.add(name);
                }
            }
        });
        return lists.isEmpty() && switches.isEmpty() ? texts : new LabelMap(texts, lists, switches);
    }
}
