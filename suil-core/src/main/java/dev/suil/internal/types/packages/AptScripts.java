package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;

/**
 * Scripts that run apt and dpkg. They never ask questions: configuration files that were changed by hand are kept,
 * changelogs are not shown, and no services are offered for restart. They wait at most five minutes for a lock and
 * print who holds it. If they fail, their output ends with the reason.
 */
public final class AptScripts {

    private AptScripts() {}

    /** Installs packages, and upgrades those that are already installed. */
    static String latest(List<String> names, PackageOptions options) {
        return prepare(names, options, options.newest()) + "set -- " + Sh.words(names) + "\n" + installArguments();
    }

    /** Installs packages that are missing, or not installed in the requested version. */
    static String install(List<String> words, PackageOptions options) {
        return (options.url().isPresent() ? Fetched.READ_INPUT : "")
                + prepare(words, options, options.index().stated()) + Bundled.script(AptScripts.class, "apt-has.sh")
                + options.file()
                        .map(file -> download(file, words.get(0)))
                        .orElseGet(() -> "set -- " + Sh.words(words) + "\n")
                + """
                # What another package brought along meanwhile is kept for itself.
                for name do ! suil_has "$name" || apt-mark manual -- "$name" >/dev/null; done
                """ + PackageTransaction.missing() + installArguments();
    }

    /**
     * Sets the variables for {@link #installArguments}, answers debconf questions, and lifts holds on the packages until the
     * script ends.
     */
    private static String prepare(List<String> words, PackageOptions options, PackageIndex index) {
        String names = Sh.words(words.stream().map(AptScripts::name).toList());
        return common()
                + (options.debconf().isEmpty() ? "" : "debconf-set-selections\n")
                + variables(index)
                + " options="
                + aptOptions(options) + "\n"
                + (options.hold().isEmpty() ? "" : """
                held=$(apt-mark showhold -- %s 2>/dev/null | tr '\\n' ' ')
                # shellcheck disable=SC2086
                [ -z "$held" ] || apt-mark unhold -- $held >/dev/null
                """.formatted(names));
    }

    private static String variables(PackageIndex index) {
        return "age=" + Sh.quote(index.arguments().get(0)) + " optional="
                + Sh.quote(index.arguments().get(1));
    }

    static String aptOptions(PackageOptions options) {
        List<String> words = new ArrayList<>();
        options.defaultRelease().ifPresent(release -> words.add("-t " + release));
        options.installRecommends().ifPresent(on -> words.add(on ? "--install-recommends" : "--no-install-recommends"));
        return words.isEmpty() ? "" : "'" + String.join(" ", words) + "'";
    }

    private static String name(String word) {
        return word.replaceFirst("=.*", "");
    }

    /** Downloads a file, checks that it contains the package {@code word}, and makes it the only argument. */
    private static String download(Fetched file, String word) {
        String name = name(word).replaceFirst(":.*", "");
        return OtherUsers.ENTER
                + "folder=$(mktemp -d)\n"
                + file.script("\"$folder/package.deb\"")
                + """
                set -- "$folder/package.deb"
                is=$(dpkg-deb -W --showformat='${Package} ${Version}' "$1")
                case $is in
                  "%s "%s) ;;
                  *) echo "the file at the url has another package: $is" >&2; exit 1;;
                esac
                """.formatted(name, word.contains("=") ? word.replaceFirst(".*=", "") : "*");
    }

    static String remove(List<String> names, PackageOptions options) {
        return common() + """
                suil_has() { dpkg-query -W -- "$1" >/dev/null 2>&1; }
                """ + "set -- " + Sh.words(names) + "\n" + PackageTransaction.installed()
                + "suil_apt remove " + (options.purge() ? "--purge " : "")
                + (options.autoremove() ? "--auto-remove " : "") + "-- \"$@\"\n";
    }

    /** An upgrade may leave more unneeded dependencies than apt can predict, such as old kernels. */
    static String upgrade(PackageIndex index, boolean autoremove) {
        return common() + update() + half()
                + variables(index) + "\n"
                + "suil_is_updated || ! suil_is_old \"$age\" || suil_update || [ -n \"$optional\" ] || exit 1\n"
                + "suil_apt upgrade --with-new-pkgs || { suil_half; exit 1; }\n"
                + (autoremove ? "suil_apt autoremove\n" : "");
    }

    /** Only dpkg's own unfinished work is an error: a package that cannot be configured can still be removed. */
    static String configure() {
        return common() + """
                suil_patiently dpkg --force-confdef --force-confold --configure -a ||
                  [ -z "$(ls -A /var/lib/dpkg/updates)" ]
                """;
    }

    /**
     * Fetches only the index of the sources file {@code %s}, and keeps the indexes of all other sources. This fails if
     * the repository cannot be reached, its signature is not valid, or another file has a different key for it. Then the
     * file is not put in place.
     */
    static String trySources() {
        return "set -e\n" + common() + "new=%s\n" + Bundled.script(AptScripts.class, "apt-try-sources.sh");
    }

    private static String update() {
        return AptIndex.isOld() + Bundled.script(AptScripts.class, "apt-update.sh");
    }

    private static String installArguments() {
        return update()
                + half()
                + Bundled.script(AptScripts.class, "apt-downloaded.sh")
                + Bundled.script(AptScripts.class, "apt-install.sh")
                + Bundled.script(AptScripts.class, "apt-install-current.sh");
    }

    /** @param transactions the arguments of {@code suil_prepare_apt} after its script */
    static String prepareApply(List<String> transactions) {
        return AptIndex.cache() + Bundled.script(AptScripts.class, "apt-folder.sh") + "suil_prepare_apt "
                + Sh.quote(Bundled.script(AptScripts.class, "apt-download.sh")) + " " + Sh.words(transactions);
    }

    private static String common() {
        return Bundled.script(AptScripts.class, "apt.sh");
    }

    private static String half() {
        return Bundled.script(AptScripts.class, "apt-half.sh");
    }
}
