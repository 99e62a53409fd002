package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.ShadowSource.Days;
import dev.suil.resource.Description;
import dev.suil.resource.ResourceType.BadResource;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** The fields that control when a user's login expires. */
record ExpiryFields(
        @Description("The date from which the user can no longer log in, such as `2027-01-31`, or `never`.")
        Optional<String> expires,

        @Description("Whether the password is locked, so that the user cannot log in with it.")
        Optional<Boolean> passwordLock,

        @Description("The number of days after which the user must change the password, or `never`.")
        Optional<String> passwordExpireMax,

        @Description("The number of days for which the user must keep a new password, or `never`. Since shadow 4.20,"
                + " as in Debian testing, `chage` rejects it.")
        Optional<String> passwordExpireMin,

        @Description("How many days of warning the user gets before the password expires, or `never`.")
        Optional<String> passwordExpireWarn,

        @Description("The number of days after the password expires until the account is disabled, or `never`.")
        Optional<String> passwordExpireAccountDisable) {

    private static final String NEVER = "never|-1";

    /**
     * Returns the expiry settings that these fields specify.
     *
     * @param hasPassword whether the item sets the password, which is then locked by {@link #lock}
     */
    Expiry expiry(boolean hasPassword) {
        Map<Days, Long> days = new EnumMap<>(Days.class);
        put(days, Days.MIN, passwordExpireMin);
        put(days, Days.MAX, passwordExpireMax);
        put(days, Days.WARN, passwordExpireWarn);
        put(days, Days.INACTIVE, passwordExpireAccountDisable);
        expires.ifPresent(date -> days.put(Days.EXPIRES, date.matches(NEVER) ? -1 : day(date)));
        return new Expiry(hasPassword ? null : passwordLock.orElse(null), days);
    }

    /** The password hash as it must appear in {@code /etc/shadow}. */
    String lock(String hash) {
        boolean locked = hash.startsWith("!");
        if (locked && !passwordLock.orElse(true)) {
            throw new BadResource(Messages.text("ExpiryFields.unlockNeedsPassword"));
        }
        return !locked && passwordLock.orElse(false) ? "!" + hash : hash;
    }

    private static void put(Map<Days, Long> days, Days field, Optional<String> number) {
        number.ifPresent(text -> {
            if (!text.matches("[0-9]{1,5}|" + NEVER)) {
                throw new BadResource(Messages.text("ExpiryFields.invalidDays", field.key(), text));
            }
            days.put(field, text.matches(NEVER) ? -1 : Long.parseLong(text));
        });
    }

    private static long day(String date) {
        try {
            long day = date.matches("[0-9]{4}-.*") ? LocalDate.parse(date).toEpochDay() : 0;
            if (day > 0) {
                return day;
            }
        } catch (DateTimeException e) {
            // The message below says what is valid.
        }
        throw new BadResource(Messages.text("ExpiryFields.invalidDate", date));
    }
}
