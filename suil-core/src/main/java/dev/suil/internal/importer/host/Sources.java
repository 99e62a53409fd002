package dev.suil.internal.importer.host;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Set;

/** Drafts apt repositories, their keys, and apt settings. */
final class Sources {

    private static final String GROUP = Messages.text("Sources.heading");

    private static final Set<String> COMPONENTS = Set.of("main", "non-free-firmware", "restricted", "universe");

    private Sources() {}

    /**
     * Drafts the apt files. A fresh host has its own list of the distribution's repositories, perhaps with a different
     * mirror.
     *
     * @return whether there are other repositories
     */
    static boolean draft(DraftedFiles files, String codename) {
        for (String path : List.of(
                "/etc/apt/sources.list",
                "/etc/apt/sources.list.d/debian.sources",
                "/etc/apt/sources.list.d/ubuntu.sources")) {
            files.rest()
                    .filter(entry -> entry.path().equals(path))
                    .filter(entry -> isUsual(files.text(entry).orElse("usual"), codename))
                    .forEach(files::skip);
        }
        boolean others = files.rest().anyMatch(entry -> entry.path().startsWith("/etc/apt/sources.list"));
        files.draft(GROUP, entry -> entry.path().matches("(/etc/apt|/usr/share/keyrings)/.*"));
        return others;
    }

    private static boolean isUsual(String text, String codename) {
        return text.lines()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> !line.isEmpty())
                .allMatch(line -> line.startsWith("deb")
                        ? isUsualEntry(line.replaceFirst("\\[.*?]", "").split("\\s+"), codename)
                        : isUsualField(line, codename));
    }

    /** Checks {@code deb URI SUITE COMPONENT...}. */
    private static boolean isUsualEntry(String[] words, String codename) {
        return words.length > 3
                && isUsualSuite(words[2], codename)
                && COMPONENTS.containsAll(List.of(words).subList(3, words.length));
    }

    /** Checks a line in deb822 format. */
    private static boolean isUsualField(String line, String codename) {
        List<String> words = HostReport.words(line.replaceFirst("^[^:]*:", ""));
        return switch (line.replaceFirst(":.*", "")) {
            case "Suites" -> words.stream().allMatch(suite -> isUsualSuite(suite, codename));
            case "Components" -> COMPONENTS.containsAll(words);
            default -> true;
        };
    }

    private static boolean isUsualSuite(String suite, String codename) {
        return suite.matches(codename + "(-updates|-security|/updates)?");
    }
}
