package dev.suil.internal.types;

import dev.suil.internal.facts.AptIndex;
import dev.suil.internal.facts.OtherUsers;
import dev.suil.resource.Sh;
import java.util.List;

/**
 * Scripts that run apt and dpkg. They never ask questions: configuration files that were changed by hand are kept,
 * changelogs are not shown, and no services are offered for restart. They wait at most five minutes for a lock and
 * print who holds it. If they fail, their output ends with the reason.
 */
final class AptScripts {

    private static final String COMMON = """
            export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l APT_LISTCHANGES_FRONTEND=none UCF_FORCE_CONFFOLD=1
            log= folder= held=
            suil_end() {
              rm -rf "$log" "$folder"
              # shellcheck disable=SC2086
              [ -z "$held" ] || apt-mark hold -- $held >/dev/null
            }
            trap suil_end EXIT
            trap 'exit 1' HUP INT TERM
            # A file and no pipe: a daemon that a package starts may keep a pipe open for ever.
            log=$(mktemp)
            suil_holder() { grep -e 'Could not get lock' -e 'locked by another process' "$log" | head -n 1; }
            suil_patiently() {
              left=150
              until "$@" </dev/null >"$log" 2>&1; do
                holder=$(suil_holder)
                if [ $left -gt 0 ] && [ -n "$holder" ]; then
                  [ $left -lt 150 ] || echo "waiting: $holder" >&2
                  left=$((left - 1))
                  sleep 2
                else
                  cat "$log"
                  [ -z "$holder" ] || echo "$holder"
                  sed -n -e '/^dpkg: error processing/{N;s/\\n */ /p;}' -e '/^E: Failed to fetch/p' "$log" | head -n 1
                  return 1
                fi
              done
            }
            suil_apt() {
              suil_patiently apt-get -q -y -o Dpkg::Use-Pty=0 \\
                -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
            }
            """;

    /**
     * Fetches only the index of the sources file {@code %s}, and keeps the indexes of all other sources. This fails if
     * the repository cannot be reached, its signature is not valid, or another file has a different key for it. Then the
     * file is not put in place.
     */
    static final String TRY_SOURCES = "set -e\n" + COMMON + """
            new=%s
            folder=$(mktemp -d)
            cat "$new" >"$folder/${new##*/}"
            # apt refuses all work if two files contradict each other.
            if apt-get indextargets >/dev/null 2>&1; then
              mkdir "$folder/all"
              cp /etc/apt/sources.list.d/*.* "$folder/all" 2>/dev/null || :
              cp "$folder/${new##*/}" "$folder/all"
              apt-get indextargets -o Dir::Etc::sourceparts="$folder/all" >/dev/null
            fi
            # The other indexes must not look newer than they are.
            touch -d @0 "$folder/updated"
            ! [ -e /var/lib/apt/lists/partial ] || touch -r /var/lib/apt/lists/partial "$folder/updated"
            suil_apt update -o Dir::Etc::sourcelist="$folder/${new##*/}" -o Dir::Etc::sourceparts=- \\
              -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any
            touch -r "$folder/updated" /var/lib/apt/lists/partial
            """;

    /** Updates the index at most once per apply, unless apt's sources files have changed since the update. */
    private static final String UPDATE = AptIndex.IS_OLD + """
            suil_is_updated() {
              [ /run/suil/apt-renewed -nt /run/suil/lock ] &&
                [ -z "$(find /etc/apt/sources.list* -newer /run/suil/apt-renewed)" ]
            }
            suil_update() {
              suil_apt update
              [ ! -d /run/suil ] || : >/run/suil/apt-renewed
            }
            """;

    /** Prints packages that dpkg has left half installed. */
    private static final String HALF = """
            suil_states() { dpkg-query -W -f '${db:Status-Status} ${binary:Package}\\n'; }
            suil_half() {
              half=$(suil_states | sed -n -e 's/^half-[a-z]* //p' -e 's/^unpacked //p' | tr '\\n' ' ')
              [ -z "$half" ] || echo "left behind: ${half% }, half installed; see dpkg --audit"
            }
            """;

    /**
     * Installs packages. The index is updated if it is older than {@code $age}, is missing, or the packages cannot be
     * downloaded with it. {@code $options} are passed to apt.
     */
    private static final String INSTALL = UPDATE + HALF + """
                suil_present() { suil_states | sed -e '/^not-installed /d' -e '/^config-files /d' -e 's/.* //'; }
                suil_removed() { suil_states | sed -n 's/^config-files //p'; }
                suil_since() { grep -v -x -F -e "$1" | tr '\\n' ' '; }
                # What is new is removed again if something fails, but never purged: that could delete data.
                # dpkg keeps a new package that an upgraded one needs. apt would remove both.
                suil_install() {
                  present=$(suil_present) removed=$(suil_removed) marks=/var/lib/apt/extended_states
                  known=$(cat "$marks" 2>/dev/null) || :
                  # shellcheck disable=SC2086
                  why=$(suil_apt install --allow-downgrades $options -- "$@") && return 0
                  printf '%s\\n' "$why"
                  new=$(suil_present | suil_since "$present")
                  # shellcheck disable=SC2086
                  [ -z "$new" ] || suil_patiently dpkg --remove -- $new >/dev/null || :
                  suil_half
                  new=$(suil_states | sed -n 's/^installed //p' | suil_since "$present")
                  files=$(suil_removed | suil_since "$removed")
                  # dpkg does not know what apt has noted of the packages that are removed again.
                  if [ -n "$half$new" ]; then
                    :
                  elif [ -z "$known" ]; then
                    rm -f "$marks"
                  else
                    cp -p "$marks" "$marks.new" && printf '%s\\n\\n' "$known" >"$marks.new" && mv "$marks.new" "$marks"
                  fi
                  # shellcheck disable=SC2086
                  [ -z "$new" ] || printf '%s install\\n' $new | dpkg --set-selections
                  [ -z "$new" ] || echo "left behind: ${new% }"
                  [ -z "$files" ] || echo "left behind: the configuration files of ${files% }"
                  [ -z "$half$new$files" ] || printf '%s\\n' "$why" | tail -n 1
                  return 1
                }
                # shellcheck disable=SC2086
                if suil_is_old '' || ! suil_is_updated && {
                  suil_is_old "$age" ||
                    ! suil_apt install --allow-downgrades --download-only $options -- "$@" >/dev/null
                }; then
                  suil_update
                fi
                suil_install "$@"
                """;

    private AptScripts() {}

    /** Installs packages, and upgrades those that are already installed. */
    static String latest(List<String> names, PackageOptions options) {
        return prepare(names, options) + "set -- " + Sh.words(names) + "\n" + INSTALL;
    }

    /** Installs packages that are missing, or not installed in the requested version. */
    static String install(List<String> words, PackageOptions options) {
        return prepare(words, options) + """
                suil_has() {
                  # Without an architecture the node's own is meant, and dpkg-query answers for any.
                  case $1 in *:*) arch=${1#*:};; *) arch=$(dpkg --print-architecture);; esac
                  dpkg-query -Wf '${db:Status-Status} ${Architecture}\\n' -- "$1" 2>/dev/null |
                    grep -q -x -e "installed $arch" -e 'installed all'
                }
                """
                + options.file()
                        .map(file -> download(file, words.get(0)))
                        .orElseGet(() -> "set -- " + Sh.words(words) + "\n")
                + """
                # What another package brought along meanwhile is kept for itself.
                for name do ! suil_has "$name" || apt-mark manual -- "$name" >/dev/null; done
                """ + PackageTransaction.MISSING + INSTALL;
    }

    /**
     * Sets the variables for {@link #INSTALL}, answers debconf questions, and lifts holds on the packages until the
     * script ends.
     */
    private static String prepare(List<String> words, PackageOptions options) {
        String names = Sh.words(words.stream().map(AptScripts::name).toList());
        return COMMON
                + (options.debconf().isEmpty() ? "" : "debconf-set-selections\n")
                + "age=" + options.index().age().map(String::valueOf).orElse("")
                + " options="
                + options.defaultRelease()
                        .map(release -> "'-t " + release + "'")
                        .orElse("") + "\n"
                + (options.hold().isEmpty() ? "" : """
                held=$(apt-mark showhold -- %s 2>/dev/null | tr '\\n' ' ')
                # shellcheck disable=SC2086
                [ -z "$held" ] || apt-mark unhold -- $held >/dev/null
                """.formatted(names));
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
        return COMMON + """
                suil_has() { dpkg-query -W -- "$1" >/dev/null 2>&1; }
                """ + "set -- " + Sh.words(names) + "\n" + PackageTransaction.INSTALLED
                + "suil_apt remove " + (options.purge() ? "--purge " : "")
                + (options.autoremove() ? "--auto-remove " : "") + "-- \"$@\"\n";
    }

    /** An upgrade may leave more unneeded dependencies than apt can predict, such as old kernels. */
    static String upgrade(IndexFields index, boolean autoremove) {
        return COMMON + UPDATE + HALF
                + "suil_is_updated || ! suil_is_old '"
                + index.age().map(String::valueOf).orElse("")
                + "' || suil_update\n"
                + "suil_apt upgrade --with-new-pkgs || { suil_half; exit 1; }\n"
                + (autoremove ? "suil_apt autoremove\n" : "");
    }

    /** Only dpkg's own unfinished work is an error: a package that cannot be configured can still be removed. */
    static String configure() {
        return COMMON + """
                suil_patiently dpkg --force-confdef --force-confold --configure -a ||
                  [ -z "$(ls -A /var/lib/dpkg/updates)" ]
                """;
    }
}
