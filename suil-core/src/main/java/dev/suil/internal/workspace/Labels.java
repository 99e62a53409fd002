package dev.suil.internal.workspace;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Tagged;
import dev.suil.data.Written;
import dev.suil.internal.data.Contents;
import dev.suil.internal.data.Kinds;
import dev.suil.internal.problem.Problems;
import dev.suil.internal.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the {@code labels} in a node or role file. */
public final class Labels {

    private static final KeyPath PATH = KeyPath.of("labels");

    private Labels() {}

    /** The value of a label, with its location. */
    public record Label(String text, Origin origin) {}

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
            } else if (!(label instanceof Scalar scalar)) {
                problems.add(Problem.of(
                                ProblemCode.WORKSPACE_BAD_VALUE,
                                label.origin(),
                                Messages.text("Labels.expectedScalar", Kinds.one(label)))
                        .withPath(PATH.child(name))
                        .withHint(Messages.text("Labels.scalarHint")));
            } else if (!scalar.isNull()) {
                read.put(name, new Label(scalar.text(), scalar.origin()));
            }
        }
        return read;
    }

    /** Merges a node's labels with those of its role. If both have a label, the node's wins. */
    public static Map<String, Label> join(Map<String, Label> ofRole, Map<String, Label> ofNode) {
        if (ofNode.isEmpty()) {
            return ofRole;
        }
        Map<String, Label> joined = new LinkedHashMap<>(ofRole);
        joined.putAll(ofNode);
        return joined;
    }

    /** The values without their locations. */
    public static Map<String, String> texts(Map<String, Label> labels) {
        if (labels.isEmpty()) {
            return Map.of();
        }
        Map<String, String> texts = new LinkedHashMap<>();
        labels.forEach((label, value) -> texts.put(label, value.text()));
        return texts;
    }
}
