package dev.suil.internal.importer.inventory;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The playbooks in one folder.
 *
 * @param found whether the folder has any
 * @param groups the names after {@code hosts:} in their plays
 * @param settings the variables and logins that plays set: each file of variables is listed once
 */
record Playbooks(Path folder, boolean found, Set<String> groups, Map<String, Setting> settings) {

    /** The keys of a play that set variables or the login. */
    private static final List<String> KEYS = List.of("vars", "vars_prompt", "remote_user", "port", "connection");

    /** A key of a play, or a file in its {@code vars_files}. */
    record Setting(Origin place, String key) {}

    static Playbooks in(Path folder, SourceFiles files) {
        Playbooks read = new Playbooks(folder, true, new TreeSet<>(), new LinkedHashMap<>());
        boolean found = false;
        for (Path file : Project.entries(folder)) {
            found |= YamlFiles.isYaml(SourceFiles.name(file)) && Files.isRegularFile(file) && read.add(file, files);
        }
        return new Playbooks(folder, found, read.groups, read.settings);
    }

    /** Adds the plays in {@code file}. Returns whether it is a playbook. */
    private boolean add(Path file, SourceFiles files) {
        Written root;
        try {
            if (SourceFiles.isTooLarge(file)) {
                return false;
            }
            byte[] bytes = Files.readAllBytes(file);
            root = YamlReader.readAnsible(bytes, files.shown(file)).root();
            String text = new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", ""); // also if it is UTF-16
            if (root == null && (text.contains("- hosts:") || text.contains("\n  hosts:"))) {
                files.invalidPlaybooks().add(Origin.file(files.shown(file)));
            }
        } catch (IOException e) {
            return false; // an unreadable file is not known to be a playbook
        }
        boolean plays = false;
        for (Value item : root instanceof Sequence list ? list.items() : List.<Value>of()) {
            if (item instanceof Mapping play) {
                Entries<Value> entries = play.entries();
                plays |= entries.has("hosts")
                        || entries.has("import_playbook")
                        || entries.has("ansible.builtin.import_playbook");
                add(entries);
            }
        }
        return plays;
    }

    private void add(Entries<Value> play) {
        // 'web:!old' and 'web:&prod' both target web.
        List<String> names = items(play.get("hosts"))
                .flatMap(name -> Stream.of(name.split("[\\s,:]+")))
                .filter(name -> !name.startsWith("!") && !name.startsWith("&"))
                .toList();
        groups.addAll(names);
        if (names.isEmpty() || names.equals(List.of("localhost"))) {
            return;
        }
        for (String key : KEYS) {
            if (play.has(key)) {
                Origin place = play.keyOrigin(play.indexOf(key));
                settings.put(place.toString(), new Setting(place, key));
            }
        }
        Value list = play.get("vars_files");
        for (Written file : list == null ? List.<Written>of() : Contents.items(list)) {
            settings.putIfAbsent(file.toString(), new Setting(file.origin(), "vars_files"));
        }
    }

    private static Stream<String> items(@Nullable Value value) {
        return Stream.ofNullable(value)
                .flatMap(one -> Contents.items(one).stream())
                .map(Object::toString);
    }
}
