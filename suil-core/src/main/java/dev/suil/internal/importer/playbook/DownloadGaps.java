package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Roles often check a version, download an archive and unpack it. This makes one gap of those, which shows the item to write. */
final class DownloadGaps {

    private DownloadGaps() {}

    static void join(DraftModule module) {
        for (DraftItem unpack : List.copyOf(module.items)) {
            if (unpack.isGap() && unpack.task.module().equals("unarchive") && module.items.contains(unpack)) {
                try {
                    join(unpack, module);
                } catch (GapException e) {
                    // A task has invalid parameters, and keeps its own gap.
                }
            }
        }
    }

    private static void join(DraftItem unpack, DraftModule module) {
        Map<String, Object> parameters = unpack.task.parameters();
        String source = Plain.text(parameters.get("src"));
        DraftItem download = module.items.stream()
                .filter(item -> item.task.module().equals("get_url") && isSource(item, source))
                .findFirst()
                .orElse(null);
        Set<DraftItem> chain = new LinkedHashSet<>(List.of(unpack));
        Stream.ofNullable(download).filter(DraftItem::isGap).forEach(chain::add);
        for (int before = 0; before < chain.size(); ) {
            before = chain.size();
            Set<String> asked = chain.stream().flatMap(DownloadGaps::words).collect(Collectors.toSet());
            module.items.stream()
                    .filter(item ->
                            item.isGap() && item.task.module().matches("command|shell|stat|set_fact|uri|tempfile"))
                    .filter(item -> !Collections.disjoint(asked, assigned(item.task)))
                    .forEach(chain::add);
        }
        Map<String, Object> from = download == null ? Map.of("url", source) : download.task.parameters();
        if (download == null && !Expressions.isComputed(source) && !source.contains("://")) {
            return;
        }
        Map<String, Object> archive =
                Plain.fields("archive", Plain.text(parameters.get("dest")), "url", Plain.text(from.get("url")));
        Stream.ofNullable(from.get("checksum")).forEach(checksum -> archive.put("checksum", checksum));
        Pattern.compile("strip[-a-z]*[=, ]+(\\d+)")
                .matcher(String.valueOf(parameters.get("extra_opts")))
                .results()
                .forEach(strip -> archive.put("strip", Integer.valueOf(strip.group(1))));
        Stream.of("owner", "group")
                .filter(parameters::containsKey)
                .forEach(key -> archive.put(key, Plain.text(parameters.get(key))));
        String item = new DraftYaml(module.play.draft.syntax).flow(archive);
        List<DraftItem> others = module.items.stream()
                .filter(one -> chain.contains(one) && !one.equals(unpack))
                .toList();
        String places = others.stream()
                .map(one -> String.valueOf(one.task.place().line()))
                .distinct()
                .collect(Collectors.joining(", "));
        int at = module.items.indexOf(unpack);
        module.items.remove(at);
        module.gap(
                unpack.task,
                unpack.scope,
                others.isEmpty()
                        ? Messages.text("DownloadGaps.alone", unpack.reason, item)
                        : Messages.text("DownloadGaps.joined", places, item));
        module.items.add(at, module.items.remove(module.items.size() - 1));
        module.items.removeAll(others);
    }

    private static boolean isSource(DraftItem download, String source) {
        String saved = Expressions.compact(Plain.text(download.task.parameters().get("dest")));
        return Expressions.compact(source).startsWith(saved.replaceFirst("/$", ""))
                || (download.task.has("register") && source.contains(download.task.text("register") + "."));
    }

    private static Stream<String> words(DraftItem item) {
        return Plain.strings(List.of(
                        item.task.values(), Plain.list(item.scope.keywords().get("when"))))
                .flatMap(text -> Stream.of(text.split("\\W+")));
    }

    private static Set<String> assigned(AnsibleTask task) {
        return task.module().equals("set_fact")
                ? task.parameters().keySet()
                : Set.of(task.has("register") ? task.text("register") : " ");
    }
}
