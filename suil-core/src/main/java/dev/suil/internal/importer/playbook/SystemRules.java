package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the tasks for services, accounts, jobs, settings and databases. */
record SystemRules(Translation task) {

    void apply() {
        switch (task.rule.name()) {
            case "service" -> service();
            case "user" -> user();
            case "authorized_key" -> key();
            case "cron" -> cron();
            case "sysctl" -> {
                task.refuse(
                        Plain.isNo(task.fields.get("reload")) && !Plain.isYes(task.fields.get("sysctl_set")),
                        "'reload: no'");
                task.takeAll("reload", "sysctl_set");
                task.fields.computeIfPresent(
                        "value", (key, value) -> Plain.isYes(value) ? 1 : Plain.isNo(value) ? 0 : value);
                task.refuse(
                        task.samples(task.text("value")).stream()
                                .anyMatch(one -> one.matches("(?i)true|false|yes|no|on|off")),
                        Messages.text("SystemRules.booleanValue"));
                task.add();
            }
            case "postgresql_user" -> role();
            case "postgresql_db" -> {
                task.refuse(
                        !task.take("lc_ctype").equals(task.text("locale")), Messages.text("SystemRules.twoLocales"));
                task.add();
            }
            case "postgresql_ext" -> {
                task.unroll("extensions");
                task.add();
            }
            case "mysql_user" -> databaseUser();
            default -> task.add();
        }
    }

    /** Ansible also takes a list as one string with commas. */
    Object list(Object value) {
        if (!(value instanceof String text)) {
            return value;
        }
        List<String> parts =
                Expressions.split(text.replaceFirst("\\s*\\|\\s*join\\(['\"], ?['\"]\\)\\s*}}$", " }}"), "\\s*,\\s*")
                        .stream()
                        .filter(part -> !part.isEmpty())
                        .map(part -> Samples.of(part, task.scope()).stream()
                                        .anyMatch(one -> one instanceof String words && words.contains(","))
                                ? Expressions.applied(part, "| split(',') | map('trim') | select | list")
                                : part)
                        .toList();
        return parts.size() == 1 ? parts.get(0) : parts;
    }

    /** suil reloads systemd by itself after it has changed a unit file. */
    private void service() {
        task.take("daemon_reload");
        if (task.fields.size() > 1) {
            task.add();
        }
    }

    private void user() {
        Object append = Objects.requireNonNullElse(task.fields.remove("append"), false);
        Object groups = task.fields.get("groups");
        if (groups != null) {
            task.fields.put("groups", list(groups));
            List<String> exact = new ArrayList<>();
            Expressions.whole(append).ifPresent(flag -> exact.add("not " + Expressions.operand(flag) + " | bool"));
            omitted(groups).ifPresent(exact::add);
            if (!Plain.isYes(append)) {
                task.fields.put(
                        "groups_exact", exact.isEmpty() ? (Object) true : Expressions.printed(Expressions.all(exact)));
            }
        }
        if (Plain.mayBeYes(task.fields.get("system"))) {
            task.fields.merge("create_home", true, (own, usual) -> Expressions.replace(own, "none", () -> "true"));
        }
        String update = task.take("update_password");
        Object password = task.fields.get("password");
        if (password != null && Expressions.isComputed(update)) {
            String once = Expressions.operand(Expressions.of(update)) + " == 'on_create'";
            task.fields.put("password", Expressions.applied(password, "if not " + once + " else none"));
            task.fields.put("initial_password", Expressions.applied(password, "if " + once + " else none"));
        } else if (password != null && update.equals("on_create")) {
            task.fields.remove("password");
            task.fields.put("initial_password", password);
        }
        task.fields.computeIfPresent("home", (key, home) -> new FileRules(task).path(Plain.text(home)));
        String name = task.text("user");
        KnownPaths known = task.scope().play().paths;
        for (Object sample : Samples.of(List.of(name, task.text("home"), task.text("create_home")), task.scope())) {
            List<String> values = Plain.list(sample).stream().map(Plain::text).toList();
            // A task that only adds groups is for a user whom the host has already, with any home.
            if (!values.get(1).isEmpty() || !Plain.isYes(append) || task.has("shell")) {
                String home = values.get(1).isEmpty()
                        ? known.homes.getOrDefault(values.get(0), "/home/" + values.get(0))
                        : values.get(1);
                known.homes.put(values.get(0), home);
                known.addFolder(Plain.isNo(values.get(2)) ? "/" : home);
            }
        }
        // An empty comment is not an unset one.
        Optional<String> hasComment = omitted(task.text("comment"));
        Map<String, Object> comment = hasComment.isPresent() ? task.takeAll("comment") : Map.of();
        Stream<String> present =
                Expressions.whole(task.text("absent")).map(absent -> "not " + Expressions.operand(absent)).stream();
        task.add();
        hasComment.ifPresent(condition -> task.add(
                "user",
                name,
                comment,
                Stream.concat(Stream.of(condition), present).toArray(String[]::new)));
    }

    /** The condition under which a value that can be {@code omit} is set. */
    private static Optional<String> omitted(Object value) {
        return Expressions.whole(value)
                .filter(one -> one.matches("(?s).*\\bnone\\b.*"))
                .map(one -> Expressions.operand(one) + " is not none");
    }

    private void key() {
        Object key = task.fields.getOrDefault("key", "");
        GapException.throwIf(
                task.samples(key).stream().anyMatch(one -> one.matches("(?s)\\s*(https?|file)://.*")),
                Messages.text("SystemRules.keyUrl"));
        if (key instanceof String text && !text.contains("{%")) {
            String list = text.replaceFirst("\\s*\\|\\s*join\\(['\"]\n['\"]\\)\\s*}}$", " }}");
            boolean lines =
                    task.samples(list).stream().anyMatch(one -> one.strip().contains("\n"));
            task.fields.put(
                    "key",
                    !lines
                            ? list.strip()
                            : Expressions.isComputed(list)
                                    ? Expressions.printed("(" + Expressions.of(list.strip())
                                            + ").splitlines() | select('match', '[^#]') | list")
                                    : list.lines()
                                            .filter(one -> one.matches("[^#].*"))
                                            .toList());
        }
        List<String> users = task.samples(task.text("authorized_key"));
        task.refuse(
                Plain.mayBeYes(task.fields.get("exact"))
                        && task.task.loop().isPresent()
                        && !DraftVariable.any(
                                task.scope().reads(task.text("authorized_key")), DraftVariable.Kind.ENTRY),
                Messages.text("SystemRules.exclusiveLoop"));
        KnownPaths known = task.scope().play().paths;
        users.stream()
                .filter(known.homes::containsKey)
                .forEach(user -> known.addFolder(known.homes.get(user) + "/.ssh"));
        task.add();
    }

    private void cron() {
        String name = task.text("cron");
        task.fields.computeIfPresent("command", (key, job) -> Plain.text(job).strip());
        task.fields.computeIfPresent(
                "schedule",
                (key, word) -> omitted(word)
                        .map(set -> Expressions.printed(
                                "'@' ~ " + Expressions.operand(Expressions.of(word)) + " if " + set + " else none"))
                        .orElse("@" + word));
        if (task.has("cron_file")) {
            cronFile(name);
            return;
        }
        task.refuse(
                task.samples(task.text("command")).stream().anyMatch(job -> job.matches(".*((?<!\\\\)%|\\\\\\\\).*")),
                Messages.text("SystemRules.percent"));
        if (!Boolean.TRUE.equals(task.fields.get("absent"))
                && Stream.of("schedule", "minute", "hour", "day", "month", "weekday")
                        .noneMatch(task::has)) {
            task.fields.put("minute", "*");
        }
        if (!task.has("user") && !task.user().equals(TaskUser.ROOT)) {
            task.fields.put("user", task.user());
        }
        // Packages have files in /etc/cron.d too, such as certbot.
        Object user = task.fields.getOrDefault("user", TaskUser.ROOT);
        String file = (omitted(user).isEmpty() ? user : Expressions.applied(user, "or 'root'")) + "-" + name;
        task.fields.put(
                "cron",
                Expressions.isComputed(file)
                        ? Expressions.applied(file, "| lower | regex_replace('[^a-z0-9_]+', '-')")
                        : file.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]+", "-"));
        task.fields.put("ansible_name", name);
        task.add();
    }

    /** The file that Ansible writes. suil refuses a second job for it. */
    private void cronFile(String name) {
        task.refuse(
                task.has("disabled")
                        || task.text("cron_file").contains("/")
                        || task.fields.values().stream()
                                .anyMatch(one -> omitted(one).isPresent()),
                "'cron_file'");
        String time = task.has("schedule")
                ? task.text("schedule")
                : Stream.of("minute", "hour", "day", "month", "weekday")
                        .map(field -> task.has(field) ? task.text(field) : "*")
                        .collect(Collectors.joining(" "));
        task.refuse(Boolean.TRUE.equals(task.fields.get("absent")), "'cron_file'");
        Map<String, Object> fields = Plain.fields(
                "content",
                "#Ansible: " + name + "\n" + time + " " + task.text("user") + " " + task.text("command") + "\n");
        fields.putAll(task.takeAll("absent"));
        task.add("file", "/etc/cron.d/" + task.text("cron_file"), fields);
    }

    /** In suil the attributes are a complete list. */
    private void role() {
        String flags = task.take("attributes").toLowerCase(Locale.ROOT);
        task.refuse(Expressions.isComputed(flags) || flags.contains("noinherit"), "'role_attr_flags'");
        if (!flags.isEmpty()) {
            task.fields.put(
                    "attributes",
                    Stream.of(((flags.contains("nologin") ? "" : "login,") + flags).split("\\s*,\\s*"))
                            .filter(flag -> !flag.matches("no.*|inherit"))
                            .distinct()
                            .toList());
        }
        task.add();
    }

    private void databaseUser() {
        String host = task.take("host");
        task.refuse(omitted(host).isPresent(), "'host'");
        task.fields.put("mariadb_user", task.text("mariadb_user") + (host.matches("|localhost") ? "" : "@" + host));
        if (task.fields.get("privileges") instanceof String text) {
            List<String> grants = new ArrayList<>();
            for (String grant : Expressions.split(text, "/")) {
                List<String> parts = Expressions.split(grant, ":");
                task.refuse(parts.size() != 2, Messages.text("SystemRules.computedGrants"));
                grants.add(parts.get(0).replace("`", "") + "="
                        + parts.get(1).replaceAll("\\bGRANT\\b(?! OPTION)", "GRANT OPTION"));
            }
            task.fields.put("privileges", grants);
        }
        task.add();
    }
}
