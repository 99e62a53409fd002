# Read the tables of `restic snapshots --compact` and `restic forget --dry-run --compact`.
# shellcheck shell=sh
ids() { sed -n 's/^\([0-9a-f]\{8\}\)  .*/\1/p'; }
removed_ids() { sed -n '/^remove [0-9]* snapshots/,$p' | ids; }
