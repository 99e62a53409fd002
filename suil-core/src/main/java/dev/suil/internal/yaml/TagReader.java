package dev.suil.internal.yaml;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;

/** Reads a node according to its tag. */
final class TagReader {

    private static final String PREFIX = "tag:yaml.org,2002:";

    private static final String NON_SPECIFIC = "!";
    /** YAML 1.1 has this tag for the key {@code <<}, and yq writes it. */
    static final String MERGE_KEY = PREFIX + "merge";

    private static final String LOOKUP = "!LOOKUP";

    private final TreeBuilder tree;
    private final EventSource events;
    private final FileProblems findings;
    private final TagSet known;
    private final SecretReader secrets;

    TagReader(TreeBuilder tree, EventSource events, FileProblems findings, TagSet known, List<SecretSpan> spans) {
        this.tree = tree;
        this.events = events;
        this.findings = findings;
        this.known = known;
        this.secrets = new SecretReader(tree, events, findings, spans);
    }

    /** Whether {@code tag} is a suil tag that is allowed in this file. */
    boolean isOwn(@Nullable String tag) {
        return tag != null
                && (tag.equals(TagSet.ENC)
                        || (known.holdsPlainSecrets() && tag.equals(TagSet.SECRET))
                        || (known.merges()
                                && (tag.equals(LOOKUP)
                                        || tag.equals(TagSet.ENV)
                                        || tag.equals(TagSet.REPLACING_REFERENCE)
                                        || tag.equals(ReferenceReader.TAG)
                                        || Tag.of(tag).isPresent())));
    }

    /** Reads the node that {@code event} starts, without its anchor. */
    Written node(NodeEvent event, int depth) {
        String tag = events.tag(event);
        if (tag == null) {
            Origin start = events.contentPlace(event);
            Written content = tree.content(event, start, depth);
            return event instanceof ScalarEvent scalar && !scalar.isPlain() && known != TagSet.ANSIBLE
                    ? Objects.requireNonNullElse(secrets.folded(scalar, start), content)
                    : content;
        }
        Origin place = events.tagPlace();
        if (tag.equals(NON_SPECIFIC) || known.marksString(tag)) {
            return event instanceof ScalarEvent scalar
                    ? tree.scalar(scalar, Scalar.Type.TEXT, place)
                    : tree.content(event, place, depth);
        } else if (tag.equals(TagSet.ENC)) {
            return secrets.encrypted(event, place, depth);
        } else if (tag.equals(TagSet.ENV) && known.readsEnvironment()) {
            return secrets.variable(event, place, depth);
        } else if (tag.equals(TagSet.SECRET) && known.holdsPlainSecrets()) {
            return secrets.plain(event, place, depth);
        } else if (isCore(tag)) {
            return core(tag, event, place, depth);
        } else if (known.merges()) {
            Optional<Tag> merge = Tag.of(tag);
            if (merge.isPresent()) {
                Written value =
                        events.hidesReference() ? reference(event, place, depth) : tree.content(event, place, depth);
                // yq writes the missing value of '{a: !delete }' as an empty string.
                boolean none = merge.get() == Tag.DELETE
                        && value instanceof Scalar scalar
                        && scalar.text().isEmpty();
                return new Tagged(merge.get(), none ? tree.placeholder(place) : value, place);
            } else if (tag.equals(TagSet.REPLACING_REFERENCE)) {
                return new Tagged(Tag.REPLACE, reference(event, place, depth), place);
            } else if (tag.equals(ReferenceReader.TAG)) {
                return reference(event, place, depth);
            } else if (tag.equals(LOOKUP)) {
                LookupMarker marker = LookupReader.read(tree.content(event, place, depth), place, findings);
                return marker == null ? tree.placeholder(place) : marker;
            }
        }
        reportUnknown(asWritten(tag), place);
        return tree.content(event, place, depth);
    }

    private Written reference(NodeEvent event, Origin place, int depth) {
        Written text = tree.content(event, place, depth);
        if (!(text instanceof Scalar scalar) || scalar.isNull()) {
            findings.add(ReferenceReader.bad(place, Messages.text("ReferenceReader.expectedString", Kinds.one(text))));
            return tree.placeholder(place);
        }
        Reference reference = ReferenceReader.read(scalar.text(), place, findings::add);
        return reference == null ? tree.placeholder(place) : reference;
    }

    private Written core(String tag, NodeEvent event, Origin place, int depth) {
        Optional<String> misfit = misfit(tag, event);
        if (misfit.isPresent()) {
            findings.add(ProblemCode.YAML_SYNTAX, place, misfit.get(), Messages.text("TagReader.invalidValueHint"));
            return tree.content(event, place, depth);
        }
        Scalar.Type type = type(tag);
        return event instanceof ScalarEvent scalar && type != null
                ? tree.scalar(scalar, type, place)
                : tree.content(event, place, depth);
    }

    private void reportUnknown(String tag, Origin place) {
        if (tag.equals(TagSet.SECRET)) {
            SecretReader.reportPlain(Messages.text("TagReader.unencryptedSecret"), place, findings);
            return;
        } else if (tag.equals(TagSet.ENV) && known != TagSet.ANSIBLE) {
            findings.add(
                    ProblemCode.YAML_UNKNOWN_TAG,
                    place,
                    Messages.text("TagReader.envNotHere"),
                    Messages.text("TagReader.envNotHereHint"));
            return;
        }
        List<String> tags = known.known();
        String shown = Excerpt.of(tag);
        String near = tags.stream()
                .filter(tag::equalsIgnoreCase)
                .findFirst()
                .or(() -> Suggest.nearest(tag, tags))
                .map(found -> Messages.text("Suggest.didYouMean", found) + " ")
                .orElse("");
        findings.add(
                ProblemCode.YAML_UNKNOWN_TAG,
                place,
                Messages.text("TagReader.tagNotKnown", shown),
                tag.equalsIgnoreCase("!vault")
                        ? Messages.text("TagReader.vault")
                        : Messages.text("TagReader.known", near, String.join(", ", tags)));
    }

    /** The tag as written in YAML: {@code !!int} for {@code tag:yaml.org,2002:int}. */
    private static String asWritten(String tag) {
        if (tag.startsWith(PREFIX)) {
            return "!!" + tag.substring(PREFIX.length());
        }
        return tag.startsWith("!") ? tag : "!<" + tag + ">";
    }

    private static boolean isCore(String tag) {
        return switch (asWritten(tag)) {
            case "!!str", "!!int", "!!float", "!!bool", "!!null", "!!map", "!!seq" -> true;
            default -> false;
        };
    }

    /** The type of a scalar with the core tag {@code tag}; null for a collection tag. */
    private static Scalar.@Nullable Type type(String tag) {
        return switch (asWritten(tag)) {
            case "!!str" -> Scalar.Type.TEXT;
            case "!!int" -> Scalar.Type.INTEGER;
            case "!!float" -> Scalar.Type.FLOAT;
            case "!!bool" -> Scalar.Type.BOOLEAN;
            case "!!null" -> Scalar.Type.NULL;
            default -> null;
        };
    }

    /** Explains why {@code tag} does not fit its value; empty if it does. */
    private static Optional<String> misfit(String tag, Event event) {
        boolean fits = switch (asWritten(tag)) {
            case "!!map" -> event instanceof MappingStartEvent;
            case "!!seq" -> event instanceof SequenceStartEvent;
            default -> event instanceof ScalarEvent scalar && fits(type(tag), scalar.getValue());
        };
        if (fits) {
            return Optional.empty();
        }
        String what = event instanceof ScalarEvent scalar
                ? "'" + Excerpt.of(scalar.getValue()) + "'"
                : event instanceof MappingStartEvent ? Messages.text("Kinds.mapping") : Messages.text("Kinds.list");
        return Optional.of(Messages.text("TagReader.invalidValue", what, asWritten(tag)));
    }

    private static boolean fits(Scalar.@Nullable Type type, String text) {
        Scalar.Type plain = ScalarTypes.of(text);
        return type == Scalar.Type.TEXT || type == plain || (type == Scalar.Type.FLOAT && plain == Scalar.Type.INTEGER);
    }
}
