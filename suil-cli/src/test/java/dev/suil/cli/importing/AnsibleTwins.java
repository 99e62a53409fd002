package dev.suil.cli.importing;

import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.HostNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Three hosts for {@link AnsiblePair}s: one gets the plays, one the modules, and one the drafts of the imported plays. */
record AnsibleTwins(RealNodes nodes) {

    static final String PACKAGES = """
                acl busybox curl ed file git gpg gpg-agent htop jq logrotate lsof mariadb-server nano nftables nginx postgresql
                python3 python3-apt python3-psycopg2 python3-pymysql redis-server socat sqlite3 tree""";

    static final String ANSIBLE = "web-01.example.com";
    static final String SUIL = "web-02.example.com";
    static final String DRAFT = "web-03.example.com";
    private static final Path SCRIPTS = Path.of("src/test/resources/nodes/pairs");

    /** The text of all pairs, with real keys in place of the shortened ones. */
    static String pageWithKeys(Path folder) throws IOException {
        String page = AnsiblePair.allText();
        for (String name : List.of("laptop", "desktop")) {
            String file = folder.resolve(name).toString();
            HostNetwork.run(new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", name, "-f", file));
            page = page.replace(
                    "ssh-ed25519 AAAA..." + name,
                    Files.readString(Path.of(file + ".pub")).strip());
        }
        return page;
    }

    void prepare(List<AnsiblePair> pairs, Path shared) throws IOException {
        StringBuilder script = new StringBuilder(Files.readString(SCRIPTS.resolve("before.bash")));
        for (AnsiblePair pair : pairs) {
            script.append("cd /\n").append(pair.before());
            Files.writeString(shared.resolve(pair.name()), pair.block("in force"));
        }
        Files.writeString(shared.resolve("before"), script);
        Files.copy(SCRIPTS.resolve("ask"), shared.resolve("ask"));
        Path archive = shared.resolveSibling("pairs.tar");
        HostNetwork.run(new ProcessBuilder("tar", "-C", shared + "/..", "-cf", archive.toString(), "pairs"));
        nodes.resetWith("busybox curl acl python3-apt", ANSIBLE);
        nodes.resetWith("busybox curl", SUIL, DRAFT);
        Stream.of(ANSIBLE, SUIL, DRAFT).parallel().forEach(host -> {
            nodes.copy(host, archive, "/root/pairs.tar");
            nodes.shell(
                    host,
                    "cd /root && tar -xf pairs.tar && chmod +x pairs/ask && bash pairs/before >log 2>&1 || ! tail log");
        });
    }

    String ask(String host, AnsiblePair pair, String option) {
        return AnsiblePair.answer(nodes.shell(host, "/root/pairs/ask " + pair.name() + " " + option));
    }
}
