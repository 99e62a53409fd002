package dev.suil.internal.types.packages;

import dev.suil.internal.text.Bundled;
import dev.suil.internal.text.Messages;
import dev.suil.resource.Fact;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The package managers other than apt. Each has a script for every action, with the packages as arguments. The scripts
 * never ask questions.
 */
enum ListedPackages implements PackageManager {
    /** dnf, or yum on older systems. yum needs a separate step to install an older version. */
    DNF(PackageList.DNF, """
            suil_dnf install -- "$@"
            case $dnf in *yum) suil_dnf downgrade -- "$@" 2>/dev/null || :;; esac
            """, """
            suil_dnf install -- "$@"
            suil_dnf upgrade -- "$@"
            """, """
            suil_dnf remove -- "$@"
            """, "suil_dnf upgrade\n"),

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
        return list.of(name, newest != null);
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

    /** For rpm, the desired version may omit the release, as rpm's tools allow. */
    @Override
    public boolean is(PackageState.Version wanted, String installed) {
        int dash = installed.lastIndexOf('-');
        boolean rpm = this == DNF || this == ZYPPER;
        return wanted.matches(installed) || rpm && dash > 0 && wanted.matches(installed.substring(0, dash));
    }

    @Override
    public String install(List<String> words, PackageOptions options) {
        return script(words, PackageTransaction.missing() + install);
    }

    @Override
    public String latest(List<String> names, PackageOptions options) {
        return script(names, latest);
    }

    @Override
    public String remove(List<String> names, PackageOptions options) {
        return script(names, PackageTransaction.installed() + remove);
    }

    @Override
    public Fact<?, PackageUpgrades> upgrades(UpgradeResource wanted) {
        return new Fact<>(new PackageList.Upgrades(list), "all");
    }

    @Override
    public String upgrade(UpgradeResource wanted) {
        return functions() + upgrade;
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
