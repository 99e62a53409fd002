# The include "suil/refuse.sh" of ready modules, for the command of a `risk` or an `assert`. Question.java has the
# same mark. In an `assert`, a marked line fails the node when all else is done, whoever has caused it.
# A risk that gets no answer in time refuses nothing, so the `validate` of the file repeats a check that guards access.
# shellcheck shell=sh
# A filter: each line of its input makes the plan refuse the node. With a PATTERN, only the lines that have it do.
# shellcheck disable=SC2120
suil_refuse() { sed "/${1:-.}/s/^/suil-refuses: /"; }
