"""Makes the navigation from docs/README.md.

Each '##' section is a tab, and each link to a whole page in its tables is an entry. A page with several links stands at the last.
"""

import logging
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files

log = logging.getLogger("mkdocs.navigation")

# The pages of these folders stand below another page.
FOLDERS = {
    "reference/resources.md": "reference/types/",
    "reference/ready-modules.md": "reference/ready/",
    "schemas/README.md": "schemas/output/",
}


def on_files(files: Files, config: MkDocsConfig) -> None:
    docs = Path(config.docs_dir)
    pages = {file.src_uri for file in files.documentation_pages()}
    placed = {"README.md"}
    tabs: dict[str, list[object]] = {}
    for page, (tab, title) in entries((docs / "README.md").read_text("utf-8"), pages).items():
        below = pages_below(page, pages, docs)
        placed |= {page, *below}
        group = [{name: path} for path, name in {page: heading(docs / page) or title, **below}.items()]
        tabs.setdefault(tab, []).append({title: group if below else page})
    config["nav"] = [{"Home": "README.md"}, *({tab: items} for tab, items in tabs.items())]
    for page in sorted(pages - placed):
        log.warning(f"docs/{page} is not in the navigation: link to it from a table in docs/README.md")


def entries(readme: str, pages: set[str]) -> dict[str, tuple[str, str]]:
    """The tab and the title of each page, in order."""
    found: dict[str, tuple[str, str]] = {}
    for section in readme.split("\n## ")[1:]:
        tab, *lines = section.splitlines()
        rows = "\n".join(line for line in lines if line.startswith("|"))
        for title, target in re.findall(r"\[([^]]+)]\(([^)]+)\)", rows):
            page = target if target.endswith(".md") else target.rstrip("/") + "/README.md"
            if page in pages and not page.startswith(tuple(FOLDERS.values())):
                found.pop(page, None)
                found[page] = (tab, title.replace("`", ""))
    return found


def pages_below(parent: str, pages: set[str], docs: Path) -> dict[str, str]:
    """The titles of the pages below another, sorted."""
    below = [page for page in pages if parent in FOLDERS and page.startswith(FOLDERS[parent])]
    titles = {page: heading(docs / page) or Path(page).parent.name.capitalize() for page in below}
    below.sort(key=lambda page: titles[page].lower())
    return {page: titles[page] for page in below}


def heading(page: Path) -> str:
    """The title of a page, or nothing for the generated list of a folder."""
    match = re.search(r"(?m)^# (.+)", page.read_text("utf-8")) if page.exists() else None
    return match[1].replace("`", "") if match else ""
