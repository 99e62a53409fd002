package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Needs;
import dev.suil.resource.Fact;
import dev.suil.resource.Need;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The package managers other than apt. Each has a script for every action, with the packages as arguments. The scripts
 * never ask questions.
 */
enum ListedPackages implements PackageManager {
    /** dnf, or yum on older systems. yum needs a separate step to install an older version. */
    DNF(PackageList.DNF, """
            suil_dnf install "$@"
            suil_downgrade "$@"
            """, """
            suil_newest install "$@"
            suil_newest upgrade "$@"
            """, """
            suil_dnf remove "$@"
            """, "suil_newest upgrade\n"),

    ZYPPER(PackageList.ZYPPER, """
            suil_zypper install --auto-agree-with-licenses --oldpackage -- "$@"
            """, """
            suil_zypper install --auto-agree-with-licenses -- "$@"
            """, """
            suil_zypper remove -- "$@"
            """, "suil_zypper update --auto-agree-with-licenses\n"),

    APK(PackageList.APK, """
            suil_apk add "$@" || { suil_apk update && suil_apk add "$@"; }
            """, """
            suil_apk add --upgrade "$@" || { suil_apk update && suil_apk add --upgrade "$@"; }
            """, """
            suil_apk del "$@"
            """, "suil_apk upgrade\n"),

    /** pacman offers only one version of each package, the newest. */
    PACMAN(PackageList.PACMAN, """
            [ -e "$list" ] || suil_pacman -Sy
            suil_pacman -S -- "$@"
            """, """
            [ -e "$list" ] || suil_pacman -Sy
            suil_pacman -S -- "$@"
            """, """
            suil_pacman -R -- "$@"
            """, "suil_pacman -Su\n");

    private final PackageList list;
    private final String install;
    private final String latest;
    private final String remove;
    private final String upgrade;

    ListedPackages(PackageList list, String install, String latest, String remove, String upgrade) {
        this.list = list;
        this.install = install;
        this.latest = latest;
        this.remove = remove;
        this.upgrade = upgrade;
    }

    @Override
    public boolean isName(String name) {
        return PackageKey.isName(name);
    }

    @Override
    public Fact<?, PackageStatus> fact(String name, @Nullable PackageIndex newest) {
        return new Fact<>(
                list,
                new PackageKey(
                        name,
                        newest != null,
                        newest == null ? null : age(newest).orElse(null)));
    }

    /** The other managers may still fetch their index when they install. dnf has tried that already. */
    @Override
    public List<Need> needs(String name, PackageState wanted, PackageOptions options) {
        if (this != DNF || !(wanted instanceof PackageState.Latest)) {
            return List.of();
        }
        Fact<?, PackageStatus> newest = fact(name, options.newest());
        return List.of(new Need(
                Set.of(newest),
                facts -> !PackageStatus.NEWEST.equals(facts.get(newest).candidate()),
                Messages.text("UpgradeResource.cannotAsk", query()),
                Needs.filesBelow("/etc/")));
    }

    @Override
    public String word(String name, String version) {
        return switch (this) {
            case DNF -> name + "-" + version;
            case ZYPPER -> name + "=" + exact(version);
            case APK ->
                version.endsWith("*") ? name + "~" + version.substring(0, version.length() - 1) : name + "=" + version;
            case PACMAN -> throw new BadResource(Messages.text("ListedPackages.pacmanVersion"));
        };
    }

    private static String exact(String version) {
        if (version.endsWith("*")) {
            throw new BadResource(Messages.text("ListedPackages.zypperWildcard"));
        }
        return version;
    }

    /** For rpm, the desired version may omit the release, as rpm's tools allow. Its epoch is not compared. */
    @Override
    public boolean is(PackageState.Version wanted, String installed) {
        if (wanted.matches(installed) || (this != DNF && this != ZYPPER)) {
            return wanted.matches(installed);
        }
        PackageState.Version plain = new PackageState.Version(wanted.version().replaceFirst("^[0-9]+:", ""));
        int dash = installed.lastIndexOf('-');
        return plain.matches(installed) || (dash > 0 && plain.matches(installed.substring(0, dash)));
    }

    @Override
    public String install(List<String> words, PackageOptions options) {
        return script(
                words, PackageTransaction.missing() + refresh(options.index().stated()) + install);
    }

    @Override
    public String latest(List<String> names, PackageOptions options) {
        return script(names, refresh(options.newest()) + latest);
    }

    @Override
    public String remove(List<String> names, PackageOptions options) {
        return script(names, PackageTransaction.installed() + remove);
    }

    @Override
    public Fact<?, PackageUpgrades> upgrades(UpgradeResource wanted) {
        return new Fact<>(
                new PackageList.Upgrades(list),
                age(wanted.index().newest(null)).map(String::valueOf).orElse(PackageList.Upgrades.ALL));
    }

    @Override
    public String upgrade(UpgradeResource wanted) {
        return functions() + refresh(wanted.index().newest(null)) + upgrade;
    }

    /** A command that shows why the newer versions cannot be listed. */
    String query() {
        return switch (this) {
            case DNF -> "dnf check-update";
            case ZYPPER -> "zypper list-updates";
            case APK -> "apk update";
            case PACMAN -> "pacman -Sy";
        };
    }

    /** Only dnf can be told how old its index may be. */
    private Optional<Long> age(PackageIndex index) {
        return Optional.ofNullable(index.age()).filter(any -> this == DNF);
    }

    /** Updates an index that is too old. */
    private String refresh(PackageIndex index) {
        return age(index)
                .map(age -> "suil_newest '--setopt=*.metadata_expire=" + age + "' makecache\n")
                .orElse("");
    }

    private String script(List<String> words, String does) {
        return functions() + "set -- " + Sh.words(words) + "\n" + does;
    }

    private String functions() {
        return switch (this) {
            case DNF -> Bundled.script(ListedPackages.class, "dnf.sh");
            case ZYPPER -> Bundled.script(ListedPackages.class, "zypper.sh");
            case APK -> Bundled.script(ListedPackages.class, "apk.sh");
            case PACMAN -> Bundled.script(ListedPackages.class, "pacman.sh");
        };
    }
}
