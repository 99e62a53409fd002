# Requests $url. Sets `$is` to the status, including any redirect URL, and `$body` to the rest of the response.
# shellcheck shell=sh
if command -v curl >/dev/null 2>&1; then
  # shellcheck disable=SC2154 # set earlier: $url
  answer=$(curl -gsS -m 10 -w '\n%{http_code} %{redirect_url}' -- "$url" 2>&1) || {
    printf '%s\n' "$answer" | sed -n '/^curl: /{p;q;}'
    exit 1
  }
  is=${answer##*"$nl"} body=${answer%"$nl"*}
elif ! command -v wget >/dev/null 2>&1; then
  echo 'curl or wget is not installed'
  exit 1
else
  case $url in https:*)
    wget --version >/dev/null 2>&1 || {
      echo 'the wget of BusyBox cannot check certificates: install curl'
      exit 1
    }
  esac
  answer=$(timeout 10 wget -S -O /dev/null -- "$url" 2>&1) || :
  is=$(printf '%s\n' "$answer" | sed -n '/^ *HTTP\/[0-9.]* /{s///p;q;}')
  if [ -z "$is" ]; then
    printf '%s\n' "$answer" | grep '^ERROR: ' || printf '%s\n' "$answer"
    exit 1
  fi
  # shellcheck disable=SC2034 # used later: $body
  [ -z "$text" ] || body=$(timeout 10 wget -q -O - -- "$url" 2>/dev/null) || :
fi
