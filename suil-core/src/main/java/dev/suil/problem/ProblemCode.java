package dev.suil.problem;

import java.util.Locale;

/**
 * The problem types. Codes are part of the API and never change. The comment of each has one sentence of meaning, and
 * then says what to do. {@code docs/reference/problems.md} is generated from these comments.
 */
public enum ProblemCode {
    /**
     * The file is not valid YAML. Correct it at the line and column that the message shows, often with quotes or other
     * indentation.
     */
    YAML_SYNTAX,
    /** A mapping has the same key twice. Keep one of the two. */
    YAML_DUPLICATE_KEY,
    /**
     * A key is not a plain name, or {@code <<} has no mapping to merge. Write the key as a string, in quotes if
     * necessary.
     */
    YAML_BAD_KEY,
    /**
     * A tag is unknown, or not allowed in this place. Correct the tag, or quote a string that starts with {@code !}.
     */
    YAML_UNKNOWN_TAG,
    /**
     * The data is too large or too deeply nested, or a file has too many problems. Split or flatten the data, or fix
     * the problems before this one.
     */
    YAML_LIMIT,
    /**
     * The file is not valid text in a supported encoding. Save it as UTF-8, and remove the character that the message
     * names.
     */
    YAML_ENCODING,
    /** A file has a second YAML document. Remove the {@code ---}, or make two files. */
    YAML_DOCUMENTS,
    /** The top level of a file is not a mapping. Write {@code key: value} at the start of the lines. */
    YAML_TOP_LEVEL,
    /**
     * A needed file does not exist, such as {@code data/common.yaml} or the file of a role. Create it, correct its
     * name, or start suil in the workspace.
     */
    WORKSPACE_MISSING_FILE,
    /** A file or folder cannot be read or written. Check its owner, its mode and the free space. */
    WORKSPACE_UNREADABLE,
    /** Two files give the same layer, such as {@code web.yaml} and {@code web.yml}. Keep one of the two. */
    WORKSPACE_DUPLICATE_LAYER,
    /** A node has no role. Add {@code role: NAME} to its file. */
    WORKSPACE_NO_ROLE,
    /**
     * A key is unknown, or does not work in this file. Correct its name, or move it to the file that the hint names.
     */
    WORKSPACE_UNKNOWN_KEY,
    /**
     * One of suil's own keys, such as {@code role} or {@code modules}, has an invalid value. Write it in the form that
     * the hint shows.
     */
    WORKSPACE_BAD_VALUE,
    /**
     * A pattern of the hierarchy is invalid, or the order is probably wrong. Correct {@code hierarchy} in
     * {@code data/common.yaml}: later layers win.
     */
    WORKSPACE_HIERARCHY,
    /**
     * The name of a node, a role or a module is not valid. Use only the characters that the hint lists, and no reserved
     * word.
     */
    WORKSPACE_NAME,
    /**
     * A string in the data looks like a template, but data is not rendered. Write the value itself, use {@code !REF},
     * or move the template into the module.
     */
    WORKSPACE_TEMPLATE,
    /** Nothing reads this key, so it has no effect. Correct its name or its place, or remove it. */
    WORKSPACE_UNUSED_KEY,
    /** suil does not use this file or source. Rename or move it as the hint says, or remove it. */
    WORKSPACE_UNUSED_FILE,

    /**
     * A fact about the OS of a node is not valid. Check {@code /etc/os-release} on the host, remove the saved file, and
     * run {@code suil facts}.
     */
    OS_BAD_VALUE,
    /**
     * The host has another OS family than when it was last read. Check that it is the right host, and run
     * {@code suil facts --node NODE} if it was reinstalled.
     */
    OS_CHANGED,
    /**
     * Two layers have values that cannot merge, such as a list and a string. Correct one of them, or write
     * {@code !replace} before the higher one.
     */
    MERGE_TYPE_MISMATCH,
    /**
     * A tag for lists, such as {@code !merge}, meets a value that is not a list. Make both values lists, or write
     * {@code !replace}.
     */
    MERGE_NOT_A_LIST,
    /**
     * An item of a {@code !merge} list has no name. Give it a {@code name}, or remove {@code !merge} to concatenate the
     * lists.
     */
    MERGE_UNNAMED_ITEM,
    /** Two items of a {@code !merge} list have the same name. Give each item its own name. */
    MERGE_DUPLICATE_NAME,
    /**
     * {@code !delete} on a key has a value, or is on a mapping in a list without {@code !merge}. Remove the value, or
     * write {@code !merge} before the list.
     */
    MERGE_BAD_DELETE,
    /**
     * No lower layer has the value that {@code !delete} names, or {@code []} leaves the items of a lower layer. Correct the
     * name, or write {@code !replace []}.
     */
    MERGE_NOTHING_DELETED,

    /** Modules require each other in a cycle. Remove one of them from a {@code requires.yaml}. */
    REQUIRES_CYCLE,
    /** A module requires one that does not exist. Correct the name in {@code requires.yaml}, or add that module. */
    REQUIRES_UNKNOWN_MODULE,
    /**
     * A {@code !LOOKUP} is not written correctly. Write a mapping with {@code field}, and correct the key that the
     * message names.
     */
    LOOKUP_BAD_KEY,
    /**
     * A lookup found a mapping, or has {@code one} and did not find exactly one value. Look up a single value or a
     * list, or narrow the lookup.
     */
    LOOKUP_BAD_VALUE,
    /** A lookup reads a field that is a lookup itself. Look up the field that the other lookup reads. */
    LOOKUP_NESTED,
    /**
     * A lookup found no value. Set the field on a node, correct the lookup, or add {@code --scope workspace} to search
     * all nodes.
     */
    LOOKUP_EMPTY,
    /**
     * A host would lose values that a lookup found earlier, because this run does not see their nodes. Add
     * {@code --scope workspace} or run {@code suil facts}; to accept the loss, add {@code --scope run}.
     */
    LOOKUP_NARROWED,
    /**
     * A secret is damaged, incomplete, or encrypted by another tool. Encrypt the value again with {@code suil encrypt}, or
     * name its variable after {@code !ENV}.
     */
    SECRET_MALFORMED,
    /** A secret is needed, but suil has no private key. Set {@code SUIL_AGE_KEY} or {@code SUIL_AGE_KEY_FILE}. */
    SECRET_NO_KEY,
    /** The variable of an {@code !ENV} secret is not set, or empty. Set it in the environment or in {@code .env}. */
    SECRET_NO_VALUE,
    /**
     * Your key is not valid, or does not decrypt this secret. Check the key, or add your public key to the recipients
     * and have another recipient run {@code suil rekey}.
     */
    SECRET_WRONG_KEY,
    /**
     * A value or a file looks like a secret, but suil's encryption does not protect it. Encrypt the value with
     * {@code suil encrypt}, or delete the file that an interrupted edit left.
     */
    SECRET_PLAIN,
    /**
     * There is no public key to encrypt to, or one is not valid. Put age public keys into {@code data/recipients.txt}.
     */
    SECRET_BAD_RECIPIENT,
    /**
     * The secrets are encrypted to other keys than the current recipients. Check {@code data/recipients.txt}, and run
     * {@code suil rekey}.
     */
    SECRET_OTHER_RECIPIENTS,
    /**
     * A node belongs to no phase. Add a last phase without {@code when}, or put the host into a phase of the Nix plan.
     */
    PHASE_NONE,
    /** A phase is not valid, or does not agree with the Nix plan. Correct its name, its keys or its order. */
    PHASE_BAD,
    /**
     * A program has resolved a workspace whose phases come from a Nix plan, so the phases of the result are not those of
     * an apply. Use {@code SuilRun}, which evaluates the plan, or give the run its own phases.
     */
    PHASE_UNKNOWN,
    /**
     * A module has no folder or source, or is not installed. Create its folder, or add it to {@code modules.yaml} and
     * run {@code suil install}.
     */
    MODULE_MISSING,
    /** A role or node lists a module that has neither code nor data. Correct the name, or create the module. */
    MODULE_UNKNOWN,
    /**
     * A module from Git has no {@code commit}, so its tag can be moved to other code. Run {@code suil install --pin}.
     */
    MODULE_UNPINNED,
    /**
     * The tag of a module no longer names its {@code commit}. Compare the two commits before you change {@code commit}.
     */
    MODULE_MOVED,
    /**
     * A folder in {@code modules/} replaces the ready module with that name. Remove the folder, or write
     * {@code NAME: {}} in {@code modules.yaml} if that is intended.
     */
    MODULE_REPLACED,
    /**
     * An entry of {@code modules.yaml} is not valid, or suil cannot use or update it. Correct the entry as the message
     * says.
     */
    MODULE_SOURCE,
    /**
     * The repository of a module cannot be read. Check with {@code git ls-remote} that Git reaches it without a
     * password prompt.
     */
    MODULE_UNREACHABLE,
    /**
     * The code of a module cannot be loaded, compiled or run. Correct the module at the place that the message shows.
     */
    MODULE_CODE,
    /**
     * The configuration of a module does not fit its schema or record, or the schema is not valid. Correct the value or
     * the key that the message names.
     */
    MODULE_CONFIG,
    /**
     * An item of a module is not valid, conflicts with another, or would fail on the host. Correct the item or its
     * data, or declare what it needs before it. {@code suil help TYPE} lists the fields of a type.
     */
    MODULE_RESOURCE,
    /**
     * A template or an expression cannot be rendered, or probably has a mistake. Correct it, or set the value that it
     * needs.
     */
    MODULE_TEMPLATE,
    /**
     * A module has only data, so it changes nothing on a node. If it should change something, correct its name or give
     * it code.
     */
    MODULE_DATA_ONLY,
    /** A test of a module is not written correctly. Correct its file in the module's {@code tests/}. */
    MODULE_TEST,
    /**
     * {@code deployment} or its {@code bootstrap} has an unknown key. Correct the name, or move the key as the hint
     * says.
     */
    DEPLOYMENT_UNKNOWN_KEY,
    /** A setting of {@code deployment} is not valid, or a needed one is missing. Set it as the message says. */
    DEPLOYMENT_BAD_VALUE,
    /** A module's own data has a {@code deployment}. Move it to {@code data/common.yaml}, a role or a node. */
    DEPLOYMENT_NOT_HERE,
    /**
     * An export is not valid, or its expression fails. Correct it under {@code exports} in {@code data/common.yaml}.
     */
    EXPORT_BAD,
    /** Nix cannot evaluate a system or an export. Correct the error that Nix reports. */
    NIXOS_EVALUATE,
    /** Nix cannot build a system, or a test of the Nix plan fails. Read the output of Nix, and correct the cause. */
    NIXOS_BUILD,
    /**
     * The selection matches no node or module, or cannot be used. Correct the options: {@code suil nodes} and
     * {@code suil modules} list the names.
     */
    SELECTOR_NOTHING,
    /** A file from another tool cannot be imported. Correct the line that the message shows, and import again. */
    IMPORT_BAD_SOURCE,
    /**
     * A reviewed plan no longer matches the workspace or the options. Make a new plan with
     * {@code --dry-run --out FILE}, and review it.
     */
    PLAN_CHANGED,
    /** A jar on the class path is older than suil needs. Upgrade or exclude it. */
    LIBRARY_CONFLICT,
    /** A command has invalid options or arguments. See {@code suil help COMMAND}. */
    COMMAND_USAGE,
    /** A command failed for a reason unrelated to the data. Fix the cause that the message names, and run it again. */
    COMMAND_FAILED,
    /** A signal, such as Ctrl-C, ended the command. Run it again. */
    COMMAND_INTERRUPTED,
    /** A newer suil wrote this file, in a format that this version cannot read. Upgrade suil on this machine. */
    FORMAT_NEWER,

    /** A {@code !REF} needs a value that the node does not have. Correct the path, or set the value. */
    REF_MISSING,
    /** A {@code !REF} needs its own value. Replace one reference of the cycle with a value. */
    REF_CYCLE,
    /**
     * A {@code !REF} is not written correctly, or its value cannot be used in this way. Refer to a single value, or
     * write only the path.
     */
    REF_BAD_VALUE,
    /**
     * A module is not made for the OS of a node. Remove it from that node, set the data that the hint names, or adapt
     * the module.
     */
    MODULE_UNSUPPORTED,
    /**
     * A file that is needed has changed since the workspace was opened. Wait until Git or your editor has finished, and
     * start again.
     */
    WORKSPACE_CHANGED,
    /**
     * A needed file is a Git LFS pointer, locked by git-crypt, in an empty or stale submodule, or outside a sparse
     * checkout. Get it as the hint says.
     */
    WORKSPACE_INCOMPLETE,
    /**
     * A lookup needs a fact that was never read here, has lost its value, or is older than the one that the host got.
     * Run {@code suil facts} as the hint says.
     */
    LOOKUP_UNKNOWN,
    /**
     * One of suil's settings in {@code .env} is used as it is written, but probably means something else. Write the real value, in
     * single quotes.
     */
    SECRET_LITERAL;

    /** The code as it appears in messages and JSON, such as {@code merge.type-mismatch}. */
    public String id() {
        String name = name().toLowerCase(Locale.ROOT);
        int dot = name.indexOf('_');
        return name.substring(0, dot) + "." + name.substring(dot + 1).replace('_', '-');
    }

    @Override
    public String toString() {
        return id();
    }
}
