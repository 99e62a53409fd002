package dev.suil.cli.failures;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Random items that an apply can join, the host that they meet, and a fault in the middle of one group. */
final class GroupCase {
    /** The folder of all files. The homes are in its folder {@code home}. */
    static final String TOP = "/srv/law";

    /** Starts the name of the commands that keep the items {@link #apart}. */
    static final String SEPARATOR = "separator";

    private static final String KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0";
    private static final String HASH =
            "$6$salt$IxDD3jeSOb5eB1CX5LBsqZFVkJdido3OUILO5Ifz5iwMuTS4XMS130MTSuDDl3aCI6WouIL9AjRbLCelDCy.g.";

    /** What the items of a group do. */
    enum Group {
        NEW_PATHS,
        CHANGED_FILES,
        EDITS,
        ACCOUNTS
    }

    /** A fault. It lasts until the test removes it, unless it happens only once. */
    enum Trouble {
        NONE(Group.NEW_PATHS),
        DISK_FULL_FOR_NEW_FILE(Group.NEW_PATHS),
        DISK_FULL_FOR_CHANGED_FILE(Group.CHANGED_FILES),
        IMMUTABLE_FILE(Group.CHANGED_FILES),
        FILE_REJECTED(Group.CHANGED_FILES),
        FILE_REJECTED_ONCE(Group.CHANGED_FILES),
        EDIT_REJECTED(Group.EDITS),
        USERADD_FAILS(Group.ACCOUNTS),
        USERADD_FAILS_ONCE(Group.ACCOUNTS),
        PASSWD_LOCKED(Group.ACCOUNTS),
        DISK_FULL_FOR_KEY(Group.ACCOUNTS);

        private final Group group;

        Trouble(Group group) {
            this.group = group;
        }
    }

    private final Trouble trouble;
    private final boolean busyBox;
    private final int seed;
    private final Random random;
    private final List<String> items = new ArrayList<>();
    private final StringBuilder before = new StringBuilder();
    private final boolean retried;
    private int reached;
    private String victim = "";

    GroupCase(Trouble trouble, boolean busyBox, int seed) {
        this.trouble = trouble;
        this.busyBox = busyBox;
        this.seed = seed;
        this.random = new Random(toString().hashCode());
        this.retried = trouble != Trouble.NONE && random.nextBoolean();
        List<Group> groups = new ArrayList<>(List.of(Group.values()));
        Collections.shuffle(groups, random);
        for (Group group : groups) {
            int size = 5 + random.nextInt(2);
            int faulty = trouble != Trouble.NONE && trouble.group == group ? 2 + random.nextInt(size - 3) : -1;
            if (faulty >= 0 && trouble.name().startsWith("FILE_REJECTED")) {
                faulty = 4; // a file with 'validate' ends its group
            }
            reached += victim.isEmpty() ? 1 : 0;
            switch (group) {
                case NEW_PATHS -> newPaths(size, faulty);
                case CHANGED_FILES -> changedFiles(size, faulty);
                case EDITS -> edits(size, faulty);
                case ACCOUNTS -> accounts(size, faulty);
            }
        }
    }

    /** The module, with the items in a row. */
    String joined() {
        return module(items);
    }

    /** The same module, with a command after each item, so that no two are joined. */
    String apart() {
        return module(IntStream.range(0, items.size())
                .mapToObj(n -> "%s\n  - {command: 'touch /run/law/%s%d', creates: /run/law/%2$s%3$d, name: %2$s%3$d}"
                        .formatted(items.get(n), SEPARATOR, n))
                .toList());
    }

    private static String module(List<String> items) {
        return items.stream().collect(Collectors.joining("\n  - ", "resources:\n  - ", "\n"))
                + "handlers: {note: {command: 'echo ran >>" + TOP + "/noted'}}\n";
    }

    /** The script that prepares the host. It can use the functions of {@code groups.sh}. */
    String before() {
        return before + (busyBox ? "use_busybox\n" : "");
    }

    /** A part of the name of the item that must fail; empty if none does. */
    String victim() {
        return victim;
    }

    /** How many groups the first apply reaches. */
    int reached() {
        return reached;
    }

    /** Whether a second apply, without the fault, comes before the pruning. */
    boolean isRetried() {
        return retried;
    }

    private void newPaths(int size, int faulty) {
        String folder = folder("new", faulty >= 0);
        String notify = notifying();
        for (int n = 0; n < size; n++) {
            String path = folder + "/" + name(n);
            int kind = n == faulty ? 0 : random.nextInt(4);
            if (kind == 3) {
                items.add("{link: \"%s\", target: ../elsewhere%s}".formatted(path, notify));
            } else if (kind == 2) {
                items.add("{directory: \"%s\"%s%s}".formatted(path, attributes("0750", "0755", "2775"), notify));
                folder = random.nextBoolean() ? path : folder;
            } else {
                items.add(file(path, n == faulty, notify));
            }
        }
    }

    private void changedFiles(int size, int faulty) {
        boolean full = faulty >= 0 && trouble == Trouble.DISK_FULL_FOR_CHANGED_FILE;
        String folder = folder("changed", full);
        String notify = notifying();
        for (int n = 0; n < size; n++) {
            String path = folder + "/" + name(n);
            if (n == faulty || random.nextInt(4) > 0) {
                oldFile(path, "old\\n");
            }
            String more = notify;
            if (n == faulty && trouble == Trouble.IMMUTABLE_FILE) {
                before.append("immutable \"%s\"\n".formatted(path));
            } else if (n == faulty && !full) {
                more += ", validate: 'judge %s'";
                fail("judge", "^new ");
            }
            items.add(file(path, n == faulty && full, more));
            victim = n == faulty ? path : victim;
        }
    }

    private void edits(int size, int faulty) {
        String path = folder("edited", false) + "/conf";
        String end = pick("\\n", "\\r\\n");
        oldFile(path, "# by hand" + end + "key0 = old" + end + "key2 = old" + end);
        String more = notifying() + (faulty >= 0 || random.nextBoolean() ? ", validate: 'judge %s'" : "");
        for (int n = 0; n < size; n++) {
            items.add(
                    n == faulty || random.nextInt(3) > 0
                            ? "{line: %s, match: '^key%d ', text: 'key%2$d = new'%s}".formatted(path, n, more)
                            : "{block: %s, marker: '# {mark} part%d', content: \"one\\ntwo\\n\"%s}"
                                    .formatted(path, n, more));
        }
        if (faulty >= 0) {
            victim = "key" + faulty;
            fail("judge", victim + " = new");
        }
    }

    private void accounts(int size, int faulty) {
        String homes = TOP + "/home";
        before.append("mkdir " + homes + "\n" + pick("", "setfacl -d -m u:daemon:rx,o::- " + homes + "\n"));
        String notify = notifying();
        for (int n = 0; n < size; n++) {
            String user = "law" + n;
            String home = homes + "/" + user;
            boolean full = n == faulty && trouble == Trouble.DISK_FULL_FOR_KEY;
            // The first two users are new, so that there always is a group.
            if (full || n > 1 && n != faulty && random.nextInt(3) == 0) {
                before.append(full ? "small_disk " + home + "\n" : "");
                before.append("old_user %s %s '%sZ'\n".formatted(user, home, KEY));
                before.append(full ? "fill " + home + "\n" : "");
                if (!full && n > faulty && random.nextBoolean()) {
                    items.add("{user: %s, comment: Changed%s}".formatted(user, notify));
                }
            } else {
                String more = pick("", ", shell: /bin/bash", ", groups: [staff]", ", password: '" + HASH + "'");
                items.add("{user: %s, home: %s%s%s}".formatted(user, home, more, notify));
            }
            items.add("{authorized_key: %s, key: '%s%c'%s}".formatted(user, KEY, 'A' + n, notify));
            if (n == faulty) {
                victim = (full ? "authorized_key " : "user ") + user;
                if (trouble == Trouble.PASSWD_LOCKED) {
                    before.append("lock_passwd_at " + user + "\n");
                } else if (!full) {
                    fail("useradd", user);
                }
            }
        }
    }

    /** Makes a program fail if it meets {@code text}, also with a status that a group uses for itself. */
    private void fail(String program, String text) {
        String how = trouble.name().endsWith("_ONCE") ? "once" : "always";
        before.append("fail %s %s '%s' %s\n".formatted(how, program, text, pick("1", "75", "75", "200")));
    }

    private String folder(String name, boolean small) {
        String folder = TOP + "/" + name;
        before.append((small ? "small_disk " : "mkdir ") + folder + "\n");
        for (String command : List.of(
                pick("", "chown daemon:daemon"),
                pick("", "chgrp staff"),
                pick("", "chmod g+s"),
                pick("", "setfacl -d -m o::-", "setfacl -d -m u:daemon:rwx,g::r"))) {
            before.append(command.isEmpty() ? "" : command + " " + folder + "\n");
        }
        return folder;
    }

    private void oldFile(String path, String content) {
        before.append("printf '%s' >\"%s\"\n".formatted(content, path));
        for (String command : List.of(
                pick("", "chown daemon:staff"), pick("", "chmod 600", "chmod 755"), pick("", "setfacl -m u:bin:r"))) {
            before.append(command.isEmpty() ? "" : command + " \"" + path + "\"\n");
        }
    }

    private String file(String path, boolean tooLarge, String more) {
        victim = tooLarge ? path : victim;
        String content = "new " + random.nextInt(1000) + (tooLarge ? "x".repeat(300_000) : "");
        return "{file: \"%s\", content: \"%s\\n\"%s%s}"
                .formatted(path, content, attributes("0600", "0644", "0664", "4755"), more);
    }

    private String attributes(String... modes) {
        return pick("", "", ", owner: daemon")
                + pick("", "", ", group: adm")
                + pick("", ", mode: '" + pick(modes) + "'");
    }

    /** The names are not in alphabetical order. */
    private String name(int n) {
        return pick("a", "z", "m", "it's ", "-", ".") + n;
    }

    private String notifying() {
        return pick("", ", notify: note");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Override
    public String toString() {
        return trouble.name().toLowerCase(Locale.ROOT) + (busyBox ? " busybox " : " gnu ") + seed;
    }
}
