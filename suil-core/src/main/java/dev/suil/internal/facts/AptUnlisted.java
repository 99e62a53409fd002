package dev.suil.internal.facts;

import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Facts;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * True if apt does not know a package: the package is not installed, and the index exists but does not contain it. The
 * index is not searched for installed packages, to save time.
 */
public final class AptUnlisted implements FactSource<String, Boolean> {

    public static final AptUnlisted INSTANCE = new AptUnlisted();

    private static final String SCRIPT = """
            LC_ALL=C; export LC_ALL
            set -- @NAMES@
            there=$(dpkg-query -W -f '${Package} ${Package}:${Architecture} ' -- "$@" 2>/dev/null)
            for name do
              shift
              case " $there " in *" $name "*) ;; *) set -- "$@" "$name";; esac
            done
            for index in /var/lib/apt/lists/*_Packages*; do break; done
            if [ $# -gt 0 ] && [ -e "$index" ]; then
              known=$(apt-cache policy -- "$@" 2>/dev/null | sed -n 's/^\\([^ ].*\\):$/\\1/p' | tr '\\n' ' ')
              arch=$(dpkg --print-architecture)
              for name do
                case " $known " in *" $name "* | *" ${name%":$arch"} "*) ;; *) printf '%s\\n' "$name";; esac
              done
            fi
            echo end
            """;

    private AptUnlisted() {}

    /** The fact for a package, with a name that apt accepts. */
    public static Fact<String, Boolean> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    /** Predicts the facts after the apt index changes, since it may contain any package. */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        return facts.all().stream()
                .filter(fact -> fact.source() == INSTANCE)
                .collect(Collectors.toMap(fact -> fact, fact -> false));
    }

    @Override
    public String name() {
        return "package.apt-unlisted";
    }

    @Override
    public String script(List<String> keys) {
        return SCRIPT.replace("@NAMES@", String.join(" ", keys));
    }

    @Override
    public Map<String, Boolean> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Set<String> unlisted = new HashSet<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            if (!keys.contains(line)) {
                throw answer.wrong();
            }
            unlisted.add(line);
        }
        answer.end();
        Map<String, Boolean> answers = new LinkedHashMap<>();
        keys.forEach(key -> answers.put(key, unlisted.contains(key)));
        return answers;
    }

    @Override
    public Object shown(Boolean value) {
        return value;
    }
}
