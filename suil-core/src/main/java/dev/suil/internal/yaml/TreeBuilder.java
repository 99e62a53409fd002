package dev.suil.internal.yaml;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;

/** Builds a file's data from the YAML library's events. Limits its depth and size. */
final class TreeBuilder {

    private static final int MAX_DEPTH = Contents.MAX_DEPTH;
    /** The maximum expanded size of all aliases in a file, in characters and nodes. This equals the file size limit. */
    private static final long MAX_ALIASED = Contents.MAX_EXPANDED;

    /**
     * The maximum number of values in a file, including aliases. No real file has this many, yet this many still need
     * little memory. Files for {@link BlockReader} never have more.
     */
    private static final int MAX_VALUES = 1 << 19;

    private final EventSource events;
    private final FileProblems findings = new FileProblems();
    private final TagReader tags;

    private final boolean ofAnsible;

    /** The anchors of the file so far. */
    private final Map<String, Anchored> anchors = new HashMap<>();
    /** The size of all nodes so far, with aliases expanded. A node adds its own size. */
    private long weight;

    private long aliased;
    private int values;
    /** How many levels of collections the last node contains. */
    private int height;

    /** @param spans receives the secrets in the file */
    TreeBuilder(EventSource events, TagSet tags, List<SecretSpan> spans) {
        this.events = events;
        this.tags = new TagReader(this, events, findings, tags, spans);

        this.ofAnsible = tags == TagSet.ANSIBLE;
    }

    ReadFile read() {
        try {
            events.next();
            Event first = events.next();
            if (first.getEventId() == Event.ID.StreamEnd) {
                return new ReadFile(nothing(events.fileStart()), findings.list());
            }
            Written root = node(events.next(), 0);
            refuseMore((DocumentEndEvent) events.next());
            return new ReadFile(root, findings.list());
        } catch (GiveUp e) {
            findings.addLast(e.problem());
            return new ReadFile(null, findings.list());
        }
    }

    private void refuseMore(DocumentEndEvent end) {
        Origin second;
        try {
            Event next = events.next();
            if (next.getEventId() == Event.ID.StreamEnd) {
                return;
            }
            second = events.start(next);
        } catch (GiveUp e) {
            @Nullable Origin place = e.problem().place();
            // Everything after '...' is a second document, even if the library cannot read it.
            if (!end.isExplicit() || place == null) {
                throw e;
            }
            second = place;
        }
        findings.add(
                ProblemCode.YAML_DOCUMENTS,
                second,
                Messages.text("TreeBuilder.secondDocumentStartsHere"),
                Messages.text("TreeBuilder.secondDocumentHint"));
    }

    /**
     * Reads the node that {@code event} starts.
     *
     * @param depth the number of collections around it
     */
    Written node(Event event, int depth) {
        if (++values > MAX_VALUES) {
            throw new GiveUp(Problem.of(
                            ProblemCode.YAML_LIMIT,
                            events.start(event),
                            Messages.text("TreeBuilder.tooManyValues", MAX_VALUES))
                    .withPath(findings.path())
                    .withHint(Messages.text("TreeBuilder.splitIntoSeveralFiles")));
        }
        if (event instanceof AliasEvent alias) {
            return alias(alias, depth);
        }
        NodeEvent node = (NodeEvent) event;
        if (node.getAnchor().isEmpty()) {
            return tags.node(node, depth);
        }
        String anchor = node.getAnchor().get().getValue();
        long before = weight;
        anchors.put(anchor, new Anchored(null, 0, 0));
        Written value = tags.node(node, depth);
        anchors.put(anchor, new Anchored(value, weight - before, height));
        return value;
    }

    /** Reads the node that {@code event} starts, without its tag and its anchor. */
    Written content(NodeEvent event, Origin place, int depth) {
        if (event instanceof ScalarEvent scalar) {
            Scalar.Type type = scalar.isPlain() ? ScalarTypes.of(scalar.getValue()) : Scalar.Type.TEXT;
            Scalar read = scalar(scalar, type, place);
            return ofAnsible && scalar.isPlain() ? Yaml11Scalars.of(read) : read;
        }
        if (depth >= MAX_DEPTH) {
            throw tooDeep(place);
        }
        return event instanceof SequenceStartEvent ? sequence(place, depth + 1) : mapping(place, depth + 1);
    }

    Scalar scalar(ScalarEvent event, Scalar.Type type, Origin place) {
        String text = event.getValue();
        if (event.isPlain()) {
            checkSpaces(text, place);
        }
        weight += 1 + text.length();
        height = 0;
        return new Scalar(type, text, place, event.isPlain() && event.getTag().isEmpty() && BareWords.is(text));
    }

    private Written sequence(Origin place, int depth) {
        List<Written> items = new ArrayList<>();
        int tallest = 0;
        weight++;
        for (Event event = events.next(); event.getEventId() != Event.ID.SequenceEnd; event = events.next()) {
            Written item = node(event, depth);
            items.add(item);
            tallest = Math.max(tallest, height);
        }
        height = tallest + 1;
        return Contents.list(items, place);
    }

    private Written mapping(Origin place, int depth) {
        MappingBuilder mapping = new MappingBuilder(findings);
        int tallest = 0;
        weight++;
        for (Event event = events.next(); event.getEventId() != Event.ID.MappingEnd; event = events.next()) {
            boolean merges = isMerge(event);
            Key key = key(event, depth);
            if (key == null) {
                node(events.next(), depth);
                continue;
            }
            weight += 1 + key.text().length();
            findings.enter(key.text());
            Written value = node(events.next(), depth);
            findings.leave();
            tallest = Math.max(tallest, height);
            if (merges) {
                mapping.merge(key.place(), value);
            } else {
                mapping.add(key.text(), key.place(), value);
            }
        }
        height = tallest + 1;
        return mapping.build(place);
    }

    private Written alias(AliasEvent alias, int depth) {
        Origin place = events.start(alias);
        String name = alias.getAlias().getValue();
        String shown = Excerpt.of(name);
        Anchored anchored = anchors.get(name);
        if (anchored == null && name.endsWith(":") && anchors.get(name.substring(0, name.length() - 1)) != null) {
            throw new GiveUp(
                    Problem.of(ProblemCode.YAML_SYNTAX, place, Messages.text("TreeBuilder.colonInAlias", shown))
                            .withPath(findings.path())
                            .withHint(Messages.text("TreeBuilder.colonInAliasHint")));
        }
        if (anchored == null) {
            findings.add(
                    ProblemCode.YAML_SYNTAX,
                    place,
                    Messages.text("TreeBuilder.unknownAnchor", shown),
                    Suggest.nearest(name, anchors.keySet())
                            .map(near -> Messages.text("Suggest.didYouMean", "*" + near))
                            .orElse(Messages.text("TreeBuilder.anchorHint")));
            return placeholder(place);
        }
        Written value = anchored.value();
        if (value == null) {
            throw new GiveUp(
                    Problem.of(ProblemCode.YAML_LIMIT, place, Messages.text("TreeBuilder.recursiveAnchor", shown))
                            .withPath(findings.path())
                            .withHint(Messages.text("TreeBuilder.inlineAliasHint", shown)));
        }
        if (depth + anchored.height() > MAX_DEPTH) {
            throw tooDeep(place);
        }
        weight += anchored.weight();
        aliased += anchored.weight();
        if (aliased > MAX_ALIASED) {
            throw new GiveUp(Problem.of(ProblemCode.YAML_LIMIT, place, Messages.text("TreeBuilder.aliasesTooLarge"))
                    .withHint(Messages.text("TreeBuilder.aliasesTooLargeHint")));
        }
        height = anchored.height();
        return value;
    }

    /** The replacement for a value that cannot be read: an empty value, because it can be merged with any other. */
    Scalar placeholder(Origin place) {
        height = 0;
        return nothing(place);
    }

    private static Scalar nothing(Origin place) {
        return new Scalar(Scalar.Type.NULL, "", place);
    }

    private static GiveUp tooDeep(Origin place) {
        return new GiveUp(Problem.of(ProblemCode.YAML_LIMIT, place, Messages.text("TreeBuilder.tooDeep", MAX_DEPTH))
                .withHint(Messages.text("TreeBuilder.flattenData")));
    }

    /**
     * The value of an anchor.
     *
     * @param value null while it is being read, because an alias to it would contain itself
     * @param weight its size when expanded, in characters and nodes
     * @param height how many levels of collections it contains
     */
    private record Anchored(@Nullable Written value, long weight, int height) {}

    /** The key of a mapping is always a string, even if it looks like a number. */
    private record Key(String text, Origin place) {}

    /** Whether {@code event} is the merge key {@code <<}. In quotes it is an ordinary key. */
    private static boolean isMerge(Event event) {
        return event instanceof ScalarEvent scalar
                && scalar.isPlain()
                && scalar.getTag().orElse(TagReader.MERGE_KEY).equals(TagReader.MERGE_KEY)
                && scalar.getValue().equals(MappingBuilder.MERGE_KEY);
    }

    /** Reads the key that {@code event} starts. If it is not valid, reports that and returns null. */
    private @Nullable Key key(Event event, int depth) {
        if (event instanceof ScalarEvent scalar
                && (scalar.getTag().isEmpty() || isMerge(scalar))
                && scalar.getAnchor().isEmpty()) {
            Origin place = events.start(scalar);
            if (scalar.isPlain()) {
                if (scalar.getValue().isEmpty()) {
                    refuse(place, Messages.text("TreeBuilder.keyEmpty"), Messages.text("TreeBuilder.emptyKeyHint"));
                    return null;
                }
                checkSpaces(scalar.getValue(), place);
            }
            return new Key(scalar.getValue(), place);
        }
        @Nullable String tag = events.tag(event);
        boolean tagged = tag != null;
        Origin place = events.start(event);
        if (tagged) {
            place = events.tagPlace();
        } else if (event instanceof NodeEvent node && !(node.getEventId() == Event.ID.Alias)) {
            place = events.contentPlace(node);
        }
        if (tagged && tags.isOwn(tag)) {
            node(event, depth);
            refuse(
                    place,
                    Messages.text("TreeBuilder.notAllowedOnKey", tag),
                    Messages.text("TreeBuilder.putTagBeforeValue"));
            return null;
        }
        Written key = node(event, depth);
        if (key instanceof Scalar scalar) {
            return new Key(scalar.text(), place);
        }
        if (event.getEventId() == Event.ID.MappingStart && events.inFlow()) {
            refuse(place, Messages.text("TreeBuilder.bracesWithoutQuotes"), Messages.text("TreeBuilder.quoteBraces"));
            return null;
        }
        refuse(
                place,
                Messages.text("TreeBuilder.invalidKey", Kinds.one(key)),
                Messages.text("TreeBuilder.quoteIfString"));
        return null;
    }

    private void refuse(Origin place, String message, String hint) {
        findings.add(ProblemCode.YAML_BAD_KEY, place, message, hint);
    }

    /** Reports unquoted text that has a special space, such as U+00A0, at its start or end, or after a leading dash. */
    private void checkSpaces(String text, Origin place) {
        int length = text.length();
        if (length == 0) {
            return;
        }
        char found = special(text.charAt(0));
        if (found == 0) {
            found = special(text.charAt(length - 1));
        }
        if (found == 0 && length > 1 && text.charAt(0) == '-') {
            found = special(text.charAt(1));
        }
        if (found != 0) {
            findings.add(
                    ProblemCode.YAML_SYNTAX,
                    place,
                    String.format(Locale.ROOT, Messages.text("TreeBuilder.specialSpace"), (int) found),
                    Messages.text("TreeBuilder.specialSpaceHint"));
        }
    }

    private static char special(char c) {
        return c > 0x7F && Character.isSpaceChar(c) ? c : 0;
    }
}
