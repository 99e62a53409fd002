# Prints the packages in the arguments that neither dpkg nor apt's index knows.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
there=$(dpkg-query -W -f '${Package} ${Package}:${Architecture} ' -- "$@" 2>/dev/null)
for name do
  shift
  case " $there " in *" $name "*) ;; *) set -- "$@" "$name";; esac
done
for index in /var/lib/apt/lists/*_Packages*; do break; done
if [ $# -gt 0 ] && [ -e "$index" ]; then
  known=$(apt-cache -o APT::Cmd::Pattern-Only=true ${suil_apt_cache:+"-oDir::Cache::srcpkgcache=$suil_apt_cache"} \
    policy -- "$@" 2>/dev/null | sed -n 's/^\([^ ].*\):$/\1/p' | tr '\n' ' ')
  arch=$(dpkg --print-architecture)
  for name do
    case " $known " in *" $name "* | *" ${name%":$arch"} "*) ;; *) printf '%s\n' "$name";; esac
  done
fi
echo end
