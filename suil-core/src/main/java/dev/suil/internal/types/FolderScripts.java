package dev.suil.internal.types;

import dev.suil.internal.facts.OtherUsers;
import dev.suil.resource.Sh;
import java.util.List;

/**
 * Shell functions for work in folders that other users own. Such a user can replace any name in the folder at any
 * moment, so a script never uses a path. It enters the folder once, so replacing a name later has no effect. It then
 * creates new files in a private folder there. Every type that writes, removes or changes owners uses these functions.
 */
final class FolderScripts {

    /**
     * {@code suil_stage} creates a private folder in the current one and enters it: {@code ..} is then the folder that
     * others may own. {@code suil_place NAME} moves the finished {@code ./new/NAME} there, and replaces a file or link.
     * The private folder is removed when the script ends, after {@code suil_undo} if the script failed.
     * {@code suil_pin NAME} sets {@code $was} to a name of the file {@code ../NAME} that others cannot replace.
     *
     * <p>{@code suil_alone PATH ADVICE} is for programs that use paths, such as {@code mount}: it ends the script if
     * another user can change a folder above the path.
     */
    static final String STAGE = OtherUsers.ENTER + """
            missing=
            suil_undo() { :; }
            suil_leave() {
              status=$?
              set +e
              [ $status = 0 ] || suil_undo
              ! cd -P /proc/self/fd/8 2>/dev/null || suil_clear
              [ $status = 0 ] || [ -z "$missing" ] || suil_unmake "$path"
              exit $status
            }
            suil_stage() {
              # Left by an apply of this host that lost its power, unless a process works there. Other hosts can share the
              # folder.
              host=$(cat /etc/machine-id /proc/sys/kernel/hostname 2>/dev/null | sha256sum)
              host=${host%"${host#????????}"}
              for left in ".suil.$host".??????; do
                [ ! -d "$left/new" ] || ls -l /proc/[0-9]*/cwd 2>/dev/null | grep -qF -e "> ${PWD%/}/$left" ||
                  (suil_down "$left"; [ ! -O . ] || ! suil_own . || suil_clear) 2>/dev/null || :
              done
              trap suil_leave EXIT
              trap 'exit 1' HUP INT TERM
              exec 8</dev/null
              stage=$(mktemp -d "./.suil.$host.XXXXXX")
              stage=${stage#./}
              suil_down "$stage"
              suil_own . || suil_fail "$PWD was replaced"
              exec 8<.
              mkdir -m 700 new
            }
            suil_alone() (
              above=${1%/*}
              while [ ! -d "${above:-/}" ]; do above=${above%/*}; done
              suil_enter "${above:-/}"
              while [ "$PWD" != / ]; do
                suil_own . ||
                  suil_fail "users other than root can write in $PWD of $(stat -c %U .), and could replace $1: $2"
                cd -P ..
              done
            )
            suil_clear() {
              rmdir new "../${PWD##*/}" 2>/dev/null || { rm -rf ./*; rmdir "../${PWD##*/}"; }
            }
            suil_pin() {
              was=./was
              ln -- "../$1" "$was" 2>/dev/null || {
                # Not every file system has hard links, and a file can be a mount point.
                suil_own .. || suil_fail "$1 cannot be changed safely in this folder of $(stat -c %U ..): declare it with 'as'"
                was=../$1
              }
            }
            suil_place() {
              ! mv -f -- "./new/$1" ../ 2>/dev/null || return 0
              ! suil_is_folder "../$1" || suil_fail "$1 is a directory"
              if [ -f "../$1" ] && suil_own ..; then
                # A file that is itself a mount point cannot be replaced, only written to.
                cat "../$1" >before
                cat "./new/$1" >"../$1" || { cat before >"../$1" || :; exit 1; }
                suil_keep "./new/$1" "../$1"
              else
                mv -f -- "./new/$1" ../
              fi
            }
            suil_keep() {
              # If cp can, also access lists, which are part of the mode, other attributes and labels.
              cp --attributes-only --preserve=mode,ownership,xattr "$1" "$2" 2>/dev/null ||
                cp --attributes-only --preserve=mode,ownership "$1" "$2" 2>/dev/null || {
                  chown "$(stat -c %u:%g "$1")" "$2"
                  chmod "$(stat -c %a "$1")" "$2"
                }
              [ ! -e /sys/fs/selinux/enforce ] || cp --attributes-only --preserve=context "$1" "$2" 2>/dev/null || :
            }
            """;

    /**
     * {@code suil_make PATH [MODE]} creates a missing folder and the missing folders above it in one step. If the
     * script fails, the folders that it created for {@code $path} are removed again if they are empty.
     * {@code suil_unmake PATH} does so at once.
     */
    static final String MAKE = STAGE + """
            suil_make() {
              missing= above=$1
              while ! suil_is "${above:-/}"; do
                missing=$above above=${above%/*}
              done
              trap suil_leave EXIT
              [ -z "$missing" ] || (
                suil_enter "${above:-/}"
                suil_stage
                made=./new/${1#"$above"/}
                mkdir -p -- "${made%/*}"
                mkdir -m "${2:-755}" -- "$made"
                mv -f -- "./new/${missing##*/}" ../
              )
            }
            suil_unmake() {
              made=$1
              while [ -n "$missing" ] && [ ${#made} -ge ${#missing} ]; do
                above=${made%/*}
                (suil_enter "${above:-/}"; rmdir -- "./${made##*/}") 2>/dev/null || break
                made=$above
              done
            }
            """;

    /**
     * {@code suil_remove NAME} removes an entry of the current folder with everything in it, but only on the same file
     * system.
     */
    static final String REMOVE = """
            suil_remove() {
              # GNU rm works by descriptor. Others go by path, so each folder is entered for them.
              if rm -f --one-file-system 2>/dev/null; then
                rm -rf --one-file-system -- "./$1"
              elif [ -d "./$1" ] && [ ! -L "./$1" ]; then
                find "./$1" -xdev -depth -type d -exec sh -c '
                  top=$1
                  shift
                  for folder do
                    cd -P "$top/$folder" && cd -P /proc/self/cwd && [ "$PWD" = "$top${folder#.}" ] || exit 1
                    find . -mindepth 1 -maxdepth 1 ! -type d -exec rm -f {""} +
                    cd -P .. && rmdir "./${folder##*/}" || exit 1
                  done' sh "${PWD%/}" {} +
              else
                rm -f -- "./$1"
              fi
            }
            """;

    private static final String EACH = """
            top=$1
            shift
            suil_at() {
              { cd -P "$top${1#.}" && cd -P /proc/self/cwd; } 2>/dev/null || return 1
              [ "$PWD" = "$top${1#.}" ] || { echo "$top${1#.} was replaced by a link" >&2; exit 1; }
            }
            for entry do
            """;

    private FolderScripts() {}

    /**
     * Runs {@code action} for each {@code $entry} that {@code find} finds. An entry is a path under the current folder.
     * It can be replaced at any moment, so the action must change to the folder where it works with
     * {@code suil_at FOLDER}. That fails if the folder no longer exists.
     *
     * @param find the command and its arguments; the search starts at {@code .}
     */
    static String each(List<String> find, String action) {
        // find would replace braces anywhere in the script.
        String code = (REMOVE + EACH + action + "done").replace("{}", "{\"\"}");
        return Sh.words(find) + " -exec sh -c " + Sh.quote(code) + " sh \"${PWD%/}\" {} +";
    }

    /** Returns {@code path} as {@code find .} prints it when run in {@code folder}. */
    static String below(String folder, String path) {
        return "." + path.substring(folder.length());
    }
}
