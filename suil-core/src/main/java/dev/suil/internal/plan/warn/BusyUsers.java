package dev.suil.internal.plan.warn;

import dev.suil.internal.plan.DueChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.UserActivity;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds users who get another home or ID while they have processes. {@code usermod} refuses that. */
final class BusyUsers {

    private BusyUsers() {}

    static <E extends Exception> List<String> warnings(Outlook<E> outlook) throws E {
        List<String> warnings = new ArrayList<>();
        Set<String> stopped = new HashSet<>();
        for (DueChange change : outlook.changes()) {
            if (change.resource() instanceof SystemdServiceResource service
                    && Boolean.FALSE.equals(service.running())) {
                stopped.add(service.unit());
            } else if (change.resource() instanceof UserResource user
                    && (change.changes("home") || change.changes("uid"))
                    && outlook.before(0).get(UsersSource.of(user.name(), false)).exists()) {
                Fact<String, UserActivity.Activity> fact = new Fact<>(UserActivity.INSTANCE, user.name());
                UserActivity.Activity runs = outlook.now(List.of(fact)).get(fact);
                List<String> units = runs.units().stream()
                        .filter(unit -> !stopped.contains(unit))
                        .toList();
                if (!runs.processes().isEmpty() && (runs.units().isEmpty() || !units.isEmpty())) {
                    String end = Sh.words(List.of("pkill", "-U", user.name()));
                    warnings.add(Pitfalls.warning(
                            change.item(),
                            Messages.text(
                                    "BusyUsers.running",
                                    change.changes("home") ? "home" : "uid",
                                    String.join(", ", runs.processes()),
                                    units.isEmpty() ? end : "systemctl stop " + Sh.words(units) + "; " + end)));
                }
            }
        }
        return warnings;
    }
}
