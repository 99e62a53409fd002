"""Renders templates with Jinja2 and Ansible's settings: {"data", "templates"} in, a list out.

An item is the text, null for an error, or false if it needs Ansible's filters and Ansible is not installed.
"""
import copy
import functools
import json
import sys
import warnings

import jinja2

warnings.simplefilter("ignore")
env = jinja2.Environment(trim_blocks=True, undefined=jinja2.StrictUndefined, finalize=lambda x: "" if x is None else x)
try:
    from ansible.plugins.filter import core, mathstuff
    from ansible.plugins.test import core as tests

    env.filters.update(core.FilterModule().filters())
    env.filters.update(mathstuff.FilterModule().filters())
    env.tests.update(tests.TestModule().tests())
    ansible = True
except ImportError:
    ansible = False


def unrolled(function):
    """Ansible turns the iterator that a filter returns into a list."""

    @functools.wraps(function)
    def call(*args, **named):
        result = function(*args, **named)
        return list(result) if hasattr(result, "__next__") else result

    return call


env.filters = {name: unrolled(function) for name, function in env.filters.items()}
job = json.load(sys.stdin)
results = []
for source in job["templates"]:
    try:
        text = env.from_string(source).render(copy.deepcopy(job["data"]))
        missing = (len(source) - len(source.rstrip("\n"))) - (len(text) - len(text.rstrip("\n")))
        results.append(text + "\n" * missing)
    except Exception as error:
        # Only Ansible's own "unique" accepts mappings and lists as items.
        needs_ansible = " named '" in str(error) or ("| unique" in source and "unhashable" in str(error))
        results.append(False if needs_ansible and not ansible else None)
json.dump(results, sys.stdout)
