import dev.suil.cli.command.Commands;
import dev.suil.cli.command.Options;

/** Prints each command with its options, one command per line. */
class Flags {
    public static void main(String[] arguments) {
        for (String command : Commands.NAMES) {
            System.out.print(command);
            for (var option : Commands.named(command).orElseThrow().definition().with(Options.COMMON).options()) {
                option.names().forEach(name -> System.out.print(" " + name + ":" + option.kind()));
            }
            System.out.println();
        }
    }
}
