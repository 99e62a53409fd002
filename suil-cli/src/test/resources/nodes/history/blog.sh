# Makes the repository /srv/blog.git of a Python application. Each tag has its own version of a library, and a migration.
# shellcheck shell=sh
set -e
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qqy --no-install-recommends install git python3-venv >/dev/null
git init -q -b main /srv/blog.git
cd /srv/blog.git
release() {
  rm -f ./*.whl
  info=words-$2.dist-info
  mkdir "$info"
  echo "VERSION = 'words-$2'" >words.py
  printf 'Metadata-Version: 2.1\nName: words\nVersion: %s\n' "$2" >"$info/METADATA"
  printf 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n' >"$info/WHEEL"
  : >"$info/RECORD"
  python3 -m zipfile -c "words-$2-py3-none-any.whl" words.py "$info"
  rm -r words.py "$info"
  printf -- '--no-index\n--find-links .\nwords==%s\n' "$2" >requirements.txt
  cat >blog.py <<END
import http.server, os, sqlite3, sys, words
db = sqlite3.connect(os.environ["DATABASE"], isolation_level=None)
if sys.argv[1] == "migrate":
    assert "$1" != "unmigratable", "no such column"
    db.execute("create table if not exists steps (name)")
    db.execute("insert into steps values ('$1')")
    sys.exit()
assert "$1" != "broken", "no such setting"
class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        steps = ",".join(row[0] for row in db.execute("select name from steps"))
        self.wfile.write(f"$1 {words.VERSION} {os.environ['TITLE']} {steps}".encode())
http.server.HTTPServer(("", 9000), Page).serve_forever()
END
  git add -A
  git -c user.name=Bob -c user.email=bob@example.com commit -qm "$1"
  git tag "$1"
}
release v1 1
release v2 2
release unmigratable 2
release broken 2
release v3 3
