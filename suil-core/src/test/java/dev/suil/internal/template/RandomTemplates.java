package dev.suil.internal.template;

import dev.suil.testing.Sample;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Seeded templates that use {@link #DATA}. */
public final class RandomTemplates {

    public static final String DATA = """
            {"n": 7, "z": 0, "neg": -3, "f": 3.4, "t": true, "nil": null, "w": "Word up", "off": "off", "e": "",
             "num": "12", "path": "/etc/a.b/c.conf", "text": "it's: a\\n\\n  \\"b\\" é\\n", "none_": [],
             "xs": ["b", "A", "c", "b"], "ns": [3, 1, 2], "m": {"b": 1, "a": "x y", "c": null},
             "json": " {\\"a\\": [1.10, 1e3, -0, 12345678901234567890, null], \\"b\\": 1, \\"b\\": true}\\n",
             "streams": "# c\\n---\\na: [&x yes, 0644, 1:30, 0x1F, 1_0, 1.50, 1e3, ~]\\nb: *x\\n---\\n--- |\\n ---\\n",
             "users": [{"name": "bo", "id": 2, "tags": ["x"]}, {"name": "Al", "id": 1, "tags": []}],
             "deep": {"k": {"l": [1, {"m": "yes"}, [2.5]], "q": "a: b", "v": "1.10"}, "e": {},
                      "long": "one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen x"}}
            """;

    /** For each type, the forms of an expression. A letter after {@code $} stands for an expression of that type. */
    private static final Map<Character, List<String>> FORMS = Map.of(
            'N', forms("""
                    n; z; neg; f; 2; -1; 0.5; 10; ns[-1]; users.0.id; $N + $N; $N - $N; $N * $N; $N / $N; $N // $N; $N % $N
                    ($N) ** 2; -$N; ($N); $S | length; $L | count; $A | int; $A | float; $N | abs; $N | round(1)
                    $N | round(0, 'ceil'); ns | sum; ns | max; $S.find('o'); $N if $B else $N; $A | int(5)"""),
            'S', forms("""
                    w; off; e; num; path; text; 'a'; "b\\tc"; $A ~ $A; $S + $S; ($S); $A | string; $S | upper; $A | lower
                    $S | title; $S | capitalize; $S | trim; $S | replace('o', '0'); $L | join(', '); $S | indent(2, true)
                    $S[1:]; $S[::-1]; $S[:-2]; $S.strip('W/'); $S.title(); $S * 2; '%s-%5s' % ($A, $A); '%03d' % $N
                    '%.2f|%-4s' | format($N, $S); '{}:{:>5}'.format($A, $S); $S | center(12); $S | truncate(8, leeway=0)
                    $S | urlencode; $A | tojson | lower | list | join; $S or $S; gone | default($S); $S | default('d', true); $A | to_json
                    $A | to_nice_json; $M | to_yaml; $A | to_nice_yaml(indent=2); $L | to_nice_yaml; $S | comment; $S | quote
                    $S | b64encode; $S | basename; $S | dirname; $S | regex_replace('(\\\\w)(o|e)', '\\\\2\\\\1'); $S | hash('md5')
                    $S | regex_replace('^', '# ', multiline=true); $S | regex_escape; $B | ternary($S, $S); $S.zfill(5)"""),
            'B', forms("""
                    t; false; $A == $A; $A != $A; $N < $N; $N <= $N < $N; $S >= $S; $S in $S; $A in $L; $S not in $M
                    not $A; $A and $A; $A or $A; ($B); $A is string; $A is number; $A is mapping; $A is none; $N is odd
                    $N is divisibleby 2; gone is defined; nil is defined; m.x is not defined; $A is sameas true
                    $S.startswith('W'); $S.endswith(('f', 'p')); $A | bool; $S is match('[a-z]'); num is version('9.1', '>')"""),
            'L', forms("""
                    xs; ns; none_; users; [$A, $A]; [$S, $S]; $L + $L; ($L); $L | sort; $L | reverse | list; $L | unique
                    $L[1:]; $S.split(); $S.split('/', 1); $S.rsplit('.', 1); $S | list; $M | dictsort; $M.items() | list
                    range(3) | list; range(5, neg, -2) | list; $L | map('string') | list; $L | select | list; $L | batch(2) | list
                    users | map(attribute='name') | list; users | sort(attribute='name'); users | selectattr('tags') | list
                    users | rejectattr('id', 'gt', $N) | list; $M | dict2items; $L | flatten; $L | zip($L) | list
                    $L | difference($L); $L | union($L); $S | regex_findall('[a-z]+'); $S | splitext | list
                    $L | to_json | from_json; $L | to_yaml | from_yaml; streams | from_yaml_all | list; [json | from_json]
                    [$A | from_yaml]; [$S | from_json]"""),
            'M',
                    forms(
                            "m; deep; users[0]; {'k': $A, 'a': $A}; dict(a=$A); $M | combine($M); $M | combine($M, recursive=true)"),
            'A',
                    forms(
                            "n; w; t; nil; xs; m; f; $N; $S; $B; $L; $M; $L | first; m.get($S, $A); ($A, $A); ($A if $A else $A)"),
            'T', forms("""
                    x; ¶; ··; a¶; {{ $A }}; {{ $S }}¶; {{- $N -}}; {# c #}; {#- c -#}; $T$T$T; $T¶$T
                    {% if $A %}$T{% elif $B %}$T{% else %}$T{% endif %}; ·{%- if $B -%}·$T{%+ endif +%}¶
                    {% for x in $L %}¶{{ loop.index }}{{ x }}$T{{ ',' if not loop.last }}{% else %}$T{% endfor %}¶
                    {% for k, v in $M.items() if v %}{{ k }}={{ v }}{{ loop.revindex }}{{ loop.cycle(1, 2) }}{% endfor %}
                    {% for k in $M %}{% set n = n + 1 %}{{ k }}{{ n }}{% endfor %}{{ n }}; {% set w = $S %}$T
                    {% set a, b = $A, $A %}{{ b }}; {% set s | upper %}$T{% endset %}{{ s }}; {% raw %}¶ {{ x }} {% endraw %}¶
                    {% macro p(a, b=n) %}{{ a }}{{ b }}{{ w }}{% endmacro %}{{ p($A) }}{{ p(b=1, a=2) }}
                    {% set c = namespace(v=0) %}{% for x in $L %}{% set c.v = c.v + 1 %}{% endfor %}{{ c.v }}
                    {% set _ = xs.append($S ~ '') %}{{ xs }}; {% with n = $N %}{{ n }}{% endwith %}; {% filter trim %}$T{% endfilter %}
                    {% macro q() %}[{{ caller(1) }}]{% endmacro %}{% call(v) q() %}{{ v }}{{ w }}{% endcall %}"""));

    private static final Pattern SET_AFTER_MACRO = Pattern.compile("(?s)\\{% end(macro|call) %}.*\\{% set w ");
    private static final Pattern CONDITION_IN_IF =
            Pattern.compile("(\\{%-? (?:el)?if )((?:(?!%}).)* if (?:(?!%}).)*)(?= -?%})");

    private final Random random = new Random(Sample.seed() + 30L);

    private static List<String> forms(String text) {
        return List.of(text.split("; |\n", -1));
    }

    private String generated(char type, int depth) {
        List<String> forms = Stream.concat(
                        FORMS.getOrDefault(type, List.of()).stream(),
                        Stream.ofNullable(more.get(type)).flatMap(text -> forms(text).stream()))
                .filter(form -> depth > 0 || !form.contains("$"))
                .toList();
        return Pattern.compile("\\$([A-Z])")
                .matcher(forms.get(random.nextInt(forms.size())))
                .replaceAll(part ->
                        Matcher.quoteReplacement(generated(part.group(1).charAt(0), depth - 1 - random.nextInt(2))));
    }

    private final Map<Character, String> more;
    private int count;

    /** @param more further forms, by the letter of their type */
    public RandomTemplates(Map<Character, String> more) {
        this.more = more;
    }

    public String next() {
        int i = count++;
        String source = i % 3 == 0 ? generated('T', 3) : "{{ " + generated("NSSBL".charAt(i % 5), 2) + " }}";
        return forJinja(source.replace('¶', '\n').replace('·', ' '));
    }

    /** Rewrites the two shapes that only suil accepts, so that Jinja can judge the rest. */
    private static String forJinja(String source) {
        String early = SET_AFTER_MACRO.matcher(source).find() ? "{% set w = w %}" : "";
        return early + CONDITION_IN_IF.matcher(source).replaceAll("$1($2)");
    }
}
