package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Map;

/** With {@code force: no}, Ansible gives the owner, group and mode only to a new file. suil would give them to any file. */
record InitialAttributes(Translation task, String path) {

    void apply() {
        Map<String, Object> attributes = task.takeAll("owner", "group", "mode");
        if (attributes.isEmpty()) {
            return;
        }
        GapException.throwIf(!Plain.isNo(task.fields.get("force")), Messages.text("InitialAttributes.gap"));
        String owner = Plain.text(attributes.get("owner"));
        if (Plain.text(attributes.get("mode")).matches("|0?644|u=rw,(g=r,o|go)=r")
                && owner.equals(attributes.get("group"))
                && task.user().equals(TaskUser.ROOT)
                && isInHomeOf(owner)) {
            // A file that this user creates has all three.
            task.fields.put("as", owner);
            return;
        }
        GapException.throwIf(
                Expressions.isComputed(path) || task.scope().play().items().anyMatch(this::mayCreateFile),
                Messages.text("InitialAttributes.gap"));
        String fact = task.fact("old" + path.replaceAll("\\W", "_"), Map.of("path", path));
        attributes.forEach(
                (field, value) -> task.fields.put(field, Expressions.applied(value, "if not " + fact + " else none")));
    }

    /** Whether the file is directly in the home of this user, whose primary group is their own. */
    private boolean isInHomeOf(String user) {
        PlayState play = task.scope().play();
        List<String> names = task.samples(user);
        List<Object> samples = Samples.of(List.of(user, path), task.scope());
        return !samples.isEmpty()
                && samples.stream()
                        .map(Plain::list)
                        .allMatch(pair -> KnownPaths.parent(Plain.text(pair.get(1)))
                                .equals(play.paths.homes.get(Plain.text(pair.get(0)))))
                && play.items()
                        .filter(item -> item.type().equals("user") && item.fields.containsKey("group"))
                        .filter(item -> names.stream().anyMatch(item.subjects::contains))
                        .allMatch(item -> Plain.text(item.fields.get("group")).equals(item.fields.get("user")));
    }

    /** The fact is read before the first change, so it would miss such a file. */
    private boolean mayCreateFile(DraftItem item) {
        return item.isGap()
                || item.subjects.contains(path)
                || switch (item.type()) {
                    case "package", "command", "git" -> true;
                    case "user" ->
                        task.scope().play().paths.homes.values().stream().anyMatch(this::isBelow);
                    case "directory" ->
                        item.fields.containsKey("source")
                                && item.subjects.stream().anyMatch(this::isBelow);
                    default -> false;
                };
    }

    private boolean isBelow(String folder) {
        return path.startsWith(folder + "/");
    }
}
