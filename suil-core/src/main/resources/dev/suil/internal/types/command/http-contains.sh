# Fails unless $body contains $text.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $body, $text, $is
case $body in *"$text"*) ;; *)
  echo "it answers with ${is% }, but without the string in 'contains'"; exit 1 ;;
esac
