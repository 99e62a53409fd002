package dev.suil.internal.facts;

/**
 * Shell functions for folders controlled by other users, who can replace any entry in them at any moment. Scripts that
 * read or change files must use these functions.
 */
public final class OtherUsers {

    /**
     * {@code suil_enter PATH} changes to a folder. It follows links only if no other user can change them.
     * {@code suil_down NAME} changes to a folder in the current one, and follows no link. {@code suil_own FOLDER}
     * succeeds if only root and the current user can write there. {@code suil_open NAME} opens a file in the current
     * folder as descriptor 9, and follows no link. If a link is refused, the shell exits with status 3 and a message.
     */
    public static final String ENTER = """
            suil_fail() { echo "$1" >&2; exit 1; }
            suil_is() { [ -e "$1" ] || [ -L "$1" ]; }
            suil_is_folder() { [ -d "$1" ] && [ ! -L "$1" ]; }
            suil_own() {
              set -- "$1" $(stat -c '%u %a' "$1")
              { [ "$2" = 0 ] || [ -O "$1" ]; } && [ $((0$3 & 022)) = 0 ]
            }
            suil_refuse() {
              who=$(stat -c %U "$1")
              [ "$who" != root ] || who='root in which other users can write'
              echo "${1%/}/$2 is a link in a folder of $who, and suil does not follow it: remove the link, or use its target path" >&2
              exit 3
            }
            suil_open() {
              exec 9<"./$1"
              # The name may have been a link at that moment.
              at=$(readlink /proc/self/fd/9; echo .)
              [ "${at%??}" = "${PWD%/}/$1" ] || suil_refuse "$PWD" "$1"
            }
            # bash sets PWD before it changes the folder, and the name can be replaced in between. The second step sets it to
            # where the shell really is.
            suil_cd() { cd -P -- "$1" 2>/dev/null && cd -P /proc/self/cwd 2>/dev/null; }
            suil_down() {
              up=$PWD
              suil_cd "./$1" ||
                suil_fail "the directory ${up%/}/$1 does not exist: declare a directory resource first"
              [ "$PWD" = "${up%/}/$1" ] || [ "$1" = .. ] || suil_refuse "$up" "$1"
            }
            suil_enter() {
              ! suil_cd "$1" || [ "$PWD" != "$1" ] || return 0
              cd /
              rest=$1/ links=0
              while [ -n "$rest" ]; do
                part=${rest%%/*} rest=${rest#*/}
                if [ -z "$part" ] || [ "$part" = . ]; then
                  continue
                elif [ ! -L "./$part" ]; then
                  suil_down "$part"
                else
                  suil_own . || suil_refuse "$PWD" "$part"
                  links=$((links + 1))
                  [ $links -le 40 ] || suil_fail "$1 goes through too many links"
                  to=$(readlink "./$part"; echo .)
                  to=${to%??}
                  [ "${to#/}" = "$to" ] || cd /
                  rest=$to/$rest
                fi
              done
            }
            """;

    /**
     * For files that may be links themselves. {@code suil_real PATH} prints the path that such a link resolves to, and
     * {@code suil_read PATH} prints the file there. Both refuse links that another user can change.
     */
    public static final String FOLLOW = """
            suil_real() {
              real=$1 hops=0
              while
                above=${real%/*} name=${real##*/}
                [ -d "${above:-/}" ]
              do
                suil_enter "${above:-/}"
                real=${PWD%/}/$name
                [ -L "./$name" ] || break
                suil_own . || suil_refuse "$PWD" "$name"
                hops=$((hops + 1))
                [ $hops -le 40 ] || suil_fail "$1 goes through too many links"
                real=$(readlink "./$name"; echo .)
                real=${real%??}
                [ "${real#/}" != "$real" ] || real=${PWD%/}/$real
              done
              printf %s "$real"
            }
            suil_read() (
              file=$(suil_real "$1" && echo .) || exit
              file=${file%.} above=${file%/*}
              suil_enter "${above:-/}"
              suil_open "${file##*/}"
              cat <&9
            )
            """;

    /**
     * {@code suil_as USER COMMAND} runs a command as a user in this folder and session. The command ends when the
     * script does.
     */
    public static final String AS = """
            suil_as() {
              if command -v runuser >/dev/null 2>&1; then
                runuser -s /bin/sh --session-command "$2" "$1"
              else
                su -s /bin/sh -c "$2" "$1"
              fi
            }
            """;

    /**
     * {@code suil_in_tree COMMAND} runs a command in the Git tree in the current folder, as the user who owns the tree:
     * git runs programs that the tree's configuration names. If the tree belongs to the current user but others can
     * write to its {@code .git}, the function fails.
     *
     * <p>git uses absolute paths. If another user can replace a parent folder of a root-owned tree, git works at a path
     * that only git can see.
     */
    public static final String IN_TREE = AS + """
            suil_fixed() (
              while [ "$PWD" != / ]; do
                cd -P ..
                set -- $(stat -c '%u %a' .)
                # In a folder like /tmp, others cannot replace what belongs to root.
                [ "$1" = 0 ] && { [ $((0$2 & 022)) = 0 ] || [ -k . ]; } || return 1
              done
            )
            suil_in_tree() {
              owner= open= me=$(id -u)
              for file in . .git .git/config .git/hooks .git/info; do
                set -- "$1" $(stat -L -c '%u %a %U' "$file" 2>/dev/null)
                [ "${2:-$me}" = "$me" ] || owner=$4
                [ "$file" = . ] || [ $((0$3 & 022)) = 0 ] || open=$file
              done
              # Otherwise git trusts the trees of the user who called sudo.
              unset SUDO_UID
              if [ -n "$owner" ]; then
                suil_as "$owner" "$1"
              elif [ -n "$open" ]; then
                echo "other users can write to $PWD/$open, so git could run their programs: remove that right" >&2
                return 1
              elif [ "$me" != 0 ] || suil_fixed; then
                sh -c "$1"
              elif unshare -m mount -c --bind . /sys 2>/dev/null; then
                unshare -m sh -ec 'mount -c --bind . /sys; cd /sys; exec sh -c "$1"' sh "$1"
              else
                echo "another user can replace a folder above $PWD while git works there: put the tree elsewhere, or let it belong to that user" >&2
                return 1
              fi
            }
            """;

    private OtherUsers() {}
}
