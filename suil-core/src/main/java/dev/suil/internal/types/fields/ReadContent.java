package dev.suil.internal.types.fields;

import dev.suil.resource.Bytes;
import dev.suil.resource.ModuleFiles;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The files of a module for one item. It remembers the content that the item's type has read. Not thread-safe. */
public final class ReadContent implements ForwardingFiles {

    private final ModuleFiles files;
    private final boolean job;
    private final Map<String, Bytes> read = new LinkedHashMap<>();

    public ReadContent(ModuleFiles files, boolean job) {
        this.files = files;
        this.job = job;
    }

    /** Whether {@code files} are those of a module that is loaded for a job. */
    public static boolean isJob(ModuleFiles files) {
        return files instanceof ReadContent own && own.job;
    }

    /** The content by its path in the module. Templates are rendered. */
    public Map<String, Bytes> read() {
        return read.isEmpty() ? Map.of() : Collections.unmodifiableMap(read);
    }

    /** Renders a template. The resource and its fields share the result, so it is in memory only once. */
    static Bytes rendered(ModuleFiles files, String name) {
        return files instanceof ReadContent own
                ? own.noted("templates/" + name, Bytes.of(own.files.template(name)))
                : Bytes.of(files.template(name));
    }

    private Bytes noted(String path, Bytes content) {
        read.put(path, content);
        return content;
    }

    @Override
    public byte[] moduleFile(String name) {
        byte[] content = files.moduleFile(name);
        read.put("files/" + name, Bytes.of(content));
        return content;
    }

    @Override
    public Bytes moduleBytes(String name) {
        return noted("files/" + name, files.moduleBytes(name));
    }

    @Override
    public String template(String name) {
        String text = files.template(name);
        read.put("templates/" + name, Bytes.of(text));
        return text;
    }

    @Override
    public ModuleFiles files() {
        return files;
    }
}
