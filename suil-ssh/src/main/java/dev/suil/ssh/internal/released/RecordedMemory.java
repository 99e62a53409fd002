package dev.suil.ssh.internal.released;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.internal.record.RunFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the missing state of a host with what the local run records say. The first release kept this state only in
 * its records. Without it, a diff could show a secret that an earlier apply wrote.
 */
public final class RecordedMemory {

    private final Set<String> secrets = new HashSet<>();
    private final Map<String, Set<String>> resources = new HashMap<>();
    private boolean allSecrets;
    private boolean allResources;

    private RecordedMemory() {}

    /** @throws dev.suil.SuilException if a record that is needed has a newer format */
    public static HostMemory of(Path workspace, String node) {
        RecordedMemory found = new RecordedMemory();
        for (Path run : RunFolders.newestFirst(workspace)) {
            Path file = run.resolve(node).resolve("record.json");
            try {
                if (Files.isRegularFile(file)) {
                    found.read(file);
                }
            } catch (IOException e) {
                // An older record may be readable.
            }
            if (found.allSecrets && found.allResources) {
                break;
            }
        }
        return new HostMemory(Map.of(), found.resources, found.secrets, Map.of(), false);
    }

    private void read(Path file) throws IOException {
        byte[] json = Files.readAllBytes(file);
        StoredFormat format = StoredFormat.of(json);
        format.check(file.toString());
        boolean success = false;
        @Nullable Set<String> listed = null;
        Set<String> written = Set.of();
        Map<String, Set<String>> declared = new HashMap<>();
        try (JsonParser parser = StoredFormat.json().createParser(json)) {
            parser.nextToken();
            for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                parser.nextToken();
                switch (key) {
                    case "result" -> success = NodeRecord.SUCCESS.contains(parser.getText());
                    case "secrets" -> listed = strings(parser);
                    case "planned" -> written = withSecretChange(parser);
                    case "resources" -> {
                        for (String module = parser.nextFieldName(); module != null; module = parser.nextFieldName()) {
                            parser.nextToken();
                            declared.put(module, strings(parser));
                        }
                    }
                    default -> parser.skipChildren();
                }
            }
        }
        if (!allSecrets) {
            secrets.addAll(listed == null ? written : listed); // format 1 has no list
            allSecrets = listed != null;
        }
        // After format 0, a host without state is usually a new installation, and its old resources are gone.
        if (success && !allResources && listed != null && format.suil() == null) {
            resources.putAll(declared);
        }
        allResources |= success;
    }

    private static Set<String> strings(JsonParser list) throws IOException {
        Set<String> strings = new HashSet<>();
        for (String text = list.nextTextValue(); text != null; text = list.nextTextValue()) {
            strings.add(text);
        }
        return strings;
    }

    private static Set<String> withSecretChange(JsonParser planned) throws IOException {
        Set<String> found = new HashSet<>();
        String resource = "";
        while (planned.getParsingContext().getNestingDepth() > 1) {
            @Nullable String key = planned.nextFieldName();
            if ("resource".equals(key)) {
                planned.nextToken();
                resource = planned.getText();
            } else if ("secret".equals(key) && planned.nextToken() == JsonToken.VALUE_TRUE) {
                found.add(resource);
            }
        }
        return found;
    }
}
