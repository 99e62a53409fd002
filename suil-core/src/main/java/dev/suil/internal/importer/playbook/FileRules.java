package dev.suil.internal.importer.playbook;

import dev.suil.data.Scalar;
import dev.suil.internal.support.text.Messages;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the tasks that make files, folders, links and checkouts. */
record FileRules(Translation task) {

    void apply() {
        mode("mode");
        mode("directory_mode");
        String written = task.take(task.type());
        String path = path(written);
        switch (task.rule.name()) {
            case "file" -> file(path);
            case "stat" -> task.ask(Plain.fields("path", path));
            case "slurp" -> {
                task.ask(Plain.fields("command", List.of("base64", "-w0", path), "required", true));
                task.ask(path.matches(".*\\.(pub|crt)") ? Map.of() : Map.of("secret", true));
            }
            case "git" -> {
                task.refuse(
                        task.samples(task.text("version")).stream()
                                .anyMatch(one -> one.matches("(?=.*[a-f])[0-9a-f]{7,39}")),
                        Messages.text("FileRules.shortCommit"));

                task.add("git", path, task.fields).subjects.forEach(known()::addFolder);
            }
            default -> content(path, any(written, one -> one.endsWith("/")));
        }
    }

    private KnownPaths known() {
        return task.scope().play().paths;
    }

    private boolean any(Object value, Predicate<String> test) {
        return task.samples(value).stream().anyMatch(test);
    }

    private boolean all(Object value, Predicate<String> test) {
        return any(value, test) && !any(value, test.negate());
    }

    /** The path without {@code ~} and needless slashes. */
    String path(String written) {
        String path = written;
        if (path.startsWith("~")) {
            String start = Expressions.split(path, "/").get(0);
            String user = start.equals("~") ? task.user() : start.substring(1);
            List<String> homes = task.samples(user).stream()
                    .map(name -> known().homes.getOrDefault(name, "~"))
                    .toList();
            boolean usual =
                    all(user, name -> ("/home/" + name).equals(known().homes.get(name)));
            path = (usual ? "/home/" + user : Expressions.isComputed(user) ? "~" : Expressions.escaped(homes.get(0)))
                    + path.substring(start.length());
        }
        GapException.throwIf(any(path, one -> one.matches("~.*|.*\\$[{\\w].*")), Messages.text("FileRules.home"));
        path = Expressions.withoutTags(
                        path, text -> List.of(text.replaceAll("/{2,}", "/").replaceFirst("(?<=.)/$", "")))
                .get(0);
        return any(path, one -> one.matches(".*//.*|.+/"))
                ? Expressions.applied(path, "| regex_replace('/+(?=/|$)', '')")
                : path;
    }

    /** Ansible takes a number without a leading zero as decimal. Before 2.19, it read the digits of a computed one as octal. */
    void mode(String field) {
        Object mode = task.fields.get(field);
        if (mode instanceof Scalar number) {
            GapException.throwIf(!number.text().startsWith("0"), decimal(number));
            task.fields.put(field, number.text());
        } else if (mode != null && Expressions.whole(mode).isPresent()) {
            for (Object one : Samples.of(mode, task.scope())) {
                GapException.throwIf(one instanceof Number && !one.toString().startsWith("0"), decimal(one));
                task.noteOlderAnsible(one instanceof Number
                        && !Expressions.whole(mode).orElseThrow().matches("\\w+"));
            }
        }
    }

    private static String decimal(Object mode) {
        return Messages.text("FileRules.decimal", mode);
    }

    private void file(String path) {
        String state = task.take("state");
        if (!Expressions.isComputed(state)) {
            file(path, state);
            return;
        }
        Set<String> states = new LinkedHashSet<>(task.samples(state));
        Pattern.compile("(?<=['\"])(directory|link)(?=['\"])")
                .matcher(state)
                .results()
                .forEach(word -> states.add(word.group()));
        task.refuse(states.isEmpty() || states.contains(""), Messages.text("Translation.computedState"));
        states.add("absent");
        task.requireState(state, states, false);
        Map<String, Object> fields = new LinkedHashMap<>(task.fields);
        for (String one : states) {
            task.fields.putAll(fields);
            file(path, one, Expressions.operand(Expressions.of(state)) + " == " + Expressions.quoted(one));
        }
    }

    private void file(String path, String state, String... condition) {
        Map<String, Object> attributes = task.takeAll("owner", "group", "mode");
        List<String> times = List.of(task.text("modification_time"), task.text("access_time"));
        task.refuse(!times.stream().allMatch(time -> time.matches("|preserve")), Messages.text("FileRules.times"));
        boolean recurse = Plain.mayBeYes(task.fields.get("recurse")) && !attributes.isEmpty();
        switch (state.isEmpty() && (recurse || all(path, known()::isFolder)) ? "directory" : state) {
            case "absent" -> task.add("file", path, Plain.fields("absent", true, "recurse", true), condition);
            case "directory" -> {
                GapException.throwIf(recurse && attributes.containsKey("mode"), Messages.text("FileRules.recurse"));
                attributes.putAll(recurse ? task.takeAll("recurse") : Map.of());
                if (!recurse && condition.length == 0 && isOnlyIfMissing(path)) {
                    createMissing(path, attributes);
                } else {
                    folder(path, attributes, condition);
                }
            }
            case "link" -> link(path, attributes, condition);
            case "", "file", "touch" -> {
                GapException.throwIf(
                        state.equals("touch")
                                && times.get(0).isEmpty()
                                && !isOnlyIfMissing(path)
                                && !Plain.isNo(task.task.get("changed_when"))
                                && task.scope().keywords().containsKey("notify"),
                        Messages.text("FileRules.touch"));
                task.refuse(
                        !state.equals("touch")
                                && (attributes.isEmpty()
                                        || !task.keywords().optional().equals(false)),
                        Messages.text("FileRules.mayBeMissing"));
                GapException.throwIf(state.isEmpty() && !all(path, this::isFile), Messages.text("FileRules.kind"));
                remember(task.add("file", path, attributes, condition));
            }
            default -> throw task.unsupported("'state: " + state + "'");
        }
    }

    private boolean isFile(String path) {
        return known().files.contains(path) || path.matches(".*[^/]\\.(?!d$)[a-z]+");
    }

    /** Takes the condition that the task's own path does not exist. */
    private boolean isOnlyIfMissing(String path) {
        return new CommandRules(task)
                .takeGuard(guard -> guard.equals(Map.of("creates", path)))
                .isPresent();
    }

    void remember(DraftItem file) {
        known().files.addAll(file.subjects);
        file.subjects.forEach(one -> known().addFolder(KnownPaths.parent(one)));
    }

    private void folder(String path, Map<String, Object> fields, String... condition) {
        parents(path, fields, condition);
        task.add("directory", path, fields, condition);
    }

    /** Ansible gives the owner and the mode to each parent that it creates. */
    private void parents(String path, Map<String, Object> attributes, String... condition) {
        List<String> paths = task.samples(path);
        int missing = paths.isEmpty() && !known().isFolder(parent(path)) ? 1 : 0;
        for (String one : paths) {
            missing = Math.max(missing, known().missingAbove(one));
            known().addFolder(task.task.loop().isPresent() ? one : "/");
        }
        paths.forEach(known()::addFolder);
        List<String> parents = Stream.iterate(parent(path), FileRules::parent)
                .limit(installOptions(attributes).isEmpty() ? 0 : missing)
                .toList();
        for (int i = parents.size() - 1; i >= 0; i--) {
            install(parents.get(i), attributes, condition).imply();
        }
    }

    /** The options of {@code install} for the attributes that a new folder does not get anyway. */
    private static List<String> installOptions(Map<String, Object> attributes) {
        List<String> options = new ArrayList<>();
        for (String field : List.of("owner", "group", "mode")) {
            String value = Plain.text(attributes.get(field));
            if (!value.matches("|root|0|0?755|u=rwx,g=rx,o=rx|u=rwx,go=rx")) {
                String set = value.contains("none")
                        ? Expressions.applied(value, field.equals("mode") ? "or '0755'" : "or 'root'")
                        : value;
                options.addAll(List.of(
                        "-" + field.charAt(0),
                        field.equals("mode") && value.matches("[ugoa+-].*") ? "u=rwx,go=rx," + set : set));
            }
        }
        return options;
    }

    /** Unlike a {@code directory}, it leaves an existing folder as it is. */
    private DraftItem install(String path, Map<String, Object> attributes, String... condition) {
        return task.add(
                "command",
                Plain.concat(Plain.concat(List.of("install", "-d"), installOptions(attributes)), List.of(path)),
                Map.of("creates", path),
                condition);
    }

    /** Gives a folder these attributes only if it is new. */
    private DraftItem createMissing(String path, Map<String, Object> attributes) {
        parents(path, attributes);
        return installOptions(attributes).isEmpty() ? task.add("directory", path, Map.of()) : install(path, attributes);
    }

    static String parent(String path) {
        List<String> parts = Expressions.split(path, "/");
        String last = parts.get(parts.size() - 1);
        return Expressions.isComputed(last) ? Expressions.applied(path, "| dirname") : KnownPaths.parent(path);
    }

    private static String basename(String path) {
        List<String> parts = Expressions.split(path, "/");
        String last = parts.get(parts.size() - 1);
        return Expressions.isComputed(last) ? Expressions.applied(last, "| basename") : last;
    }

    /** Adds the folder that Ansible would create, unless the host has it. */
    void ensureFolder(String path, Map<String, Object> attributes) {
        if (!all(path, known()::isFolder)) {
            createMissing(path, attributes).imply();
        }
    }

    /** Unless {@code follow} is off, Ansible gives the owner and the mode to the link's target. */
    private void link(String path, Map<String, Object> attributes, String... condition) {
        String target = task.text("target").startsWith("~") ? path(task.text("target")) : task.text("target");
        Map<String, Object> fields = Plain.fields("target", target);
        fields.putAll(task.takeAll("force"));
        if (Plain.isNo(task.fields.get("follow"))) {
            attributes.remove("mode");
            fields.putAll(attributes);
        } else if (!attributes.isEmpty()) {
            boolean folder = all(path(target), known()::isFolder);
            GapException.throwIf(
                    !folder
                            && !all(
                                    target,
                                    one -> known().files.contains(one) || one.matches("/.*\\.(conf|load|ini|service)")),
                    Messages.text("FileRules.linkOwner"));
            task.add(folder ? "directory" : "file", path(target), attributes, condition);
        }
        task.add("link", path, fields, condition);
    }

    /** @param slash whether the destination ends with a slash */
    private void content(String destination, boolean slash) {
        boolean remote = Plain.isYes(task.fields.get("remote_src"));
        task.refuse(Expressions.isComputed(task.fields.remove("remote_src")), "'remote_src'");
        String field = task.has("template") ? "template" : task.has("url") ? "url" : "source";
        String source = task.text(field);
        Map<String, Object> ofFolder = Plain.map(task.fields);
        ofFolder.keySet().retainAll(Set.of("owner", "group"));
        ofFolder.putAll(task.has("directory_mode") ? Map.of("mode", task.take("directory_mode")) : Map.of());
        if (task.has("source")
                && !remote
                && task.sources.find(SourceCopies.FILES, source).values().stream()
                        .anyMatch(Files::isDirectory)) {
            tree(source, destination, ofFolder);
            return;
        }
        if (task.has("url")) {
            download();
        } else if (remote) {
            task.refuse(
                    any(source, one -> one.endsWith("/") || known().isFolder(one)) || !task.has("mode"),
                    Messages.text("FileRules.remoteFolder"));
            task.fields.put("url", "file://" + path(task.take("source")));
        } else if (task.has("template") && task.sources.isOnlyBytes(source)) {
            task.fields.put("source", task.sources.copyAsFile(task.take("template")));
        } else if (task.has(field)) {
            task.fields.put(
                    field,
                    task.sources.copy(field.equals("template") ? SourceCopies.TEMPLATES : SourceCopies.FILES, source));
        } else {
            content();
        }
        if (isOnlyIfMissing(destination)) {
            task.fields.put("force", false);
        }
        task.fields.computeIfPresent("force", (key, force) -> Plain.isYes(force) ? null : force);
        Predicate<String> isFolder =
                one -> known().isFolder(one) || one.matches(".*(\\.d|/[a-z]+-(available|enabled))");
        task.refuse(
                !slash && destination.matches(".*_(dir|directory|folder)\\s*}}") && !all(destination, isFolder),
                Messages.text("FileRules.folderAsDest"));
        String path = destination;
        if (slash || any(destination, isFolder)) {
            task.refuse(
                    source.isEmpty()
                            // The server can give another name, which Ansible takes.
                            || (field.equals("url") && !all(source, one -> one.matches("[^?#]*/[^/?#]+\\.\\w+")))
                            || !(slash || all(destination, isFolder)),
                    Messages.text("FileRules.folderAsDest"));
            path = destination + "/" + basename(source);
            ensureFolder(slash ? destination : "/", ofFolder);
        }
        if (task.has("force")) {
            new InitialAttributes(task, path).apply();
        }
        remember(task.add("file", path, task.fields));
    }

    /** A lone expression keeps the type of its value in Ansible, which then drops a line break after it. */
    private void content() {
        Object content = task.fields.getOrDefault("content", List.of());
        Object lone = content instanceof String text
                        && text.endsWith("\n")
                        && Expressions.whole(text.substring(0, text.length() - 1))
                                .isPresent()
                ? text.strip()
                : content;
        List<Object> values = Samples.of(lone, task.scope());
        GapException.throwIf(
                values.stream()
                        .anyMatch(one -> one instanceof Map
                                || one instanceof List
                                || (one instanceof Boolean && lone.equals(content))),
                Messages.text("FileRules.json"));
        if (!lone.equals(content)
                && !values.isEmpty()
                && values.stream().allMatch(one -> one instanceof Number || one instanceof Boolean)) {
            task.fields.put("content", lone);
            task.noteOlderAnsible(!Expressions.whole(lone).orElseThrow().matches("\\w+"));
        }
        // Before 2.19, Ansible rewrites text that looks like JSON.
        task.noteOlderAnsible(Expressions.isComputed(content)
                && !content.toString().matches("(?s).*\\|\\s*(to_\\w+|string)\\b.*")
                && values.stream()
                        .anyMatch(one -> one.toString().matches("(?s)(\\{\\s*['\"].*}|\\[\\s*['\"{\\d].*])\\s*")));
    }

    /** suil has no way to skip the check of a certificate. A download that needs one fails. */
    void certificates() {
        if (task.samples(task.take("validate_certs")).stream().anyMatch(Plain::isNo)) {
            task.remark(PlaybookDraft.Remark.CERTIFICATE);
        }
    }

    private void download() {
        certificates();
        if (task.has("sha256sum")) {
            task.fields.put("checksum", "sha256:" + task.take("sha256sum"));
        }
        task.fields.remove("checksum", "");
        GapException.throwIf(
                task.samples(task.take("force")).stream().anyMatch(Plain::isYes) && !task.has("checksum"),
                Messages.text("FileRules.forcedDownload"));
    }

    /** Without a final slash, Ansible copies the folder itself. A destination that exists keeps its owner and mode. */
    private void tree(String source, String destination, Map<String, Object> attributes) {
        String name = source.replaceFirst("/+$", "");
        String path = source.endsWith("/") ? destination : destination + "/" + basename(name);
        task.refuse(
                any(name, one -> one.endsWith("/"))
                        || !task.sources.find(SourceCopies.FILES, name).values().stream()
                                .allMatch(Files::isDirectory)
                        || task.has("validate")
                        || !Plain.isYes(task.fields.getOrDefault("force", true)),
                Messages.text("FileRules.folderOptions"));
        String copied = task.sources.copy(SourceCopies.FILES, name);
        Map<String, Object> ofFiles = task.takeAll("owner", "group", "mode");
        Map<String, Object> fields = Plain.fields("source", copied);
        fields.putAll(attributes);
        Stream.ofNullable(ofFiles.get("mode")).forEach(mode -> fields.put("file_mode", mode));
        if (!source.endsWith("/")
                || attributes.isEmpty()
                || task.module.items.stream()
                        .anyMatch(item -> path.equals(item.fields.get("directory"))
                                && item.fields.entrySet().containsAll(attributes.entrySet()))) {
            folder(path, fields);
            emptyFolders(path, attributes);
            return;
        }
        // A 'directory' would give them to the destination too, so each of its entries becomes an item.
        task.refuse(Expressions.isComputed(copied), Messages.text("FileRules.folderOptions"));
        ensureFolder(path, attributes);
        String prefix = SourceCopies.FILES + "/" + copied + "/";
        for (String entry : task.module.files.keySet().stream()
                .filter(file -> file.startsWith(prefix))
                .map(file -> file.substring(prefix.length()).replaceFirst("/.*", "/"))
                .distinct()
                .toList()) {
            String own = "/" + Expressions.escaped(entry.replace("/", ""));
            Map<String, Object> item = Plain.fields("source", copied + own);
            (entry.endsWith("/") ? fields : ofFiles).forEach(item::putIfAbsent);
            task.add(entry.endsWith("/") ? "directory" : "file", path.replaceFirst("/$", "") + own, item);
        }
        emptyFolders(path, attributes);
    }

    private void emptyFolders(String path, Map<String, Object> attributes) {
        for (String empty : task.sources.emptyFolders) {
            String folder = path.replaceFirst("/$", "");
            for (String name : empty.split("/", -1)) {
                folder += "/" + Expressions.escaped(name);
                task.add("directory", folder, attributes);
            }
        }
    }
}
