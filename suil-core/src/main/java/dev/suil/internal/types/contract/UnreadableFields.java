package dev.suil.internal.types.contract;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a resource whose values suil cannot read back from the host. The ledger keeps their digests, so that suil
 * either applies an edit of such a field, or reports that the edit has no effect.
 *
 * @param subject what the fields are about, apart from the resource's id. With another one, they are not compared
 * @param values by the names of the fields that are set. They can be secrets
 * @param enforced the fields for whose new value the resource acts. Only their removal has no effect
 * @param partly the fields whose edit arrives only in part, each with what it misses and what to do
 * @param renewal what makes all fields act again if it changes; null if only the creation of the object does
 * @param advice why an edit has no effect, and what to do
 */
public record UnreadableFields(
        String subject,
        Map<String, Object> values,
        Set<String> enforced,
        Map<String, Message> partly,
        @Nullable Object renewal,
        Message advice) {

    public static final String URL = "url";
    public static final String CHECKSUM = "checksum";

    public static UnreadableFields atCreation(Message advice) {
        return new UnreadableFields("", Map.of(), Set.of(), Map.of(), null, advice);
    }

    public static UnreadableFields atAnyStep(Message advice, Object renewal) {
        return new UnreadableFields("", Map.of(), Set.of(), Map.of(), renewal, advice);
    }

    /** For a resource that fetches again from a new source. */
    public static UnreadableFields fetching(@Nullable Fetched source) {
        return atAnyStep(Message.join(), source == null ? "" : source.identity())
                .from(source);
    }

    public static Optional<UnreadableFields> of(Resource resource) {
        return resource instanceof Source own ? own.unreadableFields() : Optional.empty();
    }

    /** Like {@link #of}, without the commands of a ready module: users neither write those, nor can follow the advice. */
    public static Optional<UnreadableFields> toName(Resource resource, boolean ofReadyModule) {
        return ofReadyModule && resource.id().type().equals("command") ? Optional.empty() : of(resource);
    }

    public UnreadableFields about(String other) {
        return new UnreadableFields(other, values, enforced, partly, renewal, advice);
    }

    /** @param value null or false if the field is not set */
    public UnreadableFields with(String field, @Nullable Object value) {
        if (value == null || value.equals(false)) {
            return this;
        }
        Map<String, Object> all = new TreeMap<>(values);
        all.put(field, value);
        return new UnreadableFields(subject, all, enforced, partly, renewal, advice);
    }

    /** Like {@link #with}, for an {@link #enforced} field. */
    public UnreadableFields enforcing(String field, @Nullable Object value) {
        Map<String, Object> all = with(field, value).values;
        Set<String> names = new HashSet<>(enforced);
        names.add(field);
        names.retainAll(all.keySet());
        return new UnreadableFields(subject, all, names, partly, renewal, advice);
    }

    /** Adds the source of a download. With a digest, its address does not decide the content. */
    public UnreadableFields from(@Nullable Fetched source) {
        if (source == null) {
            return this;
        }
        return source.checksum().isEmpty() || source.isListed()
                ? enforcing(URL, source.identity())
                : enforcing(CHECKSUM, source.checksum()).with(URL, source.url());
    }

    /** Like {@link #with}, for a field that arrives {@link #partly}. */
    public UnreadableFields missing(Message missed, String field, @Nullable Object value) {
        Map<String, Message> all = new HashMap<>(partly);
        all.put(field, missed);
        return new UnreadableFields(subject, with(field, value).values, enforced, all, renewal, advice);
    }

    public UnreadableFields exceptFolders(String field, @Nullable Object value) {
        return missing(Message.of("UnreadableFields.folders"), field, value);
    }

    /** Whether a step with these changes uses the whole of a field. */
    public boolean actsIn(List<StepChange> changes, String field) {
        return (renewal != null && !partly.containsKey(field))
                || changes.stream().anyMatch(change -> change.aspect() == StepChange.Aspect.CREATION);
    }

    /** Those of the {@code edited} fields that start no step. */
    public List<String> idle(List<String> edited) {
        return edited.stream()
                .filter(field -> !enforced.contains(field) && !field.equals(CHECKSUM))
                .filter(field -> !(field.equals(URL) && values.containsKey(CHECKSUM) && edited.contains(CHECKSUM)))
                .toList();
    }

    /** The fields whose edit has no effect on a host that has {@code before}. */
    public List<String> idleSince(UnreadableFields before) {
        List<String> edited = edited(
                        before.values.keySet(), field -> Objects.equals(values.get(field), before.values.get(field)))
                .filter(field -> Objects.equals(renewal, before.renewal) || partly.containsKey(field))
                .toList();
        return subject.equals(before.subject) ? idle(edited) : List.of();
    }

    /** The fields whose edit makes the resource act, on a host that has the last of {@code old}. */
    public List<String> enforcedSince(List<Resource> old) {
        Map<String, Object> before =
                of(old.get(old.size() - 1)).map(UnreadableFields::values).orElse(Map.of());
        return edited(before.keySet(), name -> Objects.equals(before.get(name), values.get(name)))
                .filter(enforced::contains)
                .toList();
    }

    /** The fields that are set now or were set {@code before}, and are not the same. */
    public Stream<String> edited(Set<String> before, Predicate<String> isSame) {
        return Stream.concat(before.stream(), values.keySet().stream())
                .distinct()
                .sorted()
                .filter(isSame.negate());
    }

    /** Says which edits have no effect on a host that has {@code before}; empty if all have one. */
    public Optional<String> noEffectSince(Resource before) {
        return of(before).map(this::idleSince).filter(idle -> !idle.isEmpty()).map(this::noEffect);
    }

    public String noEffect(List<String> fields) {
        Map<Optional<Message>, String> named = fields.stream()
                .collect(Collectors.groupingBy(this::missed, LinkedHashMap::new, Collectors.joining("', '", "'", "'")));
        return named.entrySet().stream()
                .map(kind -> kind.getKey()
                        .map(missed -> Messages.text("UnreadableFields.noEffectOn", kind.getValue(), missed))
                        .orElseGet(() -> Messages.text("UnreadableFields.noEffect", kind.getValue(), advice)))
                .collect(Collectors.joining("; "));
    }

    private Optional<Message> missed(String field) {
        return field.equals(URL) && values.containsKey(CHECKSUM)
                ? Optional.of(Message.of("UnreadableFields.sameChecksum"))
                : Optional.ofNullable(partly.get(field));
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return values.keySet().toString();
    }

    /** A resource that can have such fields. */
    public interface Source extends BuiltInResource {

        /** Its fields that no reading of the host can judge. */
        Optional<UnreadableFields> unreadableFields();
    }
}
