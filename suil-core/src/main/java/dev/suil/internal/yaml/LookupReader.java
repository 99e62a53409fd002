package dev.suil.internal.yaml;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.LookupMarker.FormatPart;
import dev.suil.internal.support.data.LookupMarker.Ip;
import dev.suil.internal.support.data.LookupMarker.Literal;
import dev.suil.internal.support.data.LookupMarker.Placeholder;
import dev.suil.internal.support.data.LookupMarker.Self;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the mapping after {@code !LOOKUP}. Reports each mistake separately. */
final class LookupReader {

    private static final List<String> HOST_FACTS = Stream.concat(
                    Stream.of(
                            "hostname",
                            "fqdn",
                            "kernel",
                            "cpus",
                            "memory",
                            "addresses",
                            "virtualisation",
                            "init",
                            "mounts"),
                    Stream.of("address", "prefix", "gateway", "interface")
                            .flatMap(key -> Stream.of("ipv4." + key, "ipv6." + key)))
            .map(name -> "host." + name)
            .toList();

    private static final List<String> PLACEHOLDERS = List.of("value", "node", "role");

    private final FileProblems findings;
    private @Nullable KeyPath field;
    private String nodes = "*";
    private @Nullable String role;
    private Ip ip = Ip.ANY;
    private @Nullable List<FormatPart> format;
    private Self self = Self.INCLUDE;
    private boolean one;
    private boolean optional;
    private final Map<String, String> labels = new LinkedHashMap<>();
    private boolean sound = true;

    private LookupReader(FileProblems findings) {
        this.findings = findings;
    }

    /** Reads a marker. If it is not valid, reports that and returns null. */
    static @Nullable LookupMarker read(Written value, Origin place, FileProblems findings) {
        Entries<? extends Written> entries = Contents.entries(value);
        if (entries == null) {
            findings.add(
                    ProblemCode.LOOKUP_BAD_KEY,
                    place,
                    Messages.text("LookupReader.expectedMapping", Kinds.of(value)),
                    Messages.text("LookupReader.syntaxHint"));
            return null;
        }
        return new LookupReader(findings).read(entries, place);
    }

    private @Nullable LookupMarker read(Entries<? extends Written> entries, Origin place) {
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.key(i);
            findings.enter(key);
            if (!LookupMarker.KEYS.contains(key)) {
                refuse(
                        entries.keyOrigin(i),
                        Messages.text("LookupReader.unknownKey", Excerpt.of(key)),
                        Suggest.hint(key, LookupMarker.KEYS));
            } else if (key.equals("labels")) {
                labels(entries.value(i));
            } else if (entries.value(i) instanceof Scalar scalar && !scalar.isNull()) {
                take(key, scalar);
            } else {
                String kind = Kinds.one(entries.value(i));
                refuse(entries.value(i).origin(), Messages.text("LookupReader.expectedString", key, kind), null);
            }
            findings.leave();
        }
        boolean fact = entries.has("fact");
        if (fact && entries.has("field")) {
            refuse(place, Messages.text("LookupReader.fieldAndFact"), Messages.text("MappingBuilder.duplicateKeyHint"));
        } else if (!fact && !entries.has("field")) {
            refuse(place, Messages.text("LookupReader.missingField"), Messages.text("LookupReader.missingFieldHint"));
        }
        return sound && field != null
                ? new LookupMarker(field, nodes, role, ip, format, self, one, place, labels, optional, fact)
                : null;
    }

    private void take(String key, Scalar value) {
        switch (key) {
            case "field" -> field = field(value);
            case "nodes" -> nodes = notEmpty(key, value);
            case "role" -> role = notEmpty(key, value);
            case "ip" -> ip = word(key, value, Ip.values()).orElse(ip);
            case "self" -> self = word(key, value, Self.values()).orElse(self);
            case "format" -> format = format(value);
            case "fact" -> field = fact(value);
            case "optional" -> optional = isYes(key, value);
            default -> one = isYes(key, value);
        }
    }

    private @Nullable KeyPath field(Scalar value) {
        Optional<KeyPath> path = KeyPath.parse(value.text());
        if (path.isEmpty()) {
            refuse(
                    value.origin(),
                    Messages.text("LookupReader.invalidPath", Excerpt.of(value.text())),
                    Messages.text("LookupReader.pathHint"));
        }
        return path.orElse(null);
    }

    private @Nullable KeyPath fact(Scalar value) {
        KeyPath path = field(value);
        if (path != null && path.segments().get(0).equals("host")) {
            if (!HOST_FACTS.contains(value.text().replaceFirst("\\.[0-9]+$", ""))) {
                refuse(
                        value.origin(),
                        Messages.text("LookupReader.notFact", Excerpt.of(value.text())),
                        Suggest.hint(value.text(), HOST_FACTS));
            }
        } else if (path != null && path.segments().size() < 2) {
            refuse(
                    value.origin(),
                    Messages.text("LookupReader.notFact", Excerpt.of(value.text())),
                    Messages.text("LookupReader.factHint"));
        }
        return path;
    }

    private void labels(Written value) {
        Entries<? extends Written> entries = Contents.entries(value);
        String hint = Messages.text("LookupReader.labelsHint");
        if (entries == null) {
            refuse(value.origin(), Messages.text("Labels.expectedMapping", Kinds.one(value)), hint);
            return;
        }
        for (int i = 0; i < entries.size(); i++) {
            String key = "labels." + Excerpt.of(entries.key(i));
            Written label = entries.value(i);
            if (label instanceof Scalar scalar && !scalar.isNull()) {
                labels.put(entries.key(i), notEmpty(key, scalar));
            } else {
                refuse(label.origin(), Messages.text("LookupReader.expectedString", key, Kinds.one(label)), hint);
            }
        }
    }

    private String notEmpty(String key, Scalar value) {
        if (value.text().isEmpty()) {
            refuse(value.origin(), Messages.text("LookupReader.emptyValue", key), null);
        }
        return value.text();
    }

    /** Splits a format into literals and placeholders. A doubled brace is a literal one. Null if it is invalid. */
    private @Nullable List<FormatPart> format(Scalar value) {
        String format = value.text();
        List<FormatPart> parts = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        int at = 0;
        while (at < format.length()) {
            char c = format.charAt(at);
            if (c != '{' && c != '}') {
                literal.append(c);
                at++;
            } else if (at + 1 < format.length() && format.charAt(at + 1) == c) {
                literal.append(c);
                at += 2;
            } else if (c == '}') {
                refuse(
                        value.origin(),
                        Messages.text("LookupReader.unopenedBrace"),
                        Messages.text("LookupReader.closingBraceHint"));
                return null;
            } else {
                int close = format.indexOf('}', at);
                if (close < 0) {
                    refuse(
                            value.origin(),
                            Messages.text("LookupReader.unclosedBrace"),
                            Messages.text("LookupReader.openingBraceHint"));
                    return null;
                }
                String name = format.substring(at + 1, close);
                if (!PLACEHOLDERS.contains(name)) {
                    refuse(
                            value.origin(),
                            Messages.text("LookupReader.unknownPlaceholder", Excerpt.of(name)),
                            Suggest.hint(name, PLACEHOLDERS));
                    return null;
                }
                if (!literal.isEmpty()) {
                    parts.add(new Literal(literal.toString()));
                    literal.setLength(0);
                }
                parts.add(Placeholder.valueOf(name.toUpperCase(Locale.ROOT)));
                at = close + 1;
            }
        }
        if (!literal.isEmpty()) {
            parts.add(new Literal(literal.toString()));
        }
        return List.copyOf(parts);
    }

    private <E extends Enum<E>> Optional<E> word(String key, Scalar value, E[] choices) {
        List<String> words = Arrays.stream(choices)
                .map(choice -> choice.name().toLowerCase(Locale.ROOT))
                .toList();
        int at = words.indexOf(value.text());
        if (at < 0) {
            refuse(
                    value.origin(),
                    Messages.text(
                            "LookupReader.unknownChoice", key, String.join(", ", words), Excerpt.of(value.text())),
                    Suggest.didYouMean(value.text(), words).orElse(null));
            return Optional.empty();
        }
        return Optional.of(choices[at]);
    }

    private boolean isYes(String key, Scalar value) {
        Boolean word = Truth.ofWord(value.text());
        if (word == null) {
            refuse(value.origin(), Messages.text("LookupReader.expectedBoolean", Excerpt.of(value.text()), key), null);
        }
        return Boolean.TRUE.equals(word);
    }

    private void refuse(Origin place, String message, @Nullable String hint) {
        sound = false;
        findings.add(Problem.of(ProblemCode.LOOKUP_BAD_KEY, place, message).withHint(hint));
    }
}
