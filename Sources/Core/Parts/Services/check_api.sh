# shellcheck shell=sh disable=SC2154
# Sends each request to Supabase's API with and without the anon key, and prints one line for it. See APIChecks.swift.
#
#   gateway      the container that has the key
#   client       a container with curl; empty for the server's own curl
#   authorities  the CA file for HTTPS, or empty
#   requests     lines with a URL and a pattern for the body
key=$(docker inspect -f '{{range .Config.Env}}{{if eq (index (split . "=") 0) "SUPABASE_ANON_KEY"}}{{.}}{{end}}{{end}}' "$gateway")
key=${key#SUPABASE_ANON_KEY=}
[ "$client" ] || command -v curl > /dev/null || { echo "this server has neither a member nor curl" >&2; exit 1; }
get() { # URL, with the headers on standard input
    set -- curl -s -m 6 --noproxy '*' ${authorities:+--cacert "$authorities"} -H @- -w '\n%{http_code}' "$1"
    if [ "$client" ]; then docker exec -i "$client" "$@" || :; else "$@" || :; fi
}
printf '%s\n' "$requests" | while read -r url pattern; do
    answer=$(printf 'apikey: %s\nAuthorization: Bearer %s\n' "$key" "$key" | get "$url")
    echo "$(printf %s "$answer" | tail -n 1) $(printf %s "$answer" | grep -cE "$pattern") $(get "$url" < /dev/null | tail -n 1)"
done
