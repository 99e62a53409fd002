package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the tasks for apt's sources and keys. They write Ansible's own files, so that a host gets no second source. */
record RepositoryRules(Translation task) {

    private static final String KEYRINGS = "/etc/apt/keyrings";

    void apply() {
        switch (task.rule.name()) {
            case "apt_repository" -> repository();
            case "apt_key" -> key();
            default -> sources();
        }
    }

    private void sources() {
        String name = task.take("file");
        String slug = Expressions.isComputed(name)
                ? Expressions.applied(name, "| lower | regex_replace('[_ ]+', '-') | regex_replace('[^a-z0-9-]', '')")
                : name.toLowerCase(Locale.ROOT).replaceAll("[_\\s]+", "-").replaceAll("[^a-z0-9-]", "");
        String path = "/etc/apt/sources.list.d/" + slug + ".sources";
        Object absent = task.fields.remove("absent");
        String[] removed = Expressions.whole(Plain.text(absent)).stream().toArray(String[]::new);
        String[] present = Stream.of(removed)
                .map(condition -> "not " + Expressions.operand(condition))
                .toArray(String[]::new);
        if (!Boolean.TRUE.equals(absent)) {
            new FileRules(task).mode("mode");
            Map<String, Object> file = task.takeAll("mode");
            task.fields.computeIfPresent("signed_by", (key, source) -> signedBy(Plain.text(source), slug, present));
            task.fields.put("name", name);
            file.put(
                    "content",
                    new TreeMap<>(task.fields)
                            .entrySet().stream()
                                    .map(field -> line(field.getKey(), field.getValue()))
                                    .collect(Collectors.joining()));
            task.add("file", path, file, present);
            new PackageRules(task).updateIndex(Map.of("update_cache", true));
        }
        for (String gone : absent == null
                ? List.<String>of()
                : List.of(path, KEYRINGS + "/" + slug + ".asc", KEYRINGS + "/" + slug + ".gpg")) {
            task.add("file", gone, Map.of("absent", true), removed);
        }
    }

    private String line(String key, Object value) {
        String field = key.equals("name")
                ? "X-Repolib-Name"
                : key.equals("uris")
                        ? "URIs"
                        : Stream.of(key.split("_", -1))
                                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                                .collect(Collectors.joining("-"));
        String text;
        if (key.matches("uris|suites|components|types|architectures|languages|targets")) {
            Object list = value instanceof String words && !Expressions.isComputed(words)
                    ? List.of(words.split(",", -1))
                    : value;
            text = Expressions.isComputed(list)
                            && (list instanceof List || Expressions.whole(list).isPresent())
                    ? Expressions.applied(List.of(list), "| flatten | join(' ') | replace(',', ' ')")
                    : Plain.list(list).stream().map(Plain::text).collect(Collectors.joining(" "));
        } else if (key.matches("name|signed_by|date_max_future|inrelease_path")) {
            text = Plain.text(value);
        } else {
            text = Expressions.isComputed(value)
                    ? Expressions.applied(value, "| bool | ternary('yes', 'no')")
                    : Plain.isYes(value) ? "yes" : "no";
        }
        String line = field + (text.startsWith("\n") ? ":" : ": ") + text + "\n";
        return Expressions.whole(value)
                .filter(expression -> expression.matches("(?s).*\\bnone\\b.*"))
                .map(expression ->
                        "{% if " + Expressions.operand(expression) + " is not none %}" + line + "{% endif %}")
                .orElse(line);
    }

    /** Ansible names a downloaded key by its content, so a fact reads the name back. */
    private String signedBy(String source, String slug, String[] present) {
        List<String> today = task.samples(source);
        if (!Expressions.isComputed(source) && source.strip().contains("\n")) {
            return source.strip()
                    .lines()
                    .map(line -> "\n    " + (line.isBlank() ? "." : line.strip()))
                    .collect(Collectors.joining());
        } else if (!today.isEmpty() && today.stream().allMatch(one -> one.startsWith("/"))) {
            return source;
        }
        task.refuse(
                !source.contains("://") && (today.isEmpty() || !today.stream().allMatch(one -> one.contains("://"))),
                Messages.text("RepositoryRules.key"));
        String base = Expressions.shellWord(KEYRINGS + "/" + slug);
        String find = "ls -t " + base + ".asc " + base + ".gpg 2>/dev/null | head -n 1 | grep .";
        task.add(
                "command",
                PackageRules.DOWNLOAD + Expressions.shellWord(source) + " \"$folder/key\"\n"
                        + "grep -q 'BEGIN PGP PUBLIC KEY BLOCK' \"$folder/key\" && ending=asc || ending=gpg\n"
                        + "install -D -m 644 \"$folder/key\" " + base + ".$ending\n",
                Plain.fields("name", "trust " + source, "unless", find),
                present);
        return Expressions.printed(
                task.fact("key_" + task.task.place().line(), Plain.fields("command", find, "required", true)));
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
        new PackageRules(task)
                .updateIndex(Plain.isNo(task.fields.get("update_cache")) ? Map.of() : Map.of("update_cache", true));
    }

    /** Like Ansible, it downloads the key in each run if the task does not give its ID. */
    private void key() {
        task.refuse(!task.has("command"), Messages.text("PackageRules.keyWithoutUrl"));
        String tool =
                "apt-key" + (task.has("keyring") ? " --keyring " + Expressions.shellWord(task.text("keyring")) : "");
        String fetch = PackageRules.DOWNLOAD + Expressions.shellWord(task.text("command")) + " \"$folder/key\"\n";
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
