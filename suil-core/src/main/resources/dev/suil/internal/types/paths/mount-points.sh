# For each argument, prints the mount points at or below that path, and then "end".
# shellcheck shell=sh
LC_ALL=C awk '
  BEGIN { for (i = 2; i < ARGC; i++) { path[i] = ARGV[i]; ARGV[i] = "" } }
  { point[NR] = $2 }
  END {
    for (i = 2; i < ARGC; i++) {
      for (n = 1; n <= NR; n++) if (index(point[n] "/", path[i] "/") == 1) print "at " point[n]
      print "end"
    }
  }' /proc/self/mounts "$@"
