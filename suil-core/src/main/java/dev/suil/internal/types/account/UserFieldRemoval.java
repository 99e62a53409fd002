package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.ShadowSource.Days;
import dev.suil.internal.types.account.ShadowSource.Password;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Takes back one field of a user, if that ends access.
 *
 * @param field its name in a {@code module.yaml}
 * @param declared the value that suil set
 */
public record UserFieldRemoval(String name, String field, String declared) implements Removable {

    private static final String SHELL = "shell";

    private static final String GROUP = "group";
    private static final String LOCK = "password_lock";

    private static final List<Days> LIMITS = List.of(Days.MAX, Days.INACTIVE, Days.EXPIRES);

    /** The number of days that stands for no limit. */
    private static final long NEVER = 99_999;

    /** The fields that can give access. Not the ID and the home: the user's files need them. */
    static List<Claim> claims(UserResource user) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put(SHELL, user.shell());
        fields.put(GROUP, user.group());
        fields.put(LOCK, user.expiry().locked());
        for (Days days : LIMITS) {
            fields.put(days.key(), user.expiry().days().get(days));
        }
        List<Claim> claims = new ArrayList<>();
        fields.forEach((field, value) -> {
            if (value != null) {
                Removal removal = Removal.of("user field", user.name(), field, value.toString());
                claims.add(Claim.thing(field + " of", Claim.user(user.name()).toString(), removal));
            }
        });
        return claims;
    }

    private Optional<Days> days() {
        return LIMITS.stream().filter(days -> days.key().equals(field)).findFirst();
    }

    @Override
    public boolean isLeftover(@Nullable String found) {
        if (found != null && found.isEmpty()) {
            return false;
        }
        return field.equals(GROUP)
                ? allows(declared) > 0
                : allows(Objects.requireNonNullElseGet(found, this::ofNewUser)) < allows(declared);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return field.equals(LOCK) || days().isPresent()
                ? Set.of(UsersSource.of(name, false), ShadowSource.of(name))
                : Set.of(UsersSource.of(name, false));
    }

    @Override
    public Optional<String> note(Facts facts) {
        UserAccount is = facts.get(UsersSource.of(name, false));
        if (!is.exists() || UserRemoval.isClosed(is)) {
            return Optional.empty();
        }
        return switch (field) {
            case SHELL -> Optional.ofNullable(is.shell());

            case GROUP -> Optional.ofNullable(is.group()).map(Ident::shown);
            case LOCK ->
                Optional.of(String.valueOf(facts.get(ShadowSource.of(name)).password() == Password.LOCKED));
            default -> days().map(facts.get(ShadowSource.of(name)).days()::get).map(String::valueOf);
        };
    }

    /** A value that has changed since is not suil's. */
    @Override
    public boolean exists(Facts facts) {
        Ident group = facts.get(UsersSource.of(name, false)).group();
        return note(facts)
                .filter(now -> field.equals(GROUP) ? group != null && group.is(declared) : declared.equals(now))
                .isPresent();
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(SuilLogin.FACT);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String then = Objects.requireNonNullElseGet(past.found(), this::ofNewUser);
        String now = note(facts).orElse(then);
        if (field.equals(GROUP) && past.created()) {
            return Verdict.keep(Messages.text("UserFieldRemoval.group"));
        } else if (allows(then) > allows(now)) {
            return Verdict.keep(Messages.text("UserFieldRemoval.widens"));
        } else if (SuilLogin.is(name, facts) && (allows(then) < allows(now) || field.equals(GROUP))) {
            return SuilLogin.refusal();
        }
        return Verdict.remove(new UserResource(
                        name,
                        null,
                        field.equals(GROUP) ? then : null,
                        Set.of(),
                        false,
                        null,
                        null,
                        field.equals(SHELL) ? then : null,
                        null,
                        new UserResource.Create(false, false),
                        new Expiry(
                                field.equals(LOCK) ? Boolean.valueOf(then) : null,
                                days().map(days -> Map.of(days, Long.valueOf(then)))
                                        .orElse(Map.of())),
                        Set.of())
                .work(facts, false));
    }

    @Override
    public boolean endsAccess(Facts facts) {
        return true;
    }

    /** The defaults of Debian. */
    private String ofNewUser() {
        return switch (field) {
            case SHELL -> "/bin/sh";
            case GROUP -> "";
            case LOCK -> "false";
            default -> field.equals(Days.MAX.key()) ? String.valueOf(NEVER) : "-1";
        };
    }

    /** A greater number for a value that gives more access. */
    private long allows(String value) {
        if (field.equals(SHELL)) {
            boolean ordinary = value.matches("|.*/(ba|da|a|z|k|mk|c|tc|fi)?sh");
            return ordinary ? 2 : value.matches(".*/(nologin|false|true)") ? 0 : 1;
        } else if (field.equals(LOCK)) {
            return Boolean.parseBoolean(value) ? 0 : 1;
        } else if (field.equals(GROUP)) {
            return value.equals(name) || value.matches("users|nogroup|nobody") ? 0 : value.equals(declared) ? 1 : 2;
        }
        return days().map(days -> Long.parseLong(value) < 0 ? NEVER : Math.min(NEVER, Long.parseLong(value)))
                .orElse(0L);
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.user(name));
    }

    @Override
    public List<Claim> inside() {
        return List.of(Claim.user(name));
    }
}
