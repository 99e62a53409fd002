package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Translates the tasks for packages. */
record PackageRules(Translation task) {

    /** The start of a script that downloads a file into {@code $folder}. */
    static final String DOWNLOAD =
            "set -e; folder=$(mktemp -d); trap 'rm -r \"$folder\"' EXIT\n/usr/lib/apt/apt-helper download-file ";

    void apply() {
        if (task.rule.name().equals("debconf")) {
            answer();
        } else {
            packages();
        }
    }

    /** suil updates the index only when it needs it. So an update reaches the later packages of the play. */
    void updateIndex(Map<String, Object> update) {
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
        // Ansible looks for newer versions in an index of any age.
        if ((task.has("latest") || !upgrade.isEmpty() && !Plain.isNo(upgrade))
                && !task.has("deb")
                && !task.has("cache_valid_time")) {
            task.fields.putIfAbsent("update_cache", false);
        }
        if (task.has("deb")) {
            file(task.take("deb"));
        } else if ((!upgrade.isEmpty() && !Plain.isNo(upgrade))
                || (task.text("package").equals("*") && task.has("latest"))) {
            task.refuse(Expressions.isComputed(upgrade) || task.has("default_release"), "'upgrade'");
            task.add("upgrade", "all", task.takeAll("update_cache", "cache_valid_time", "autoremove"));
        } else if (task.has("package")) {
            task.refuse(!task.has("absent") && Plain.mayBeYes(task.fields.remove("autoremove")), "'autoremove'");
            named();
        } else if (Plain.mayBeYes(task.fields.get("autoremove"))) {
            task.refuse(!task.task.module().equals("apt"), "'autoremove'");
            task.add(
                    "command",
                    "DEBIAN_FRONTEND=noninteractive apt-get -y autoremove"
                            + (Plain.isYes(task.task.parameters().get("purge")) ? " --purge" : ""),
                    Map.of("only_if", "apt-get -s autoremove | grep -q ^Remv"),
                    Expressions.whole(task.text("autoremove"))
                            .map(flag -> Expressions.operand(flag) + " | bool")
                            .stream()
                            .toArray(String[]::new));
        }
    }

    /** A {@code package} with a {@code url} needs the name and a checksum. Like Ansible, this asks the file in each run. */
    private void file(String source) {
        task.refuse(task.has("package") || task.has("absent") || task.has("default_release"), "'deb'");
        List<String> today = task.samples(source);
        boolean remote = source.contains("://") || today.stream().anyMatch(one -> one.contains("://"));
        task.refuse(remote && !today.stream().allMatch(one -> one.contains("://")), "'deb'");
        String start = remote
                ? DOWNLOAD + Expressions.shellWord(source) + " \"$folder/p.deb\"\ndeb=$folder/p.deb\n"
                : "deb=$(realpath -- " + Expressions.shellWord(source) + ")\n";
        String recommends = Plain.isNo(task.fields.get("install_recommends")) ? " --no-install-recommends" : "";
        task.add(
                "command",
                start + (task.has("update_cache") || task.has("cache_valid_time") ? "apt-get update\n" : "")
                        + "DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-confold install"
                        + recommends + " \"$deb\"\n",
                Plain.fields(
                        "name",
                        "install " + source,
                        "unless",
                        start
                                + "is=$(dpkg-query -W -f '${db:Status-Status} ${Version}' \"$(dpkg-deb -f \"$deb\" Package)\")\n"
                                + "test \"$is\" = \"installed $(dpkg-deb -f \"$deb\" Version)\"\n"));
    }

    /** The {@code debconf} of a {@code package} counts only at its installation. Ansible sets an answer at any time. */
    private void answer() {
        Object value = task.fields.getOrDefault("value", "");
        task.refuse(
                !task.has("question")
                        || task.samples(task.text("vtype")).contains("password")
                        || Samples.of(value, task.scope()).stream().anyMatch(one -> one instanceof List),
                Messages.text("PackageRules.answer"));
        String type = task.text("vtype");
        String text = Expressions.isComputed(List.of(value, type))
                ? Expressions.applied(
                        value,
                        "| string | lower if " + Expressions.operand(Expressions.of(type)) + " == 'boolean' else "
                                + Expressions.operand(Expressions.of(value)))
                : type.equals("boolean") ? Plain.text(value).toLowerCase(Locale.ROOT) : Plain.text(value);
        String question = task.text("question");
        task.add(
                "command",
                "debconf-set-selections",
                Plain.fields(
                        "name",
                        "answer " + question,
                        "stdin",
                        String.join(" ", task.text("command"), question, type, text) + "\n",
                        "unless",
                        "debconf-show " + Expressions.shellWord(task.text("command"))
                                + " | sed 's/^..//; s/:$/: /' | grep -qxF -- "
                                + Expressions.shellWord(question + ": " + text)));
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
}
