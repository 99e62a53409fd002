"""Writes the text that the search reads: one entry for each section, and one for each row of a table."""

import json
import shutil
from html.parser import HTMLParser
from pathlib import Path
from typing import TypedDict

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.contrib import search
from mkdocs.structure.pages import Page

# What a match counts on these pages. On all others, it counts 1.
WEIGHTS = {
    "README.md": 0.5,
    "CHANGELOG.md": 0.5,
    "CONTRIBUTING.md": 0.4,
    "development/": 0.3,
    "embedding.md": 0.6,
    "in-ansible-in-suil.md": 0.8,
    "migration.md": 0.9,
    "nixos.md": 0.7,
    "performance.md": 0.7,
    "reference/filters.md": 0.8,
    "reference/java-modules.md": 0.6,
    "reference/problems.md": 0.7,
    "reference/ready/": 0.85,
    "reference/records.md": 0.8,
    "resource-types.md": 0.6,
    "schemas/": 0.5,
    "security.md": 0.8,
    "upgrading.md": 0.35,
}
HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")


class Entry(TypedDict):
    """The name of a section is its heading. The name of a row is its first cell."""

    anchor: str
    name: str
    text: str
    code: str


class Section(Entry):
    rows: list[Entry]


class Sections(HTMLParser):
    def __init__(self, html: str) -> None:
        super().__init__()
        self.sections: list[Section] = []
        self.row: Entry | None = None
        self.in_name = self.in_code = self.in_header = False
        self.subject = ""
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        anchor = dict(attrs).get("id") or ""
        if tag in HEADINGS:
            self.sections.append(Section(anchor=anchor, name="", text="", code="", rows=[]))
            self.in_name = True
        elif tag == "tr" and anchor and self.sections:
            self.row = Entry(anchor=anchor, name="", text="", code="")
            self.sections[-1]["rows"].append(self.row)
            self.in_name = True
        elif tag == "td" and self.row and self.row["text"].strip():
            self.row["text"] += "· "
        elif tag == "pre":
            self.handle_data("\n")
        self.in_header |= tag == "thead"
        self.in_code |= ("class", "highlight") in attrs

    def handle_endtag(self, tag: str) -> None:
        if tag == "h3" and self.sections[-1]["name"] == "Details":
            self.sections[-1]["name"] = f"{self.subject}: details"
        elif tag in ("h1", "h2"):
            self.subject = self.sections[-1]["name"]
        self.in_name &= tag not in (*HEADINGS, "td")
        self.in_code &= tag != "pre"
        self.in_header &= tag != "thead"
        if tag == "tr":
            self.row = None

    def handle_data(self, data: str) -> None:
        if not self.sections or self.in_header:
            return
        entry: Entry = self.row or self.sections[-1]
        if self.in_name:
            entry["name"] += data.replace("\n", "")
        elif self.in_code:
            entry["code"] += data
        else:
            entry["text"] += data


pages: list[dict[str, object]] = []


def on_pre_build(config: MkDocsConfig) -> None:
    pages.clear()


def on_page_content(html: str, page: Page, **_: object) -> None:
    pages.append({
        "url": page.file.dest_uri,
        "title": page.title,
        "path": [parent.title for parent in reversed(page.ancestors) if parent.title != page.title],
        "weight": next((weight for start, weight in WEIGHTS.items() if page.file.src_uri.startswith(start)), 1),
        "sections": Sections(html).sections,
    })


def on_post_build(config: MkDocsConfig) -> None:
    assets = Path(config.site_dir, "assets")
    # A script, because a page that is opened as a file may not fetch JSON.
    (assets / "search-pages.js").write_text(f"const searchPages = {json.dumps(pages)};\n", "utf-8")
    shutil.copyfile(Path(search.__file__).parent / "templates/search/lunr.js", assets / "lunr.js")
