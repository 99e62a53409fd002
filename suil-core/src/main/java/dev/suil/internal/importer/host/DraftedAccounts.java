package dev.suil.internal.importer.host;

import dev.suil.internal.importer.host.HostReport.Entry;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Drafts manually created users and groups with their keys, and each user's files that programs read. */
final class DraftedAccounts {

    private static final String GROUP = Messages.text("DraftedAccounts.heading");

    /** Accounts with lower IDs belong to the system or to packages. */
    private static final int FIRST = 1000;
    /** Accounts with lower IDs are part of every installation. */
    private static final int FIRST_OF_PACKAGES = 100;

    private static final int NOBODY = 65534;

    private final ModuleDraft draft;
    private final Set<String> ofPackages;
    private final Set<String> homes;
    private final Map<String, String> passwords = new HashMap<>();
    /** Group names by ID. */
    private final Map<String, String> groupNames = new HashMap<>();

    private final Map<String, Set<String>> memberships = new HashMap<>();

    private DraftedAccounts(HostReport report, ModuleDraft draft) {
        this.draft = draft;
        this.ofPackages = report.column("packaged");
        this.homes = report.column("home");
        report.rows("password").forEach(row -> passwords.put(row.get(0), row.get(1)));
        Set<List<String>> joined = new HashSet<>(report.rows("joined"));
        for (String[] group : accounts(report, "group", 4)) {
            groupNames.put(group[2], group[0]);
            for (String user : group[3].split(",")) {
                if (!user.isEmpty() && !joined.contains(List.of(user, group[0]))) {
                    memberships.computeIfAbsent(user, name -> new TreeSet<>()).add(group[0]);
                }
            }
        }
    }

    /** The lines of an account file with {@code count} fields and names that suil can use. */
    private static List<String[]> accounts(HostReport report, String word, int count) {
        List<String[]> accounts = new ArrayList<>();
        for (List<String> row : report.rows(word)) {
            String[] fields = row.get(0).split(":", -1);
            if (fields.length == count
                    && fields[0].matches("[A-Za-z_][A-Za-z0-9_.-]{0,31}")
                    && fields[2].matches("[0-9]{1,9}")
                    && (count < 7 || fields[5].startsWith("/") && fields[6].matches("(/.*)?"))
                    && ModuleDraft.isLiteral(row.get(0))) {
                accounts.add(fields);
            }
        }
        return accounts;
    }

    static void draft(HostReport report, ModuleDraft draft, DraftedFiles files) {
        DraftedAccounts accounts = new DraftedAccounts(report, draft);
        List<String[]> users = accounts(report, "user", 7);
        Set<String> own = new HashSet<>();
        users.stream().filter(accounts::isByHand).forEach(user -> own.add(user[0]));
        for (String[] group : accounts(report, "group", 4)) {
            if (accounts.isByHand(group) && !own.contains(group[0])) {
                Map<String, Object> item = new LinkedHashMap<>(Map.of("group", group[0]));
                if (isOfSystem(group)) {
                    item.put("system", true);
                }
                draft.add(GROUP, item);
            }
        }
        Map<List<String>, List<String>> keys = new LinkedHashMap<>();
        for (String[] user : users) {
            if (own.contains(user[0])) {
                draft.add(GROUP, accounts.user(user));
            } else if (accounts.memberships.containsKey(user[0])) {
                draft.add(GROUP, accounts.member(user[0], new LinkedHashMap<>(Map.of("user", user[0]))));
            }
            List<String> some = accounts.keys(user[5] + "/.ssh/authorized_keys", files);
            keys.computeIfAbsent(some, same -> new ArrayList<>()).add(user[0]);
        }
        keys.remove(List.of());
        keys.forEach((same, names) -> {
            Map<String, Object> item = new LinkedHashMap<>();
            item.put("authorized_key", names.size() == 1 ? names.get(0) : names);
            item.put("key", same);
            draft.add(GROUP, item);
        });
        files.draft(
                GROUP,
                entry -> entry.path().startsWith("/etc/sudoers")
                        || users.stream().anyMatch(user -> isInHome(entry, user[5])));
        if (accounts.passwords.containsKey("root")) {
            draft.leaveOut("passwords", "root");
        }
    }

    private static boolean isInHome(Entry entry, String home) {
        return home.length() > 1
                && entry.path().startsWith(home + "/")
                && entry.path().matches(".*/[.][^/]+(/[^/]+)?");
    }

    private boolean isByHand(String[] account) {
        int number = Integer.parseInt(account[2]);
        return number >= FIRST_OF_PACKAGES && number != NOBODY && (number >= FIRST || !ofPackages.contains(account[0]));
    }

    private static boolean isOfSystem(String[] account) {
        return Integer.parseInt(account[2]) < FIRST;
    }

    private Map<String, Object> user(String[] fields) {
        String name = fields[0];
        Map<String, Object> item = new LinkedHashMap<>(Map.of("user", name));
        boolean system = isOfSystem(fields);
        if (system) {
            item.put("system", true);
        }
        if (!fields[4].isEmpty()) {
            item.put("comment", ModuleDraft.literal(fields[4]));
        }
        String group = groupNames.getOrDefault(fields[3], name);
        if (!group.equals(name)) {
            item.put("group", group);
        }
        member(name, item);
        if (!fields[5].equals("/home/" + name)) {
            item.put("home", ModuleDraft.literal(fields[5]));
        }
        if (system && homes.contains(fields[5])) {
            item.put("create_home", true);
        }
        item.put("shell", ModuleDraft.literal(fields[6]));
        String password = passwords.get(name);
        if (password != null) {
            draft.secret(name + "_password", password)
                    .ifPresentOrElse(
                            secret -> item.put("password", secret),
                            () -> draft.leaveOut(ModuleDraft.SECRETS, Messages.text("DraftedAccounts.password", name)));
        }
        return item;
    }

    private Map<String, Object> member(String user, Map<String, Object> item) {
        Set<String> groups = memberships.getOrDefault(user, Set.of());
        if (!groups.isEmpty()) {
            item.put("groups", List.copyOf(groups));
        }
        return item;
    }

    private static final Pattern KEY = Pattern.compile(
            "(?<options>.*[ \\t])?(ssh-|ecdsa-sha2-|sk-ssh-|sk-ecdsa-)[A-Za-z0-9@.-]+[ \\t]+(?<key>AAAA[A-Za-z0-9+/]+)={0,3}([ \\t].*)?");

    /** The keys in a file, with their options. A file that has one key with different options is drafted as a file. */
    private List<String> keys(String path, DraftedFiles files) {
        String text = files.text(path).orElse("");
        List<Matcher> lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#") && ModuleDraft.isLiteral(line))
                .distinct()
                .map(KEY::matcher)
                .filter(Matcher::matches)
                .toList();
        if (lines.stream().map(line -> line.group("key")).distinct().count()
                < lines.stream()
                        .map(line -> line.group("options") + line.group("key"))
                        .distinct()
                        .count()) {
            return List.of();
        }
        files.take(path);
        if (!FoundSecrets.parts(path, text).isEmpty()) {
            draft.leaveOut(Messages.text("DraftedAccounts.keysWithSecrets"), path);
            return List.of();
        }
        return lines.stream().map(line -> ModuleDraft.literal(line.group())).toList();
    }
}
