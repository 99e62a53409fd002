package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates {@code unarchive}. */
record ArchiveRules(Translation task) {

    private static final Pattern STRIP = Pattern.compile("--strip(?:-components)?[= ](\\d+)|");

    void apply() {
        FileRules files = new FileRules(task);
        String folder = files.path(task.take("archive"));
        String source = task.take("source");
        Map<String, Object> place = task.takeAll("remote_src", "copy");
        task.refuse(Expressions.isComputed(place), "'remote_src'");
        task.refuse(task.has("mode"), Messages.text("ArchiveRules.mode"));
        Map<String, Object> fields = new LinkedHashMap<>();
        if (Plain.isYes(place.get("remote_src")) || Plain.isNo(place.get("copy"))) {
            List<String> today = task.samples(source);
            boolean remote = source.contains("://")
                    || (!today.isEmpty() && today.stream().allMatch(one -> one.contains("://")));
            fields.put("url", remote ? source : "file://" + files.path(source));
        } else {
            fields.put("source", task.sources.copy(SourceCopies.FILES, source));
        }
        files.certificates();
        Matcher options = STRIP.matcher(
                Plain.leaves(task.fields.remove("extra_opts")).map(Plain::text).collect(Collectors.joining(" ")));
        task.refuse(!options.matches(), "these 'extra_opts'");
        if (options.group(1) != null) {
            task.refuse(task.has("include"), "these 'extra_opts'");
            fields.put("strip", Integer.valueOf(options.group(1)));
        }
        new CommandRules(task)
                .takeGuard(guard -> guard.containsKey("creates") && !task.has("creates"))
                .ifPresent(task.fields::putAll);
        task.fields.computeIfPresent("creates", (key, path) -> files.path(Plain.text(path)));
        if (!task.has("creates") || (!task.has("owner") && task.user().equals(TaskUser.ROOT))) {
            task.remark(PlaybookDraft.Remark.ARCHIVE);
        }
        fields.putAll(task.fields);
        fields.put("remove_old", false);
        task.add("archive", folder, fields);
    }
}
