# Gives apt the whole files that apt-download.sh has for the transaction in the arguments, and ends its work on that
# transaction. apt verifies the files in its folder `partial`; in the folder above, it would compare only their size.
# shellcheck shell=sh
[ -z "${suil_apt_folder:-}" ] || for later in "$suil_apt_folder"/later.*; do
  case " $(head -n 1 "$later/packages" 2>/dev/null) " in *" $1 "*) ;; *) continue ;; esac
  # shellcheck disable=SC2154,SC2086,SC2034 # apt-config sets $archives, and apt.sh uses the list $taken
  {
    mv "$later" "$suil_apt_folder/taken" &&
      taken=$(cd "$suil_apt_folder/taken/partial" && stat -c '%n %s' -- *.deb | grep -xFf ../sizes | cut -d ' ' -f 1) &&
      [ -n "$taken" ] && eval "$(apt-config shell archives Dir::Cache::archives/d)" &&
      (cd "$suil_apt_folder/taken/partial" && mv -- $taken "${archives:?}partial/")
    rm -rf "$suil_apt_folder/taken"
  } 2>/dev/null || :
  break
done
