"""Renders templates as Ansible's template module does: {"yaml", "templates"} in, a list out, with null for an error."""
import json
import sys
import warnings

from ansible.parsing.dataloader import DataLoader
from ansible.template import AnsibleEnvironment, Templar

warnings.simplefilter("ignore")
job = json.load(sys.stdin)
loader = DataLoader()
results = []
for source in job["templates"]:
    try:
        templar = Templar(loader, variables=loader.load(job["yaml"]))
        templar = templar.copy_with_new_env(environment_class=AnsibleEnvironment)
        text = templar.do_template(source, preserve_trailing_newlines=True, escape_backslashes=False)
        results.append(text if isinstance(text, str) else "")
    except Exception:
        results.append(None)
json.dump(results, sys.stdout)
