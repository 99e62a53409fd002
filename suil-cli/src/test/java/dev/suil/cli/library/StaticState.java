package dev.suil.cli.library;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import dev.suil.resource.Bytes;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the static fields through which something can be stored, also inside an object of suil's own. */
final class StaticState {

    private static final String UNCHANGING =
            "java\\.util\\.(ImmutableCollections|Collections\\$(Unmodifiable|Empty|Singleton)).*";

    private StaticState() {}

    static Set<String> fields(JavaClasses classes) throws ReflectiveOperationException {
        Set<String> found = new TreeSet<>();
        for (JavaClass type : classes) {
            for (JavaField field : type.getFields()) {
                if (field.getModifiers().contains(JavaModifier.STATIC)
                        && !field.getModifiers().contains(JavaModifier.SYNTHETIC)
                        && canChange(
                                value(field.reflect(), null), Collections.newSetFromMap(new IdentityHashMap<>()))) {
                    found.add(type.getSimpleName() + "." + field.getName());
                }
            }
        }
        return found;
    }

    private static Object value(Field field, Object owner) throws IllegalAccessException {
        field.setAccessible(true);
        return field.get(owner);
    }

    private static boolean canChange(Object value, Set<Object> seen) throws IllegalAccessException {
        if (value == null || value instanceof Path || value instanceof Bytes || !seen.add(value)) {
            return false;
        }
        String type = value.getClass().getName();
        if (value instanceof ThreadLocal
                || value instanceof FileSystem
                || type.startsWith("java.util.concurrent.atomic.")) {
            return true;
        } else if (type.startsWith("java.") && (value instanceof Collection || value instanceof Map)) {
            return !type.matches(UNCHANGING);
        } else if (type.startsWith("dev.suil.")) {
            for (Field field : value.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && (!Modifier.isFinal(field.getModifiers()) || canChange(value(field, value), seen))) {
                    return true;
                }
            }
        }
        return false;
    }
}
