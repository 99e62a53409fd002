package dev.suil.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.workspace.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A static site whose scripts get new names in each release, and a client that visits it on a host with nginx and curl. */
public final class BuiltSite {

    /** What nginx serves. */
    public static final String ROOT = "/srv/www/current";

    /** A page that was replaced during the visit may have lost its scripts, so only a page that is still there counts. */
    private static final String CLIENT = """
            cat >/usr/local/bin/visit <<'END'
            #!/bin/sh
            get() { curl -sS --noproxy '*' "$@"; }
            while [ ! -e /run/visits.stop ]; do
              page=$(get -f http://127.0.0.1:8088/index.html) || { echo 'missing index.html'; continue; }
              missing=$(get -w '\\n%{http_code} %{url}\\n' $(echo "$page" | sed -n 's,.*src="\\(.*\\)".*,http://127.0.0.1:8088/\\1,p') |
                grep '^[0-9][0-9][0-9] ' | grep -v -m 1 '^200 ')
              if [ -n "$missing" ] && [ "$page" = "$(get http://127.0.0.1:8088/index.html)" ]; then
                echo "missing $missing"
              else
                echo "$page" | head -n 1
              fi
            done >>/run/visits 2>&1
            END
            chmod 755 /usr/local/bin/visit
            echo 'server { listen 127.0.0.1:8088; root ROOT; access_log off; }' >/etc/nginx/conf.d/site.conf
            systemctl restart nginx
            rm -f /run/visits.stop
            : >/run/visits
            systemd-run -q --unit visit /usr/local/bin/visit
            """.replace("ROOT", ROOT);

    private final RealNodes nodes;
    private final String host;

    private BuiltSite(RealNodes nodes, String host) {
        this.nodes = nodes;
        this.host = host;
    }

    /** Replaces {@code folder} with a release. Its scripts sort before and after the page, and half are in a subfolder. */
    public static void build(Path folder, int release, int scripts) throws IOException {
        if (Files.exists(folder)) {
            FileTrees.delete(folder);
        }
        Files.createDirectories(folder.resolve("static"));
        StringBuilder page = new StringBuilder("release " + release + "\n");
        for (int i = 0; i < scripts; i++) {
            String name = (i % 2 == 0 ? "static/" : "") + (i % 4 < 2 ? "app" : "main") + i + "." + release + ".js";
            Files.writeString(folder.resolve(name), "// script " + i + " of release " + release + "\n");
            page.append("<script src=\"").append(name).append("\"></script>\n");
        }
        Files.writeString(folder.resolve("index.html"), page);
    }

    /** Starts the client. The host must have a release at {@link #ROOT}. */
    public static BuiltSite visit(RealNodes nodes, String host) {
        nodes.shell(host, "set -e\n" + CLIENT);
        return new BuiltSite(nodes, host);
    }

    /** Waits until the client's latest visit has seen this release, or has missed a file. */
    public void awaitVisitOf(int release) {
        RealNodes.await(
                "a visit of release " + release,
                () -> nodes.shell(host, "tail -n 1 /run/visits").matches("release " + release + "|missing .*"));
    }

    /** Stops the client, and checks that the page on the host has never named a missing file. */
    public void assertNothingWasMissing() {
        nodes.shell(host, "touch /run/visits.stop");
        assertThat(nodes.shell(host, "cat /run/visits").lines().distinct())
                .isNotEmpty()
                .allMatch(visit -> visit.matches("release \\d+"));
    }
}
