package dev.suil.internal.yaml;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.SyntaxProblems.Places;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.ParserException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.Scanner;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.TagToken;
import org.snakeyaml.engine.v2.tokens.Token;

/** Reads a file with the YAML library. Adds locations that its events lack, and converts its exceptions to problems. */
final class EventSource {

    private static final int SMALL = 2 * 1024;
    private static final int MEDIUM = 32 * 1024;
    private static final int LARGE = 1024 * 1024;
    private static final LoadSettings SMALL_SETTINGS = settings(SMALL);
    private static final LoadSettings MEDIUM_SETTINGS = settings(MEDIUM);
    private static final LoadSettings LARGE_SETTINGS = settings(LARGE);

    private final Places places;
    private final TagForms forms;
    private final RecordingScanner scanner;
    private final ParserImpl parser;
    private Optional<Mark> lastEnd = Optional.empty();
    private int indexReached = Integer.MAX_VALUE;
    /** The number of collections around the next event, counted from the outermost flow collection. */
    private int flowDepth;

    EventSource(SourceText source, TagForms forms) {
        this.places = new Places(source, forms.movesLines());
        this.forms = forms;
        String text = forms.masked(source.text());
        LoadSettings settings = settingsFor(text.length());
        scanner = new RecordingScanner(new ScannerImpl(settings, new StreamReader(settings, text)), forms);
        parser = new ParserImpl(settings, scanner);
    }

    /** Returns the next event. If the library throws, reading stops and a problem is reported. */
    Event next() {
        try {
            Event event = parser.next();
            lastEnd = event.getEndMark();
            if (event instanceof CollectionStartEvent collection) {
                flowDepth += flowDepth > 0 || collection.isFlow() ? 1 : 0;
            } else if (event instanceof CollectionEndEvent) {
                flowDepth -= flowDepth > 0 ? 1 : 0;
            }
            return event;
        } catch (RuntimeException e) {
            indexReached = SyntaxProblems.index(e);
            throw new GiveUp(new SyntaxProblems(places, lastEnd).of(e));
        }
    }

    /** Whether the last event is inside a flow collection. */
    boolean inFlow() {
        return flowDepth > 0;
    }

    /** The location where the text starts. */
    Origin fileStart() {
        return places.at(0);
    }

    Origin start(Event event) {
        return places.of(event.getStartMark());
    }

    /** The location of the tag that was read last. */
    Origin tagPlace() {
        return places.of(scanner.tag);
    }

    /** The location where the last node starts, if it has no tag. Skips the anchor. */
    Origin contentPlace(NodeEvent event) {
        if (event.getAnchor().isEmpty()) {
            return places.of(event.getStartMark());
        }
        return event instanceof ScalarEvent
                ? places.of(scanner.scalarMark().or(event::getStartMark))
                : places.of(scanner.nextMark());
    }

    /** The hidden form at the tag that was read last, or -1. */
    int form() {
        return scanner.tag.map(Mark::getIndex).map(forms::at).orElse(-1);
    }

    /** The resolved tag of the node that {@code event} starts; null if it has none. */
    @Nullable
    String tag(Event event) {
        @Nullable String tag = null;
        if (event instanceof ScalarEvent scalar) {
            tag = scalar.getTag().orElse(null);
        } else if (event instanceof CollectionStartEvent collection) {
            tag = collection.getTag().orElse(null);
        }
        if (tag == null) {
            return null;
        }
        int form = form();
        return form >= 0 && forms.isDelete(form) ? Tag.DELETE.toString() : tag;
    }

    /** Whether the tag that was read last is the first of {@code !replace !REF}. */
    boolean hidesReference() {
        int form = form();
        return form >= 0 && forms.isReplacingReference(form);
    }

    /** The index of a hidden form, in chars. */
    int start(int form) {
        return forms.start(form);
    }

    /** The index after a hidden form, in chars. */
    int end(int form) {
        return forms.end(form);
    }

    /** The range from the tag that was read last to the end of {@code event}, as two indexes in chars. */
    int[] tagged(Event event) {
        int from = scanner.tag.map(Mark::getIndex).orElse(0);
        int to = event.getEndMark().map(Mark::getIndex).orElse(from);
        return new int[] {places.offset(from), places.offset(to)};
    }

    /** The text between the tag that was read last and the scalar that {@code event} is; empty for a collection. */
    String afterTag(Event event) {
        Optional<Mark> from = scanner.tagEnd;
        Optional<Mark> to = event instanceof ScalarEvent ? scanner.scalarMark() : Optional.empty();
        return from.isEmpty() || to.isEmpty()
                ? ""
                : text(
                        places.offset(from.get().getIndex()),
                        places.offset(to.get().getIndex()));
    }

    /** The index after the last event, in chars. */
    int lastEnd() {
        return places.offset(lastEnd.map(Mark::getIndex).orElse(0));
    }

    /** The range of a scalar without a tag, after its anchor, as two indexes in chars. */
    int[] range(ScalarEvent event) {
        Optional<Mark> start = event.getAnchor().isEmpty() ? event.getStartMark() : scanner.scalarMark();
        int from = start.map(Mark::getIndex).orElse(0);
        int to = event.getEndMark().map(Mark::getIndex).orElse(from);
        return new int[] {places.offset(from), places.offset(to)};
    }

    /** The text from {@code from} to {@code to}, in chars. */
    String text(int from, int to) {
        return places.text(from, to);
    }

    /** The text between the brackets of a hidden secret. */
    String payload(int form) {
        return forms.payload(form);
    }

    /** The hidden forms that really are tags. */
    BitSet formsSeen() {
        return scanner.formsSeen;
    }

    /** The index at which the library failed, in code points; {@link Integer#MAX_VALUE} if it did not fail. */
    int indexReached() {
        return indexReached;
    }

    // The library copies the unfinished token each time it fills its buffer, so a small buffer makes long lines slow. A
    // large one makes small files slow, and needs four times its length in memory.
    private static LoadSettings settingsFor(int length) {
        if (length <= SMALL) {
            return SMALL_SETTINGS;
        }
        return length <= MEDIUM ? MEDIUM_SETTINGS : LARGE_SETTINGS;
    }

    private static LoadSettings settings(int bufferSize) {
        return LoadSettings.builder()
                .setBufferSize(bufferSize)
                .setCodePointLimit(Integer.MAX_VALUE)
                .build();
    }

    /**
     * Remembers positions that the parser's events lack: where the tag and the content of the last node start, and
     * which hidden forms are tags.
     */
    private static final class RecordingScanner implements Scanner {

        private final Scanner scanner;
        private final TagForms forms;
        /** The hidden forms that were read as tags. */
        private final BitSet formsSeen = new BitSet();
        /** The start of the last tag. */
        private Optional<Mark> tag = Optional.empty();

        private Optional<Mark> tagEnd = Optional.empty();
        private @Nullable Token scalar;

        RecordingScanner(Scanner scanner, TagForms forms) {
            this.scanner = scanner;
            this.forms = forms;
        }

        /** The start of the scalar after the last tag or anchor; empty if there is none. */
        Optional<Mark> scalarMark() {
            return scalar == null ? Optional.empty() : scalar.getStartMark();
        }

        /** The start of the next token. */
        Optional<Mark> nextMark() {
            return scanner.peekToken().getStartMark();
        }

        @Override
        public Token next() {
            Token token = scanner.next();
            token.getEndMark().ifPresent(RecordingScanner::refuseComment);
            switch (token.getTokenId()) {
                case Tag -> {
                    tag = token.getStartMark();
                    tagEnd = token.getEndMark();
                    scalar = null;
                    recordForm((TagToken) token);
                }
                case Anchor -> scalar = null;
                case Scalar -> scalar = token;
                default -> {}
            }
            return token;
        }

        // The library accepts '"text"#rest' as a string with a comment. YAML requires a space there, so it is probably
        // a mistake.
        private static void refuseComment(Mark end) {
            int[] buffer = end.getBuffer();
            int at = end.getPointer();
            if (at > 0 && at < buffer.length && buffer[at] == '#' && buffer[at - 1] > ' ') {
                throw new ParserException(Messages.text("EventSource.commentNeedsSpace"), Optional.of(end));
            }
        }

        private void recordForm(TagToken token) {
            if (token.getStartMark().isPresent()) {
                int form = forms.at(token.getStartMark().get().getIndex());
                if (form >= 0) {
                    formsSeen.set(form);
                }
            }
        }

        @Override
        public boolean hasNext() {
            return scanner.hasNext();
        }

        @Override
        public boolean checkToken(Token.ID... choices) {
            return scanner.checkToken(choices);
        }

        @Override
        public boolean checkToken(Token.ID choice) {
            return scanner.checkToken(choice);
        }

        @Override
        public Token peekToken() {
            return scanner.peekToken();
        }

        @Override
        public void resetDocumentIndex() {
            scanner.resetDocumentIndex();
        }
    }
}
