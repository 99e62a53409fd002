package dev.suil.internal.importing.ansible;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The playbooks that use an inventory.
 *
 * @param folder their folder, which can have variables too; empty if there is none
 * @param groups the names after {@code hosts:} in their plays
 */
record Playbooks(Optional<Path> folder, Set<String> groups) {

    private static final int HIGHEST = 3;

    /** The playbooks in {@code folder}. */
    static Playbooks in(Path folder) {
        Set<String> groups = new TreeSet<>();
        boolean found = false;
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path file : entries.filter(entry -> entry.toString().matches(".*\\.ya?ml"))
                    .sorted()
                    .toList()) {
                found |= Files.isRegularFile(file) && addPlays(file, groups);
            }
        } catch (IOException e) {
            found = false; // an unreadable folder is treated as having no playbooks
        }
        return new Playbooks(found ? Optional.of(folder) : Optional.empty(), groups);
    }

    /** The playbooks nearest to an inventory: in {@code folder} or in a parent folder, up to the project root. */
    static Playbooks near(Path folder) {
        @Nullable Path next = folder;
        for (int i = 0; i < HIGHEST && next != null; i++) {
            Playbooks found = in(next);
            if (found.folder.isPresent()) {
                return found;
            }
            next = Files.exists(next.resolve(".git")) || Files.exists(next.resolve("ansible.cfg"))
                    ? null
                    : next.getParent();
        }
        return new Playbooks(Optional.empty(), Set.of());
    }

    /** Adds the groups targeted by the plays in {@code file}. Returns whether it is a playbook. */
    private static boolean addPlays(Path file, Set<String> groups) throws IOException {
        boolean plays = false;
        if (YamlReader.readAnsible(Files.readAllBytes(file), file.toString()).root() instanceof Sequence list) {
            for (Value item : list.items()) {
                if (item instanceof Mapping play) {
                    Entries<Value> entries = play.entries();
                    plays |= entries.has("hosts")
                            || entries.has("import_playbook")
                            || entries.has("ansible.builtin.import_playbook");
                    @Nullable Value hosts = entries.get("hosts");
                    List<Value> names = hosts instanceof Sequence several
                            ? several.items()
                            : Stream.ofNullable(hosts).toList();
                    // 'web:!old' and 'web:&prod' both target web.
                    names.stream()
                            .flatMap(name -> Stream.of(name.toString().split("[\\s,:]+")))
                            .filter(name -> !name.startsWith("!") && !name.startsWith("&"))
                            .forEach(groups::add);
                }
            }
        }
        return plays;
    }
}
