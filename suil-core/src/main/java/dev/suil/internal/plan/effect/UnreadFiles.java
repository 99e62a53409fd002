package dev.suil.internal.plan.effect;

import dev.suil.data.Origin;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.IgnoredNames;
import dev.suil.internal.types.write.PathScript;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the declared files that have one of the {@link IgnoredNames}, and that nothing else reads by its name. */
final class UnreadFiles {

    private static final Set<String> WRITTEN = Set.of("file", "link", Claim.PATH);

    private UnreadFiles() {}

    static <E extends Exception> List<Flaw> in(
            Outlook<E> outlook, String family, BiPredicate<@Nullable Origin, String> meant) throws E {
        Map<Fact<CommandCheck, Boolean>, Flaw> suspects = new LinkedHashMap<>();
        for (Desired.Item item : outlook.planned()) {
            for (Claim claim : item.declared().resource().footprint().claims()) {
                String path = claim.name();
                String reason = IgnoredNames.reason(path, family);
                if (reason != null
                        && WRITTEN.contains(claim.removal().kind())
                        && !meant.test(item.declared().place(), PathScript.name(path))
                        && outlook.declared().noneMatch(other -> names(other, path))) {
                    Flaw flaw = outlook.flaw(item, Messages.text("UnreadFiles.rename", reason), PathScript.name(path));
                    suspects.merge(isIncluded(path), flaw, (first, later) -> first.refuses() ? first : later);
                }
            }
        }
        Facts facts = outlook.now(suspects.keySet());
        suspects.keySet().removeIf(facts::get);
        return List.copyOf(suspects.values());
    }

    /** Whether an item for another path includes, runs or links to the file. */
    private static boolean names(Desired.Item item, String path) {
        Resource resource = Outlook.shown(item);
        return !resource.fills().contains(path)
                && !resource.edits().contains(path)
                && Stream.of("content", "text", "command", "target")
                        .map(item.declared().fields()::get)
                        .anyMatch(value -> text(value).contains(lastParts(path)));
    }

    static String text(@Nullable Object value) {
        return value instanceof Bytes bytes && bytes.isInMemory()
                ? new String(bytes.toArray(), StandardCharsets.UTF_8)
                : String.valueOf(value);
    }

    /** Asks whether the main file of the folder, or another file in it, names {@code path}. */
    private static Fact<CommandCheck, Boolean> isIncluded(String path) {
        String folder = Check.parent(path);
        String main = folder.replaceFirst("[.]d$", "");
        return CommandChecks.holds(
                Messages.text("UnreadFiles.included", path),
                "grep -lsF -e " + Sh.words(List.of(lastParts(path), main, main + ".conf", "/etc/crontab", folder))
                        + "/* | grep -qvxF -e " + Sh.quote(path));
    }

    /** A relative path has at least the folder and the name. */
    private static String lastParts(String path) {
        return PathScript.name(Check.parent(path)) + "/" + PathScript.name(path);
    }
}
