# Ends the masters whose sockets are in the folder $1, and deletes the folder. It first waits for the end of its input,
# which also comes if suil is killed.
# shellcheck shell=sh
trap '' HUP INT QUIT TERM
read -r _
for socket in "$1"/*; do
  if [ -S "$socket" ]; then
    ssh -F /dev/null -S "$socket" -O exit suil
  fi
done
rm -rf "$1"
