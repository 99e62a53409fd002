package dev.suil.internal.diff;

import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.Unknown;
import dev.suil.internal.validate.Rendered;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How each subject of a diff was declared in two revisions: what it read, and what is unknown about it. */
final class Traces {
    private final Rendered before;
    private final Rendered after;
    private final Map<String, List<OfflineHost.Trace>> old;
    private final Map<String, List<OfflineHost.Trace>> now;
    private final CopiedFiles copied;
    private final Set<String> all = new HashSet<>();

    /** The reads of the facts that the two revisions ask in different ways. */
    private final List<String> reasked = new ArrayList<>();

    /** The types of which only one revision has a resource with some unknown name. It can be any other of that type. */
    private final Set<String> renamed = new HashSet<>();

    Traces(Rendered before, Rendered after) {
        this.before = before;
        this.after = after;
        this.old = bySubject(before);
        this.now = bySubject(after);
        this.copied = new CopiedFiles(before, after);
        all.addAll(before.reads().all());
        all.addAll(after.reads().all());
        after.reads().questions().forEach((name, question) -> {
            if (!question.equals(before.reads().questions().getOrDefault(name, question))) {
                reasked.add("facts/" + name + "/");
            }
        });
        Stream.of(old, now)
                .forEach(side -> side.forEach((subject, traces) -> {
                    if (!(old.containsKey(subject) && now.containsKey(subject))
                            && traces.stream().anyMatch(trace -> !trace.named())) {
                        renamed.add(type(subject, old.containsKey(subject)));
                    }
                }));
    }

    private static String type(String subject, boolean old) {
        return subject.substring(0, subject.indexOf(' ') + 1) + old;
    }

    private static Map<String, List<OfflineHost.Trace>> bySubject(Rendered rendered) {
        Map<String, List<OfflineHost.Trace>> traces = new LinkedHashMap<>();
        for (OfflineHost.Trace trace : rendered.host().traces()) {
            Set<String> subjects = trace.handler() != null
                    ? Set.of("handler " + trace.handler())
                    : trace.resources().stream()
                            .flatMap(one -> ResourceComparison.singles(one).stream())
                            .map(one -> one.resource().id().toString())
                            .collect(Collectors.toCollection(LinkedHashSet::new));
            subjects.forEach(subject ->
                    traces.computeIfAbsent(subject, any -> new ArrayList<>()).add(trace));
        }
        return traces;
    }

    private Stream<OfflineHost.Trace> of(String subject) {
        return Stream.of(old, now).flatMap(side -> side.getOrDefault(subject, List.of()).stream());
    }

    /** What was read to declare {@code subject}; for the module as a whole, everything. */
    Set<String> reads(String subject) {
        return copied.reads(
                subject,
                old.containsKey(subject) || now.containsKey(subject)
                        ? of(subject).map(OfflineHost.Trace::reads).toList()
                        : List.of(all));
    }

    Set<String> readsAndItems(String subject, LayerEdits code) {
        Set<String> reads = new HashSet<>(reads(subject));
        for (boolean isOld : List.of(true, false)) {
            (isOld ? old : now)
                    .getOrDefault(subject, List.of()).stream()
                            // All resources of an item have its place.
                            .flatMap(trace -> Stream.ofNullable(
                                    trace.resources().isEmpty()
                                            ? null
                                            : trace.resources().get(0).place()))
                            .forEach(place -> reads.add(code.item(place.line(), isOld)));
        }
        return reads;
    }

    /** Whether a lookup may find the subject again, under a name that is not known. */
    boolean mayBeRenamed(String subject) {
        return !now.containsKey(subject)
                && renamed.contains(type(subject, false))
                && after.reads().readsUnknownData(reads(subject));
    }

    /** A field as it was rendered, with its {@link Unknown} parts. */
    CharSequence text(String subject, String field, boolean isOld) {
        return text(isOld ? old : now, subject, trace -> trace.fields().getOrDefault(field, ""));
    }

    /** Whether a host gets the subject in each revision that has it. */
    boolean isUnconditional(String subject) {
        return of(subject).allMatch(OfflineHost.Trace::isCertain);
    }

    /** Whether something was declared with an answer to another question. */
    boolean usesOtherQuestions() {
        return isReasked(all);
    }

    private boolean isReasked(Set<String> reads) {
        return reasked.stream()
                .anyMatch(fact -> reads.contains("facts/") || reads.stream().anyMatch(read -> read.startsWith(fact)));
    }

    /** Marks the differences that an unknown decides, and adds those that only the unknowns have. */
    List<FoundDifference> judge(String module, List<FoundDifference> differences) {
        if (!before.reads().metUnknown() && !after.reads().metUnknown() && reasked.isEmpty()) {
            return differences;
        }
        List<FoundDifference> judged = new ArrayList<>();
        Set<String> unchanged = new LinkedHashSet<>(now.keySet());
        unchanged.retainAll(old.keySet());
        for (FoundDifference one : differences) {
            String subject = one.subject();
            boolean first = unchanged.remove(subject);
            // An unknown name is already in the subject.
            List<ChangeRow> own = one.details().stream()
                    .filter(detail -> detail.from() != null || !subject.equals(detail.what() + " " + detail.to()))
                    .toList();
            if (own.isEmpty()
                    && !one.details().isEmpty()
                    && !judged.isEmpty()
                    && judged.get(judged.size() - 1).subject().equals(subject)) {
                continue;
            }
            FoundDifference full = one.withDetails(Stream.concat(
                            own.stream(), first ? detail(subject, "when", OfflineHost.Trace::guard) : Stream.empty())
                    .toList());

            add(
                    judged,
                    !isCertain(one)
                            ? full.doubted(reason(subject))
                            : isReasked(reads(subject))
                                    ? full.doubted(Messages.text("ModuleComparison.otherQuestions"))
                                    : unknownFields(subject).isEmpty() ? full : full.withDoubt(null));
        }
        for (String subject : unchanged) {
            List<ChangeRow> details = Stream.concat(
                            detail(subject, "when", OfflineHost.Trace::guard),
                            unknownFields(subject).stream()
                                    .flatMap(field -> detail(
                                            subject,
                                            field,
                                            trace -> trace.fields().getOrDefault(field, ""))))
                    .toList();
            if (!details.isEmpty()) {
                judged.add(
                        FoundDifference.plain(FoundDifference.Kind.CHANGED, module, subject, details, reason(subject)));
            }
        }
        return judged;
    }

    /** The known and the unknown fields of a resource are one difference if they are equally certain. */
    private void add(List<FoundDifference> all, FoundDifference next) {
        FoundDifference last = all.isEmpty() ? null : all.get(all.size() - 1);
        if (last != null
                && last.subject().equals(next.subject())
                && last.kind() == next.kind()
                && Objects.equals(last.doubt(), next.doubt())
                && now.getOrDefault(next.subject(), List.of()).size() == 1) {
            all.set(
                    all.size() - 1,
                    last.withDetails(Stream.concat(last.details().stream(), next.details().stream())
                            .toList()));
        } else {
            all.add(next);
        }
    }

    private String reason(String subject) {
        boolean own = of(subject).anyMatch(trace -> !trace.isCertain())
                || !unknownFields(subject).isEmpty();
        Set<String> read = own ? reads(subject) : all;
        return (after.reads().metUnknown() && !before.reads().readsUnknownData(read) ? after : before)
                .host()
                .reason(read);
    }

    private Set<String> unknownFields(String subject) {
        return of(subject)
                .flatMap(trace -> trace.fields().entrySet().stream())
                .filter(field -> field.getValue() instanceof Unknown)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<ChangeRow> detail(String subject, String what, Function<OfflineHost.Trace, CharSequence> part) {
        String from = text(old, subject, part).toString();
        String to = text(now, subject, part).toString();
        return ResourceFields.details(
                from.isEmpty() ? Map.of() : Map.of(what, from), to.isEmpty() ? Map.of() : Map.of(what, to))
                .stream();
    }

    private static CharSequence text(
            Map<String, List<OfflineHost.Trace>> side, String subject, Function<OfflineHost.Trace, CharSequence> part) {
        return Unknown.join(
                ", ",
                side.getOrDefault(subject, List.of()).stream()
                        .map(part)
                        .filter(text -> !text.isEmpty())
                        .toList());
    }

    private boolean isCertain(FoundDifference one) {
        String subject = one.subject();
        if (!old.containsKey(subject) && !now.containsKey(subject)) {
            return !subject.startsWith("order of ") || !order(old, now).equals(order(now, old));
        } else if (!of(subject).allMatch(OfflineHost.Trace::isCertain)) {
            return false;
        } else if (!old.containsKey(subject) || !now.containsKey(subject)) {
            boolean added = now.containsKey(subject);
            return !renamed.contains(type(subject, added))
                    && !(added ? before : after).reads().isIncomplete();
        }
        Set<String> unknown = unknownFields(subject);
        return unknown.isEmpty()
                || (one.kind() == FoundDifference.Kind.REMOVED && !unknown.contains("absent"))
                || one.details().stream()
                        .map(detail -> detail.what().split("\\.", 2)[0])
                        .anyMatch(field -> {
                            Function<OfflineHost.Trace, CharSequence> value =
                                    trace -> trace.fields().getOrDefault(field, "");
                            return Unknown.differ(text(old, subject, value), text(now, subject, value));
                        });
    }

    private List<String> order(Map<String, List<OfflineHost.Trace>> own, Map<String, List<OfflineHost.Trace>> other) {
        return own.keySet().stream()
                .filter(subject -> other.containsKey(subject) && of(subject).allMatch(OfflineHost.Trace::isCertain))
                .toList();
    }

    /** The named facts that the two revisions ask in different ways. */
    List<ChangeRow> otherQuestions() {
        Map<String, Object> was = new TreeMap<>();
        Map<String, Object> is = new TreeMap<>();
        after.reads().questions().forEach((name, question) -> {
            was.put("how facts." + name + " is read", before.reads().questions().getOrDefault(name, question));
            is.put("how facts." + name + " is read", question);
        });
        return ResourceFields.details(was, is);
    }
}
