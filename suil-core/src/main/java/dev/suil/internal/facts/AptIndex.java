package dev.suil.internal.facts;

/** Shell functions for the apt package index. */
public final class AptIndex {

    /**
     * {@code suil_is_old [SECONDS]} succeeds if the index is missing or has reached that age. Every update uses the
     * folder {@code partial}, even if it downloads nothing.
     */
    public static final String IS_OLD = """
            suil_is_old() {
              for list in /var/lib/apt/lists/*_Packages*; do break; done
              updated=$(stat -c %Y /var/lib/apt/lists/partial 2>/dev/null) && [ -e "$list" ] || return 0
              [ $(($(date +%s) - updated)) -ge "${1:-9999999999}" ]
            }
            """;

    /**
     * {@code suil_index [SECONDS]} selects the index that {@code suil_with PROGRAM WORD...} uses: the host's own, or a
     * new one in a temporary folder if the host's index is older than SECONDS. It fails if a repository cannot be
     * reached.
     */
    static final String READ = IS_OLD + """
            lists= use= fetched=
            trap '[ -z "$lists" ] || rm -rf "$lists"' EXIT
            trap 'exit 1' HUP INT TERM
            suil_with() {
              program=$1
              shift
              [ -z "$use" ] || set -- -o Dir::State::lists="$use" -o Dir::Cache::pkgcache="$use/cache.bin" \\
                -o Dir::Cache::srcpkgcache= "$@"
              "$program" -q "$@" </dev/null 2>/dev/null
            }
            suil_index() {
              use=
              suil_is_old "$1" || return 0
              [ -n "$fetched" ] || suil_fetch
              use=$lists
              return "$fetched"
            }
            suil_fetch() {
              lists=$(mktemp -d -p /var/tmp) && chmod 755 "$lists" || { fetched=1; return; }
              # Only files that have changed are then downloaded.
              cp -l /var/lib/apt/lists/*_* "$lists" 2>/dev/null
              use=$lists
              suil_with apt-get update -o Acquire::Retries=0 -o Acquire::http::Timeout=15 \\
                -o Acquire::https::Timeout=15 -o APT::Update::Error-Mode=any >/dev/null
              fetched=$?
            }
            """;

    private AptIndex() {}
}
