import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Generates {@code TypedResources} from the resource type records. Java modules use it to declare resources, as in
 * {@code resources.file("/etc/motd").content("Hello")}. The build runs this generator before compiling.
 */
public final class WriteItems {

    /** Replacements for names that are Java keywords. */
    private static final Map<String, String> RENAMED =
            Map.of("package", "packages", "default", "defaultLocale", "assert", "assertion");

    private static final String PACKAGE = "dev.suil.module";
    private static final int WIDTH = 120;

    private final Map<String, Path> records = new HashMap<>();
    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final Map<String, Optional<ClassTree>> read = new HashMap<>();

    private WriteItems(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.forEach(file -> records.put(file.getFileName().toString(), file));
        }
    }

    private record Field(String name, String type, String description, boolean required) {}

    /**
     * Arguments: the file that lists the types, the folder of their sources, and the folder to write to.
     */
    public static void main(String[] arguments) throws IOException {
        String source = new WriteItems(Path.of(arguments[1])).source(Path.of(arguments[0]));
        Path target = Files.createDirectories(Path.of(arguments[2], PACKAGE.split("\\.")));
        Path file = target.resolve("TypedResources.java");
        // An unchanged file need not be recompiled.
        if (!Files.exists(file) || !Files.readString(file).equals(source)) {
            Files.writeString(file, source);
        }
    }

    private String source(Path types) throws IOException {
        StringBuilder methods = new StringBuilder();
        StringBuilder classes = new StringBuilder();
        for (String line : Files.readAllLines(types)) {
            String record = line.substring(line.lastIndexOf('.') + 1).strip();
            ClassTree type = parse(record).orElseThrow(() -> new IllegalStateException("no source of " + line));
            String name = record.replaceFirst("(Type|Resource)$", "");
            String description = text(annotation(type.getModifiers().getAnnotations()), type);
            List<Field> fields = fields(type);
            methods.append('\n').append(doc(description, "    ")).append("""
                        default %1$sItem %2$s(String... names) {
                            return new %1$sItem(item("%3$s", names));
                        }
                    """.formatted(name, java(key(name)), key(name)));
            classes.append('\n')
                    .append(doc(description, "    "))
                    .append(itemClass(name + "Item", fields.subList(1, fields.size())));
        }
        return """
                package %s;

                /** A method for each resource type that suil comes with, and one for those that others bring. */
                public interface TypedResources {

                    /**
                     * Declares a resource of any type.
                     *
                     * @param type its name in a {@code module.yaml}
                     * @param names what it is about
                     */
                    Item<?> item(String type, String... names);
                """.formatted(PACKAGE) + methods + classes + "}\n";
    }

    private static String itemClass(String name, List<Field> fields) {
        StringBuilder source = new StringBuilder("""
                    final class %1$s implements Item<%1$s> {
                        private final Item<?> item;

                        %1$s(Item<?> item) {
                            this.item = item;
                        }
                """.formatted(name));
        for (String method : List.of(
                "set(String field, String... values)", "notifies(String... handlers)", "as(String user)", "optional()")) {
            source.append("""

                            @Override
                            public %s %s {
                                item.%s;
                                return this;
                            }
                    """.formatted(name, method, method.replaceAll("String\\S* ", "")));
        }
        for (Field field : fields) {
            String type = javaType(field.type());
            String parameter = java(field.name());
            source.append('\n')
                    .append(doc((field.required() ? "Required. " : "") + field.description(), "        "))
                    .append("""
                                    public %s %s(%s %s) {
                                        return set("%s", %s);
                                    }
                            """.formatted(name, parameter, type, parameter, field.name(), type.startsWith("String") ? parameter : "String.valueOf(" + parameter + ")"));
        }
        return source.append("    }\n").toString();
    }

    private static String javaType(String type) {
        return switch (type) {
            case "Boolean", "boolean" -> "boolean";
            case "Long", "long" -> "long";
            case "Command", "List<String>", "Map<String, String>" -> "String...";
            default -> "String";
        };
    }

    /** The components of a record, including those of nested records. */
    private List<Field> fields(ClassTree record) throws IOException {
        List<Field> fields = new ArrayList<>();
        for (Tree member : record.getMembers()) {
            // Of a record's variables, only the components are not static.
            if (!(member instanceof VariableTree component)
                    || component.getModifiers().getFlags().toString().contains("static")) {
                continue;
            }
            String type = component.getType().toString();
            Optional<ClassTree> group = parse(type);
            if (group.isPresent()) {
                fields.addAll(fields(group.get()));
                continue;
            }
            boolean optional = type.startsWith("Optional<");
            fields.add(new Field(
                    key(component.getName().toString()),
                    optional ? type.substring("Optional<".length(), type.length() - 1) : type,
                    text(annotation(component.getModifiers().getAnnotations()), record),
                    !optional && !type.equals("boolean")));
        }
        return fields;
    }

    private static Optional<AnnotationTree> annotation(List<? extends AnnotationTree> annotations) {
        return annotations.stream()
                .filter(one -> one.getAnnotationType().toString().equals("Description"))
                .map(AnnotationTree.class::cast)
                .findFirst();
    }

    private String text(Optional<AnnotationTree> description, ClassTree here) throws IOException {
        for (ExpressionTree argument : description.map(AnnotationTree::getArguments).orElse(List.of())) {
            if (!(argument instanceof AssignmentTree named)) {
                return constant(argument, here);
            } else if (named.getVariable().toString().equals("value")) {
                return constant(named.getExpression(), here);
            }
        }
        return "";
    }

    /** The string that {@code expression} evaluates to. */
    private String constant(ExpressionTree expression, ClassTree here) throws IOException {
        if (expression instanceof LiteralTree literal) {
            return String.valueOf(literal.getValue());
        } else if (expression instanceof ParenthesizedTree inner) {
            return constant(inner.getExpression(), here);
        } else if (expression instanceof BinaryTree sum) {
            return constant(sum.getLeftOperand(), here) + constant(sum.getRightOperand(), here);
        } else if (expression instanceof MemberSelectTree member) {
            return constant(member.getIdentifier().toString(), parse(member.getExpression().toString()).orElseThrow());
        } else if (expression instanceof IdentifierTree name) {
            return constant(name.getName().toString(), here);
        }
        throw new IllegalStateException("a description must be a constant, not " + expression);
    }

    private String constant(String name, ClassTree type) throws IOException {
        for (Tree member : type.getMembers()) {
            if (member instanceof VariableTree variable && variable.getName().contentEquals(name)) {
                return constant(variable.getInitializer(), type);
            }
        }
        throw new IllegalStateException("there is no constant " + name);
    }

    /** The class with that name; empty if its source is not among the records. */
    private Optional<ClassTree> parse(String name) throws IOException {
        if (!read.containsKey(name)) {
            Path file = records.get(name + ".java");
            read.put(name, file == null ? Optional.empty() : Optional.of(parse(file)));
        }
        return read.get(name);
    }

    private ClassTree parse(Path file) throws IOException {
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(file));
            return (ClassTree) task.parse().iterator().next().getTypeDecls().get(0);
        }
    }

    private static String java(String key) {
        return RENAMED.getOrDefault(
                key,
                Pattern.compile("_(.)")
                        .matcher(key)
                        .replaceAll(part -> part.group(1).toUpperCase(Locale.ROOT)));
    }

    /** The key in a {@code module.yaml}, as {@code RecordField} derives it. */
    private static String key(String name) {
        String plain = name.endsWith("_") ? name.substring(0, name.length() - 1) : name;
        return plain.replaceAll("(?<!^)([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }

    /** Formats a description as a comment. */
    private static String doc(String text, String indent) {
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        String marked = Pattern.compile("`([^`]*)`")
                .matcher(escaped)
                .replaceAll(code ->
                        Matcher.quoteReplacement("{@code " + code.group(1).replace(' ', '\0') + "}"));
        StringBuilder doc = new StringBuilder(indent + "/**\n");
        String line = "";
        for (String word : marked.split(" ")) {
            if (!line.isEmpty() && (indent + " * " + line + " " + word).length() > WIDTH) {
                doc.append(indent).append(" * ").append(line).append('\n');
                line = "";
            }
            line = line.isEmpty() ? word : line + " " + word;
        }
        return doc.append(indent)
                .append(" * ")
                .append(line)
                .append('\n')
                .append(indent)
                .append(" */\n")
                .toString()
                .replace('\0', ' ');
    }
}
