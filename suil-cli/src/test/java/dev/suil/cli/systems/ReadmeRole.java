package dev.suil.cli.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.pasts.LawRun;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The README's role, word for word, in a workspace that {@code suil init} made. */
public final class ReadmeRole {

    private static final String APPLICATION = """
            cat >/usr/local/bin/application <<'END'
            #!/usr/bin/perl
            use IO::Socket::INET;
            my $server = IO::Socket::INET->new(Listen => 5, LocalAddr => "127.0.0.1:8080", ReuseAddr => 1) or die;
            while (my $client = $server->accept) {
              1 while <$client> =~ /\\S/;
              print $client "HTTP/1.0 200 OK\\r\\n\\r\\nthe application\\n";
            }
            END
            chmod 755 /usr/local/bin/application
            printf '[Service]\\nExecStart=/usr/local/bin/application\\n[Install]\\nWantedBy=multi-user.target\\n' \\
              >/etc/systemd/system/application.service
            systemctl enable --now application
            """;

    private static final String FROM_OUTSIDE = """
            set -ex
            curl -fsS --noproxy '*' --retry 5 -H 'Host: www.example.com' "http://$ADDRESS/" | grep 'the application'
            ! curl -sS --noproxy '*' "http://$ADDRESS/" || exit 1
            ssh -F "$SSH_CONFIG" "$NODE" sudo true
            """;

    private static final String FROM_INSIDE = """
            set -ex
            nft list ruleset | grep 'policy drop'
            sshd -T | grep -ix 'passwordauthentication no'
            test "$(systemctl is-enabled ctrl-alt-del.target)" = masked
            grep -E 'open files +16384' "/proc/$(pgrep -of '^nginx: worker')/limits"
            """;

    /** The processes that an apply with nothing to do may start on Debian 12, with those of the login. */
    private static final int PROCESS_BUDGET = 225;

    private ReadmeRole() {}

    /** The role is applied. The host's own jobs only add processes, so one run within the budget is enough. */
    public static void checkProcesses(ExampleSite site, RealNodes nodes, String host) {
        // Otherwise the time between two logins decides whether systemd starts the user's manager again.
        nodes.shell(host, "loginctl enable-linger deploy");
        int least = Integer.MAX_VALUE;
        for (int run = 0; run < 6 && least > PROCESS_BUDGET; run++) {
            least = Math.min(least, site.processes(nodes, host));
        }
        assertThat(least).as("""
                        The processes that the README's role starts on a converged host. To find the new ones, run
                        'strace -f -e trace=process -p PID' on the host's sshd during an apply. Each fact and each assert
                        costs two, and each pipe, $(...) and program in a script one more. Remove as many as you added""").isLessThanOrEqualTo(PROCESS_BUDGET);
    }

    public static ExampleSite site(Path scratch, RealNodes.Host host) throws IOException {
        Matcher role = Pattern.compile("(?s)```yaml data/roles/web.yaml\n(.*?)```")
                .matcher(Files.readString(Path.of("../README.md")));
        assertThat(role.find()).isTrue();
        Path fresh = Files.createDirectories(scratch.resolve("fresh"));
        assertThat(SuilCommand.in(fresh, scratch).run("init").exit()).isZero();
        return ExampleSite.copy(fresh, Files.createDirectories(scratch.resolve("readme")), host)
                .web(host)
                .file("data/roles/web.yaml", role.group(1));
    }

    /**
     * On a new host with these pasts, the role applies, serves a request, survives a reboot, and then has nothing to
     * do. Without a past, the first apply prints at most 45 lines.
     *
     * @param pasts separated by spaces
     * @return what the dry run and the apply printed
     */
    static String check(Path scratch, String release, String pasts) throws IOException {
        String host = LawRun.host(release);
        RealNodes nodes = RealNodes.of(host);
        nodes.reset(host);
        Pattern.compile("\\S+").matcher(pasts).results().forEach(past -> nodes.script("past", host, past.group()));
        nodes.shell(host, APPLICATION);
        ExampleSite site = site(scratch, nodes.host(host));

        SuilCommand.Result plan = site.suil().run("apply", "--role", "web", "--dry-run");
        assertThat(plan.exit()).as(plan.all()).isZero();
        String applied = site.apply("--role", "web").all();
        if (pasts.isEmpty()) {
            assertThat(plan.all()).contains("/etc/nginx/sites-enabled/default");
            assertThat(applied.lines()).as(applied).hasSizeLessThanOrEqualTo(45);
        }
        nodes.outside(host, FROM_OUTSIDE);
        nodes.shell(host, FROM_INSIDE);

        nodes.reboot(host);
        nodes.outside(host, FROM_OUTSIDE);
        nodes.shell(host, FROM_INSIDE);
        SuilCommand.Result again = site.suil().run("apply", "--role", "web", "--dry-run", "--detailed-exit-code");
        assertThat(again.exit()).as(again.all()).isZero();
        return plan.all() + applied;
    }
}
