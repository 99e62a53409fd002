package dev.suil.cli.apply;

import dev.suil.cli.apply.MeetingItems.Item;
import dev.suil.cli.apply.MeetingItems.Past;
import java.util.List;

/** Items that meet, each with what it promises alone. {@code NAME} stands for the name of a draw. */
record MeetingFamily(String name, List<Past> pasts, List<Item> items) {

    private static final String P = "/srv/NAME";
    private static final String UNIT = "/etc/systemd/system/NAME.service";
    private static final String SERVICE =
            "[Service]\\nExecStart=/bin/sleep infinity\\n[Install]\\nWantedBy=multi-user.target\\n";
    private static final String ONE =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB one";
    private static final String TWO =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgIC two";
    private static final Past EMPTY = new Past("");

    static final List<MeetingFamily> ALL = List.of(path(), folder(), lines(), unit(), account(), versions(), anchors());

    private static MeetingFamily path() {
        return new MeetingFamily(
                "one path",
                List.of(EMPTY, EMPTY, new Past("echo old >" + P + "; chown mail: " + P, "not for others")),
                List.of(
                        file(P, "content: a").sets("content " + P + "=a"),
                        file(P, "content: a, mode: '0640'").sets("content " + P + "=a", "mode " + P + "=640"),
                        file(P, "content: b").sets("content " + P + "=b"),
                        file(P, "mode: '0640'").sets("mode " + P + "=640"),
                        file(P, "mode: '0600'").sets("mode " + P + "=600"),
                        file(P, "owner: daemon").sets("owner " + P + "=daemon"),
                        file(P, "group: adm").sets("group " + P + "=adm"),
                        Item.of("file: " + P + ", absent: yes").sets("kind " + P + "=none"),
                        directory(P, "").needs("!not for others"),
                        directory(P, ", owner: daemon")
                                .sets("owner " + P + "=daemon")
                                .needs("!not for others"),
                        directory(P, ", group: adm").sets("group " + P + "=adm").needs("!not for others"),
                        directory(P, ", mode: '0750'")
                                .sets("mode " + P + "=750")
                                .needs("!not for others"),
                        link(P, "/tmp", "").needs("!not for others"),
                        link(P, "/tmp", ", owner: daemon, force: yes").sets("owner " + P + "=daemon"),
                        link(P, "/opt", ", force: yes")));
    }

    private static MeetingFamily folder() {
        String sub = P + "/sub";
        String inFolder = "kind " + P + "=directory";
        String inSub = "kind " + sub + "=directory";
        List<String> below =
                List.of("/sub", "/sub/g", "/sub/old", "/f", "/l", "/old", "/made", "/lines", "/app", "/app/x");
        List<String> belowSub = List.of("/sub/g", "/sub/old");
        return new MeetingFamily(
                "a folder and its content",
                List.of(
                        EMPTY,
                        new Past(
                                "mkdir -p " + sub + "; touch " + P + "/old " + sub + "/old; chown -R mail: " + P,
                                P,
                                sub)),
                List.of(
                        directory(P, "").gives(P),
                        directory(P, ", owner: www-data, recurse: yes")
                                .sets("owner " + P + "=www-data")
                                .sets(1, all("owner", below, "www-data"))
                                .gives(P),
                        directory(P, ", group: www-data, mode: '0750', recurse: yes")
                                .sets("group " + P + "=www-data", "mode " + P + "=750")
                                .sets(1, all("group", below, "www-data"))
                                .sets(1, "mode " + sub + "=750")
                                .gives(P),
                        directory(P, ", purge: yes")
                                .sets("kind " + P + "/old=none")
                                .gives(P),
                        Item.of("directory: " + P + ", absent: yes, recurse: yes")
                                .sets("kind " + P + "=none"),
                        directory(sub, "").sets(inFolder).gives(P, sub),
                        directory(sub, ", mode: '0711'")
                                .sets(inFolder, "mode " + sub + "=711")
                                .gives(P, sub),
                        directory(sub, ", owner: daemon")
                                .sets(inFolder, "owner " + sub + "=daemon")
                                .gives(P, sub),
                        directory(sub, ", owner: daemon, recurse: yes")
                                .sets(inFolder, "owner " + sub + "=daemon")
                                .sets(2, all("owner", belowSub, "daemon"))
                                .gives(P, sub),
                        file(P + "/f", "content: a")
                                .sets(inFolder, "content " + P + "/f=a")
                                .needs(P),
                        file(P + "/f", "owner: root, group: root, mode: '0700'")
                                .sets(
                                        inFolder,
                                        "owner " + P + "/f=root",
                                        "group " + P + "/f=root",
                                        "mode " + P + "/f=700")
                                .needs(P),
                        file(sub + "/g", "content: a, owner: root")
                                .sets(inFolder, inSub, "owner " + sub + "/g=root")
                                .needs(sub),
                        link(P + "/l", "f", ", owner: root")
                                .sets(inFolder, "owner " + P + "/l=root")
                                .needs(P),
                        Item.of("line: " + P + "/lines, text: a, create: yes")
                                .sets(inFolder, "line " + P + "/lines a=1")
                                .needs(P),
                        Item.of("command: 'mkdir -p " + P + "; touch " + P + "/made', creates: " + P + "/made")
                                .sets(inFolder, "kind " + P + "/made=regular"),
                        Item.of("archive: " + P + "/app, url: 'file:///srv/x.tar', owner: daemon")
                                .sets(inFolder, "owner " + P + "/app/x=daemon")
                                .sets(2, "owner " + P + "/app=daemon")
                                .gives(P)));
    }

    private static MeetingFamily lines() {
        String isFile = "kind " + P + "=regular";
        String whole = "line " + P + " ";
        return new MeetingFamily(
                "a file and its lines",
                List.of(EMPTY, new Past("printf 'k=0\\nz\\n' >" + P, P)),
                List.of(
                        file(P, "mode: '0640'").sets("mode " + P + "=640").gives(P),
                        file(P, "owner: daemon").sets("owner " + P + "=daemon").gives(P),
                        file(P, "content: \"a\\nk=1\\n\"")
                                .sets(
                                        whole + "a=1",
                                        whole + "k=1=1",
                                        whole + "k=2=0",
                                        whole + "b=0",
                                        whole + "c=0",
                                        whole + "d=0")
                                .gives(P),
                        Item.of("file: " + P + ", absent: yes").sets("kind " + P + "=none"),
                        Item.of("line: " + P + ", text: a")
                                .sets(isFile, whole + "a=1")
                                .needs(P),
                        Item.of("line: " + P + ", text: a, create: yes")
                                .sets(isFile, whole + "a=1")
                                .gives(P),
                        Item.of("line: " + P + ", text: a, absent: yes").sets(whole + "a=0"),
                        Item.of("line: " + P + ", text: b, create: yes")
                                .sets(isFile, whole + "b=1")
                                .gives(P),
                        Item.of("line: " + P + ", match: ^b, absent: yes").sets(whole + "b=0"),
                        Item.of("line: " + P + ", match: ^z, absent: yes").sets(whole + "z=0"),
                        Item.of("line: " + P + ", text: k=1, match: ^k=")
                                .sets(isFile, whole + "k=1=1", whole + "k=2=0")
                                .needs(P),
                        Item.of("line: " + P + ", text: k=2, match: ^k=")
                                .sets(isFile, whole + "k=2=1", whole + "k=1=0")
                                .needs(P),
                        Item.of("line: " + P + ", text: k=2, match: '^#?k *='")
                                .sets(isFile, whole + "k=2=1", whole + "k=1=0")
                                .needs(P),
                        Item.of("block: " + P + ", content: c, create: yes")
                                .sets(isFile, whole + "c=1")
                                .gives(P),
                        Item.of("block: " + P + ", content: c")
                                .sets(isFile, whole + "c=1")
                                .needs(P),
                        Item.of("block: " + P + ", content: d, marker: '# {mark} d'")
                                .sets(isFile, whole + "d=1")
                                .needs(P)));
    }

    /** Each program removes its old version first, which a fact finds. */
    private static MeetingFamily versions() {
        String installs = "{command: 'mkdir -p DIR; echo 3 >DIR/V', creates: DIR/V}";
        String removal = "{directory: DIR, absent: yes, recurse: yes, when: OLD}, ";
        return new MeetingFamily(
                "old versions and new ones",
                List.of(new Past("for one in built marked copied packed; do mkdir -p %s/$one; echo 2 >%<s/$one/V; done"
                        .formatted(P))),
                List.of(
                        version("built", removal + installs).sets("content " + P + "/built/V=3"),
                        version("marked", "{file: DIR/V, absent: yes, when: OLD}, " + installs)
                                .sets("content " + P + "/marked/V=3"),
                        version("copied", removal + "{directory: DIR/lib}, {file: DIR/V, content: '3'}")
                                .sets("content " + P + "/copied/V=3"),
                        version("packed", removal + "{archive: DIR/app, url: 'file:///srv/x.tar'}")
                                .sets("kind " + P + "/packed/V=none", "kind " + P + "/packed/app/x=regular"),
                        directory(P, ", mode: '0750'").sets("mode " + P + "=750"),
                        file(P + "/f", "content: a").sets("content " + P + "/f=a")));
    }

    /** Edits that hold together only because of other lines in the file. */
    private static MeetingFamily anchors() {
        String block =
                "block: " + P + ", content: %s, marker: '# {mark} %<s', prepend_newline: yes, append_newline: yes";
        String whole = "line " + P + " ";
        return new MeetingFamily(
                "edits with anchors and blank lines",
                List.of(new Past("printf 'Port=22\\nold=0\\nend\\n' >" + P)),
                List.of(
                        Item.of(block.formatted("a")).sets(whole + "a=1"),
                        Item.of(block.formatted("b") + ", before: ^end").sets(whole + "b=1"),
                        Item.of(block.formatted("c") + ", before: ^end").sets(whole + "c=1"),
                        Item.of("line: " + P + ", text: Port=23, match: ^Port=").sets(whole + "Port=23=1"),
                        Item.of("replace: " + P + ", match: old, text: new, before: ^end")
                                .sets(whole + "new=0=1"),
                        Item.of("line: " + P + ", text: old=1, after: ^end").sets(whole + "old=1=1"),
                        Item.of("line: " + P + ".new, text: a, create: yes").sets("line " + P + ".new a=1")));
    }

    private static MeetingFamily unit() {
        String dropIns = UNIT + ".d";
        String installed = "printf '" + SERVICE + "' >/lib/systemd/system/NAME.service; systemctl daemon-reload";
        String unmasked = "unit LoadState=loaded";
        return new MeetingFamily(
                "a unit and its files",
                List.of(
                        EMPTY,
                        new Past(installed, "unit"),
                        new Past(installed + "; systemctl -q enable --now NAME", "unit")),
                List.of(
                        file(UNIT, "content: \"[Unit]\\nDescription=own\\n" + SERVICE + "\"")
                                .sets("unit Description=own")
                                .gives("unit"),
                        directory(dropIns, "").gives(dropIns),
                        directory(dropIns, ", mode: '0755'").gives(dropIns),
                        file(dropIns + "/a.conf", "content: \"[Service]\\nLimitNOFILE=4321\\n\"")
                                .sets(1, "unit LimitNOFILE=4321")
                                .needs(dropIns),
                        Item.of("line: " + dropIns + "/b.conf, section: Service, text: Nice=3, create: yes")
                                .sets(1, "unit Nice=3")
                                .needs(dropIns),
                        service("running: yes").sets("unit ActiveState=active", unmasked),
                        service("running: yes, enabled: yes")
                                .sets("unit ActiveState=active", "unit UnitFileState=enabled", unmasked),
                        service("enabled: yes").sets("unit UnitFileState=enabled", unmasked),
                        Item.of("service: NAME.service, running: no").sets("unit ActiveState=inactive"),
                        Item.of("service: NAME, masked: no").sets(1, unmasked)));
    }

    private static MeetingFamily account() {
        String exists = "exists NAME=yes";
        String job = "cron: NAME, command: 'true', schedule: '@daily'";
        return new MeetingFamily(
                "a user and its keys, groups and jobs",
                List.of(EMPTY, new Past("useradd -m -G users NAME", "user")),
                List.of(
                        user(""),
                        user(", shell: /bin/bash").sets("account 7=/bin/bash"),
                        user(", shell: /bin/dash").sets("account 7=/bin/dash"),
                        user(", comment: Ann").sets("account 5=Ann"),
                        user(", groups: [adm]").sets("member adm=1"),
                        user(", groups: [NAME-team]").sets("member NAME-team=1").needs("team"),
                        user(", groups: [mail], groups_exact: yes").sets("member mail=1", "member users=0"),
                        Item.of("user: NAME, absent: yes").sets("exists NAME=no"),
                        Item.of("group: NAME-team").sets("team=1").gives("team"),
                        Item.of("authorized_key: NAME, key: " + ONE)
                                .sets(exists, "key one=1")
                                .needs("user"),
                        Item.of("authorized_key: NAME, exact: yes, key: " + TWO)
                                .sets(exists, "key two=1")
                                .needs("user"),
                        Item.of("authorized_key: NAME, absent: yes, key: " + ONE)
                                .sets("key one=0"),
                        directory("/home/NAME", ", owner: NAME, group: adm, mode: '0770', recurse: yes")
                                .sets(exists, "group /home/NAME=adm")
                                .sets(1, "group /home/NAME/.ssh/authorized_keys=adm")
                                .needs("user"),
                        Item.of(job).sets("job @daily=1"),
                        Item.of(job + ", user: NAME").sets("job @daily=1", "job NAME=1"),
                        Item.of(job + ", environment: {MAILTO: ops}").sets("job @daily=1", "job MAILTO=1")));
    }

    private static Item file(String path, String fields) {
        return Item.of("file: " + path + ", " + fields).sets("kind " + path + "=regular");
    }

    private static Item directory(String path, String fields) {
        return Item.of("directory: " + path + fields).sets("kind " + path + "=directory");
    }

    private static Item link(String path, String target, String fields) {
        return Item.of("link: " + path + ", target: " + target + fields)
                .sets("kind " + path + "=symbolic", "target " + path + "=" + target);
    }

    private static Item version(String program, String items) {
        return Item.of("resources: ["
                + items.replace("DIR", P + "/" + program).replace("OLD", "facts." + program + " == '2'") + "]");
    }

    private static Item service(String fields) {
        return Item.of("service: NAME, " + fields).needs("unit");
    }

    private static Item user(String fields) {
        return Item.of("user: NAME" + fields).sets("exists NAME=yes").gives("user");
    }

    private static String[] all(String question, List<String> paths, String answer) {
        return paths.stream()
                .map(path -> question + " " + P + path + "=" + answer)
                .toArray(String[]::new);
    }
}
