# Sets the variables named by its arguments. Their values are the first lines of standard input, in base64.
# shellcheck shell=sh
suil_environment() {
  for suil_name do
    IFS= read -r suil_value
    suil_value=$(printf '%s' "$suil_value" | base64 -d; echo .)
    export "$suil_name=${suil_value%.}"
  done
}
