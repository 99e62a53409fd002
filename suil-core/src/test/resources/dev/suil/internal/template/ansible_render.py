"""Renders templates as the template module of Ansible 2.19 does: {"yaml", "templates"} in, a list out, with null for an error."""
import json
import sys
import warnings

from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar, trust_as_template

warnings.simplefilter("ignore")
init_plugin_loader()
job = json.load(sys.stdin)
loader = DataLoader()
results = []
for source in job["templates"]:
    try:
        templar = Templar(loader, variables=loader.load(job["yaml"]))
        # A template that is one expression would give its value, and not its text.
        results.append(templar.template(trust_as_template("^" + source), escape_backslashes=False)[1:])
    except Exception:
        results.append(None)
json.dump(results, sys.stdout)
