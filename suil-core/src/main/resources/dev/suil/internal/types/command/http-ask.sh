# Requests $url. Sets `$is` to the status, including any redirect URL, and `$body` to the rest of the response.
# Other users can see arguments, so the program reads the address from its input where it can.
# shellcheck shell=sh
if command -v curl >/dev/null 2>&1; then
  # shellcheck disable=SC2154 # set earlier: $url
  answer=$(printf '%s\n' "$url" | sed 's/[\\"]/\\&/g; s/.*/url = "&"/' |
    curl -gsS -m 10 -w '\n%{http_code} %{redirect_url}' -K - 2>&1) || {
    printf '%s\n' "$answer" | sed -n '/^curl: /{p;q;}'
    exit 1
  }
  is=${answer##*"$nl"} body=${answer%"$nl"*}
elif ! command -v wget >/dev/null 2>&1; then
  echo 'curl or wget is not installed'
  exit 1
else
  if wget --version >/dev/null 2>&1; then
    get() { printf '%s\n' "$url" | timeout 10 wget --auth-no-challenge "$@" -i -; }
  elif [ -n "${suil_with_login:-}" ]; then # set by SeparateShell
    echo 'the wget of BusyBox would show the login or token in the address to other users: install curl'
    exit 1
  elif [ "${url%%:*}" = https ]; then
    echo 'the wget of BusyBox cannot check certificates: install curl'
    exit 1
  else
    get() { timeout 10 wget "$@" -- "$url"; }
  fi
  answer=$(get -S -O /dev/null 2>&1) || :
  is=$(printf '%s\n' "$answer" | sed -n '/^ *HTTP\/[0-9.]* /{s///p;q;}')
  if [ -z "$is" ]; then
    printf '%s\n' "$answer" | grep '^ERROR: ' || printf '%s\n' "$answer"
    exit 1
  fi
  # shellcheck disable=SC2034 # used later: $body
  [ -z "$text" ] || body=$(get -q -O - 2>/dev/null) || :
fi
