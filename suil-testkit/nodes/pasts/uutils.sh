# uutils and sudo-rs are the default programs, on Debian 13 or later. GNU's programs are gone, also under other names.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install rust-coreutils sudo-rs
for program in /usr/lib/cargo/bin/coreutils/* /usr/lib/cargo/bin/sudo /usr/lib/cargo/bin/visudo; do
  for path in "/usr/bin/${program##*/}" "/usr/sbin/${program##*/}"; do
    [ ! -e "$path" ] || /usr/bin/coreutils ln -sf "$program" "$path"
  done
done
