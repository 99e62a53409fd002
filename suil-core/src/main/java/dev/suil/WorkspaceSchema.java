package dev.suil;

import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.schema.EditorSchemas;
import dev.suil.internal.schema.KnownNames;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Surroundings;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** The JSON Schema for one kind of workspace file, for editors. The methods flush the stream, which stays open. */
public final class WorkspaceSchema {

    private final String name;

    private WorkspaceSchema(String name) {
        this.name = name;
    }

    /** The names of all schemas, such as {@code role}. */
    public static List<String> names() {
        return EditorSchemas.NAMES;
    }

    /**
     * The schema with one of the {@link #names}.
     *
     * @throws SuilException for any other name
     */
    public static WorkspaceSchema named(String name) {
        if (!names().contains(name)) {
            throw Rejections.usage(Messages.text("WorkspaceSchema.noSchema", name), Suggest.hint(name, names()));
        }
        return new WorkspaceSchema(name);
    }

    /** The files that the schema describes. */
    public String files() {
        return EditorSchemas.files(name);
    }

    /** Writes the schema for any workspace. */
    public void write(OutputStream out) throws IOException {
        writeWith(KnownNames.NONE, TypeRecord.installed(), out);
    }

    /**
     * Writes the schema with the roles and modules of {@code workspace}.
     *
     * @throws SuilException if a module's schema is invalid
     */
    public void write(OpenWorkspace workspace, OutputStream out) throws IOException {
        List<String> modules = List.copyOf(WorkspaceFacade.layered(workspace).moduleNames());
        Surroundings surroundings = WorkspaceFacade.layered(workspace).surroundings();
        writeWith(
                new KnownNames(
                        workspace.roles(),
                        modules,
                        ModuleSchemas.read(WorkspaceFacade.layered(workspace), modules),
                        true),
                TypeRecord.installed(surroundings.loader(), surroundings.types()),
                out);
    }

    private void writeWith(KnownNames known, List<TypeRecord> types, OutputStream out) throws IOException {

        JsonOutput.document(out, EditorSchemas.of(name, known, types));
    }
}
