package dev.suil.internal.importer;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.ImportedInventory;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.importer.playbook.ImportedModule;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link ImportedInventory}.
 *
 * @param drafts whether the import had playbooks
 * @param undrafted the modules that the remaining roles would become
 * @param blocking the gaps of both kinds of module that the data of a node reaches
 */
public record ImportResult(
        List<String> written,
        Map<String, Integer> roles,
        Map<String, List<String>> labels,
        List<ImportedInventory.Note> notes,
        boolean drafts,
        List<ImportedModule> drafted,
        List<ImportedModule> undrafted,
        Set<ImportedModule.Gap> blocking,
        boolean added)
        implements ImportedInventory {

    public record Remark(String message, String hint, Origin place, KeyPath path, String file, boolean blocking)
            implements ImportedInventory.Note {}

    public ImportResult {
        written = List.copyOf(written);
        roles = Collections.unmodifiableMap(new TreeMap<>(roles));
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        notes = List.copyOf(notes);
        drafted = List.copyOf(drafted);
        undrafted = List.copyOf(undrafted);
        blocking = Set.copyOf(blocking);
    }

    /** Returns a copy whose first notes are the gaps of the drafted modules. */
    public ImportResult withGapsAsNotes() {
        List<ImportedInventory.Note> all = Stream.concat(
                        modules().stream().flatMap(module -> gaps(module).stream()), notes.stream())
                .toList();
        return new ImportResult(written, roles, labels, all, drafts, drafted, undrafted, blocking, added);
    }

    @Override
    public List<String> modules() {
        return drafted.stream().map(ImportedModule::name).toList();
    }

    @Override
    public List<String> remaining() {
        return undrafted.stream().map(ImportedModule::name).toList();
    }

    @Override
    public List<ImportedInventory.Note> gaps(String module) {
        return module(module).gaps().stream()
                .<ImportedInventory.Note>map(gap -> new Remark(
                        Messages.text("InventoryImport.gaps"),
                        gap.reason(),
                        gap.place(),
                        KeyPath.ROOT,
                        gap.target().file(),
                        blocking.contains(gap)))
                .toList();
    }

    @Override
    public int tasks(String module) {
        return module(module).tasks();
    }

    private ImportedModule module(String name) {
        return Stream.concat(drafted.stream(), undrafted.stream())
                .filter(module -> module.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the import has no module '" + name + "'"));
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(this::fields);
    }

    @Override
    public void write(OutputStream out) throws IOException {
        JsonOutput.object(out, this::fields);
    }

    private void fields(JsonGenerator json) throws IOException {
        RecordJson.field("written", written, json);
        json.writeArrayFieldStart("notes");
        for (ImportedInventory.Note note : notes) {
            json.writeStartObject();
            json.writeStringField("message", note.message());
            json.writeStringField("hint", note.hint());
            DirectoryJson.place(note.place(), json);
            json.writeStringField("path", note.path().toString());
            json.writeStringField("target", note.file());
            json.writeEndObject();
        }
        json.writeEndArray();
        if (drafts) {
            modules(json);
        }
    }

    private void modules(JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("modules");
        for (ImportedModule module : drafted) {
            json.writeStartObject();
            json.writeStringField("name", module.name());
            json.writeNumberField("tasks", module.tasks());
            json.writeArrayFieldStart("gaps");
            for (ImportedModule.Gap gap : module.gaps()) {
                json.writeStartObject();
                json.writeStringField("file", gap.place().file());
                json.writeNumberField("line", gap.place().line());
                json.writeStringField("reason", gap.reason());
                json.writeStringField("target", gap.target().file());
                json.writeNumberField("target_line", gap.target().line());
                json.writeBooleanField("blocking", blocking.contains(gap));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("remaining");
        for (ImportedModule module : undrafted) {
            json.writeStartObject();
            json.writeStringField("name", module.name());
            json.writeNumberField("tasks", module.tasks());
            json.writeNumberField("gaps", module.gaps().size());
            json.writeNumberField(
                    "blocking",
                    module.gaps().stream().filter(blocking::contains).count());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
