package dev.suil.internal.types.account;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What suil can change for a user from a directory service, such as LDAP: only the local groups. */
final class DirectoryUser {

    private DirectoryUser() {}

    /** Fails if the user differs in more than the groups, or has fields that only the directory can set. */
    static void check(UserResource user, List<StepChange> changes) {
        Set<String> fields = new TreeSet<>();
        changes.stream()
                .filter(change -> !change.isOf("groups"))
                .forEach(change -> fields.add(change.what().toString()));
        if (user.password() != null) {
            fields.add("password");
        }
        if (user.expiry().locked() != null) {
            fields.add("password_lock");
        }
        user.expiry().days().keySet().forEach(field -> fields.add(field.key()));
        if (!fields.isEmpty()) {
            throw new PlanException(Messages.text("DirectoryUser.cannotSet", user.name(), String.join(", ", fields)));
        }
    }

    /** Uses gpasswd, because usermod knows only local users. */
    static Operation setGroups(String name, Set<String> before, Set<String> then) {
        StringBuilder script = new StringBuilder(":\n");
        for (String group : before) {
            if (!then.contains(group)) {
                script.append(Sh.words(List.of("gpasswd", "-d", name, group))).append('\n');
            }
        }
        then.forEach(group ->
                script.append(Sh.words(List.of("gpasswd", "-a", name, group))).append('\n'));
        return Operation.of(Messages.text("UserResource.change", name), script.toString());
    }
}
