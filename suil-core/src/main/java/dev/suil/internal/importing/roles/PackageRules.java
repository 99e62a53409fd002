package dev.suil.internal.importing.roles;

import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Translates the tasks for packages and their sources. */
record PackageRules(Translation task) {

    void apply() {
        switch (task.rule.name()) {
            case "apt_repository" -> repository();
            case "apt_key" -> key();
            default -> packages();
        }
    }

    /** suil updates the index only when it needs it. So an update reaches the later packages of the play. */
    private void updateIndex(Map<String, Object> update) {
        if (!update.isEmpty()) {
            Map<String, Object> later = task.scope().play().indexUpdate;
            later.clear();
            later.putAll(Expressions.isComputed(update) ? Map.of("update_cache", true) : update);
            task.module.updatesIndex = true;
        }
    }

    private void packages() {
        Map<String, Object> update = task.takeAll("update_cache", "cache_valid_time");
        update.entrySet().removeIf(field -> Plain.isNo(field.getValue()));
        update.keySet().removeAll(update.containsKey("cache_valid_time") ? Set.of("update_cache") : Set.of());
        updateIndex(update);
        Map<String, Object> earlier = task.scope().play().indexUpdate;
        Map<String, Map<String, Object>> byRole = task.scope().play().draft.indexUpdates;
        if (!earlier.isEmpty() && !task.module.updatesIndex) {
            byRole.putIfAbsent(task.module.name, Map.copyOf(earlier));
        }
        if (!Boolean.TRUE.equals(task.fields.get("absent"))) {
            task.fields.putAll(
                    !update.isEmpty()
                            ? update
                            : task.module.updatesIndex ? earlier : byRole.getOrDefault(task.module.name, Map.of()));
        }
        String upgrade = task.take("upgrade");
        if ((!upgrade.isEmpty() && !Plain.isNo(upgrade))
                || (task.text("package").equals("*") && task.has("latest"))) {
            task.refuse(Expressions.isComputed(upgrade) || task.has("default_release"), "'upgrade'");
            task.add("upgrade", "all", task.takeAll("update_cache", "cache_valid_time", "autoremove"));
        } else if (task.has("package")) {
            task.refuse(!task.has("absent") && Plain.mayBeYes(task.fields.remove("autoremove")), "'autoremove'");
            named();
        } else if (Plain.mayBeYes(task.fields.get("autoremove"))) {
            task.refuse(
                    !task.task.module().equals("apt") || Expressions.isComputed(task.text("autoremove")),
                    "'autoremove'");
            task.add(
                    "command",
                    "DEBIAN_FRONTEND=noninteractive apt-get -y autoremove"
                            + (Plain.isYes(task.task.parameters().get("purge")) ? " --purge" : ""),
                    Map.of("only_if", "apt-get -s autoremove | grep -q ^Remv"));
        }
    }

    private void named() {
        if (task.samples(task.text("package")).stream().noneMatch(one -> one.matches(".*[=,].*"))) {
            task.unroll("package");
        }
        Object names = new SystemRules(task).list(Objects.requireNonNull(task.fields.remove("package")));
        List<Object> plain = new ArrayList<>();
        for (Object name : Plain.list(names)) {
            List<String> parts = name instanceof String text ? Expressions.split(text, "(?<![<>])=") : List.of();
            if (parts.size() == 2) {
                Map<String, Object> fields = Plain.fields("version", parts.get(1));
                fields.putAll(task.fields);
                task.add("package", parts.get(0), fields);
            } else {
                plain.add(name);
            }
        }
        task.refuse(
                task.samples(plain).stream().anyMatch(one -> one.matches(".*[=*/@<>].*")),
                Messages.text("PackageRules.patterns"));
        if (!plain.isEmpty()) {
            task.add("package", plain.size() == 1 ? plain.get(0) : plain, task.fields);
        }
    }

    /** The line that Ansible writes, in the file that it chooses. A {@code repository} would be a second source. */
    private void repository() {
        String line = Expressions.withoutTags(
                        task.text("text"), text -> List.of(text.strip().replaceAll("\\s+", " ")))
                .get(0);
        List<String> lines = task.samples(line);
        List<String> names = lines.stream()
                .map(one -> one.replaceAll("\\[[^]]+]|\\w+://", "")
                        .replaceFirst("^\\S+\\s+(\\S*@)?(\\S+).*", "$2")
                        .replaceAll("[^a-zA-Z0-9]+", " ")
                        .strip()
                        .replace(' ', '_'))
                .distinct()
                .toList();
        task.refuse(
                lines.stream().anyMatch(one -> !one.matches("deb(-src)?( [^\\s#]+)+"))
                        || (!task.has("line") && names.size() != 1),
                Messages.text("PackageRules.source"));
        String path = "/etc/apt/sources.list.d/" + (task.has("line") ? task.text("line") : names.get(0)) + ".list";
        task.add("line", path, Plain.fields("text", line, "create", true));
        new FileRules(task).mode("mode");
        if (!task.text("mode").matches("|0?644")) {
            task.add("file", path, task.takeAll("mode"));
        }
        updateIndex(Plain.isNo(task.fields.get("update_cache")) ? Map.of() : Map.of("update_cache", true));
    }

    /** Like Ansible, it downloads the key in each run if the task does not give its ID. */
    private void key() {
        task.refuse(!task.has("command"), Messages.text("PackageRules.keyWithoutUrl"));
        String tool =
                "apt-key" + (task.has("keyring") ? " --keyring " + Expressions.shellWord(task.text("keyring")) : "");
        String fetch =
                "set -e; folder=$(mktemp -d); trap 'rm -r \"$folder\"' EXIT\n/usr/lib/apt/apt-helper download-file "
                        + Expressions.shellWord(task.text("command")) + " \"$folder/key\"\n";
        String known = task.has("id")
                ? tool + " adv --list-keys " + Expressions.shellWord(task.text("id"))
                : fetch
                        + "id=$(gpg --homedir \"$folder\" --show-keys --with-colons \"$folder/key\" | grep -m1 ^fpr | cut -d: -f10)\n"
                        + tool + " adv --list-keys \"0x$id\"\n";
        task.add(
                "command",
                fetch + tool + " add \"$folder/key\"\n",
                Plain.fields("name", "trust " + task.text("command"), "unless", known));
    }
}
