package dev.suil.internal.state.ledger;

import dev.suil.data.Origin;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.data.ValueDigest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.EditedFields;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.file.Downloads;
import dev.suil.internal.types.file.PathNote;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.source.ArchiveRemoval;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the {@link UnreadableFields} of a node's items with the digests in its ledger. */
public final class RecordedFields {

    /** The name of the digest of {@link UnreadableFields#subject}. No field has it. */
    private static final String SUBJECT = "_";

    private static final int DIGITS = 16;

    private final List<Edit> edits = new ArrayList<>();

    private final Ledger ledger;
    /** The files that have another address, and no checksum. */
    private final Map<ResourceId, Moved> moved = new HashMap<>();

    /** The archives without a record under their id. Another archive's step can replace the record of their folder. */
    private final List<ResourceId> unrecorded = new ArrayList<>();

    /** @param digest the fact about the file on the host */
    private record Moved(LedgerEntry entry, Fact<FileKey, FileState> digest) {

        /** Empty if there is no file. */
        String found(Facts facts) {
            return facts.has(digest) ? PathNote.digest(facts.get(digest).sha256()) : "";
        }

        boolean hasChanged(Facts facts) {
            return !entry.download().isEmpty()
                    && !found(facts).isEmpty()
                    && !entry.allWritten().contains(found(facts));
        }

        Downloads.Old old(Facts facts) {
            return new Downloads.Old(entry.allWritten(), entry.allWritten().contains(found(facts)));
        }
    }

    /** @param comparable whether the fields were about the same subject */
    private record Edit(Desired.Item item, UnreadableFields now, List<String> fields, boolean comparable) {}

    public RecordedFields(Ledger ledger, List<Desired> desired) {
        this.ledger = ledger;
        Set<String> declared = new HashSet<>();
        desired.forEach(module ->
                module.resources().forEach(item -> declared.add(item.id().toString())));
        Map<String, List<Map<String, String>>> recorded = new HashMap<>();
        for (LedgerEntry entry : ledger.entries()) {
            Map<String, String> fields = entry.fields();
            // An archive that is alone again has a newer record.
            if (fields != null && !(entry.leftover() && entry.removal().kind().equals(ArchiveRemoval.KIND))) {
                recorded.computeIfAbsent(entry.resource(), any -> new ArrayList<>())
                        .add(fields);
                if (!declared.contains(entry.resource()) && fields.containsKey(SUBJECT)) {
                    recorded.computeIfAbsent(renamed(entry.applied().module(), fields), any -> new ArrayList<>())
                            .add(fields);
                }
            }
        }
        for (Desired module : desired) {
            for (Desired.Item item : module.touched() ? module.resources() : List.<Desired.Item>of()) {
                UnreadableFields.toName(item.applied(), module.ready())
                        .ifPresent(now -> compare(module, item, now, recorded));
            }
        }
        findMoved(ledger);
    }

    private void findMoved(Ledger ledger) {
        Map<String, Desired.Item> items = new HashMap<>();
        edits.stream()
                .filter(edit -> edit.fields().contains(UnreadableFields.URL)
                        && edit.now().enforced().contains(UnreadableFields.URL))
                .forEach(edit -> items.put(edit.item().id().toString(), edit.item()));
        for (LedgerEntry entry : ledger.entries()) {
            Desired.Item item = items.get(entry.resource());
            if (item != null) {
                Downloads.digestOf(item.applied()).ifPresent(digest -> moved.put(item.id(), new Moved(entry, digest)));
            }
        }
    }

    /** Whether the host has had {@code item} with the same fields. */
    public boolean isUnchanged(Desired.Item item) {
        String id = item.id().toString();
        return ledger.entries().stream()
                .filter(entry -> entry.resource().equals(id) && !entry.leftover())
                .anyMatch(entry -> entry.fields() == null || entry.fields().equals(of(item)));
    }

    /** The facts that {@link #into} needs. */
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>();
        moved.values().forEach(file -> reads.add(file.digest()));
        return reads;
    }

    private boolean staysChanged(Edit edit, Facts facts) {
        Moved file = moved.get(edit.item().id());
        return file != null && file.hasChanged(facts);
    }

    /** The words of a command are its name, so an edited one is known only by its subject. */
    private static String renamed(String module, Map<String, String> fields) {
        return module + "\0" + fields.get(SUBJECT);
    }

    /** An item can have several objects, and some of them from earlier applies. It is edited if none has its values. */
    private void compare(
            Desired module, Desired.Item item, UnreadableFields now, Map<String, List<Map<String, String>>> recorded) {
        List<Map<String, String>> all = recorded.get(item.id().toString());
        if (all == null && item.id().type().equals("command")) {
            all = recorded.get(renamed(module.module(), of(item)));
        }
        // The record of a folder can be that of another archive, so it causes no remark.
        boolean own = all != null || !item.id().type().equals("archive");
        if (!own && BuiltInResource.innermost(item.declared().resource()) instanceof ArchiveResource archive) {
            all = recorded.get(archive.otherId().toString());
            unrecorded.add(archive.id());
        }
        Stream.ofNullable(all)
                .flatMap(List::stream)
                .map(old -> new Edit(
                        item,
                        now,
                        now.edited(
                                        old.keySet(),
                                        field -> matches(
                                                old.get(field), now.values().get(field)))
                                .filter(field -> !field.equals(SUBJECT) && !field.equals(StatedFields.KEY))
                                .toList(),
                        own && matches(old.get(SUBJECT), now.subject().isEmpty() ? null : now.subject())))
                .min(Comparator.comparingInt(edit -> edit.fields().size()))
                .filter(edit -> !edit.fields().isEmpty())
                .ifPresent(edits::add);
    }

    /** The digests for the ledger, and the {@link StatedFields}. That of a secret is salted with its public form. */
    public static Map<String, String> of(Desired.Item item) {
        Optional<UnreadableFields> applied = UnreadableFields.of(item.applied());
        String stated = StatedFields.of(item).collect(Collectors.joining(" "));
        Map<String, String> names = stated.isEmpty() ? Map.of() : Map.of(StatedFields.KEY, stated);
        if (applied.isEmpty()) {
            return names;
        }
        UnreadableFields shown = UnreadableFields.of(item.declared().resource()).orElseGet(applied::get);
        Map<String, String> digests = new TreeMap<>(names);
        applied.get().values().forEach((field, value) -> {
            Object open = shown.values().getOrDefault(field, "");
            digests.put(field, value.equals(open) ? digest(value) : salted(digest(open), value));
        });
        if (!shown.subject().isEmpty()) {
            digests.put(SUBJECT, digest(shown.subject()));
        }
        return digests;
    }

    /** Like {@link #of}, for an item that has not acted on its enforced fields. */
    public static Map<String, String> keepingSource(Map<String, String> old, Desired.Item item) {
        Map<String, String> digests = new TreeMap<>(of(item));
        UnreadableFields.of(item.applied())
                .ifPresent(now ->
                        now.enforced().forEach(field -> digests.compute(field, (same, any) -> old.get(field))));
        return digests;
    }

    private static boolean matches(@Nullable String stored, @Nullable Object value) {
        if (stored == null || value == null) {
            return stored == null && value == null;
        }
        int colon = stored.indexOf(':');
        return stored.equals(colon < 0 ? digest(value) : salted(stored.substring(0, colon), value));
    }

    private static String salted(String salt, Object value) {
        return salt + ":" + digest(List.of(salt, value));
    }

    private static String digest(Object value) {
        return ValueDigest.of(value).substring(0, DIGITS);
    }

    /** Adds the {@link EditedFields} and {@link Downloads} to the facts of a host. */
    public Facts into(Facts facts) {
        return into(facts, facts);
    }

    /** @param first the facts of the first plan. What it has decided about a download holds for the whole apply */
    public Facts into(Facts facts, Facts first) {
        Map<Fact<?, ?>, Object> edited = new HashMap<>();
        unrecorded.stream().map(EditedFields::of).filter(first::has).forEach(fact -> edited.put(fact, first.get(fact)));
        for (Edit edit : edits) {
            ResourceId id = BuiltInResource.innermost(edit.item().applied()).id();
            Moved file = moved.get(edit.item().id());
            Facts judged = file != null && first.has(file.digest()) ? first : facts;
            if (staysChanged(edit, judged)) {
                continue;
            } else if (file != null) {
                edited.put(Downloads.of(id), file.old(judged));
            }
            edited.put(
                    EditedFields.of(id),
                    edit.fields().stream()
                            .filter(edit.now().enforced()::contains)
                            .toList());
        }
        return facts.with(edited);
    }

    /** A sentence for each item whose edit {@code plan} does not make. */
    public List<String> withoutEffect(NodeWork plan, Facts facts) {
        Map<ResourceId, PlannedResource> steps = new HashMap<>();
        if (!edits.isEmpty()) {
            plan.resources().forEach(step -> steps.put(step.id(), step));
        }
        List<String> notes = new ArrayList<>();
        for (Edit edit : edits) {
            PlannedResource step = steps.get(edit.item().id());
            Origin place = edit.item().declared().place();
            UnreadableFields now = edit.now();
            List<String> idle = now.idle(edit.fields()).stream()
                    .filter(field ->
                            step == null ? !now.partly().containsKey(field) : !now.actsIn(step.changes(), field))
                    .toList();
            String name = edit.item().id() + (place == null ? "" : " (" + place + ")") + ": ";
            if (staysChanged(edit, facts)) {
                notes.add(
                        name + Messages.text("UnreadableFields.noEffect", "'url'", Messages.text("Downloads.changed")));
            } else if (edit.comparable() && !idle.isEmpty()) {
                notes.add(name + now.noEffect(idle));
            }
        }
        return notes;
    }
}
