// Ranks the sections and rows of search-pages.js for a query, with lunr's index.
"use strict";

class Search {
  // Not lunr's list: it has 'when', 'only' and 'else', which mean something here.
  static STOP_WORDS = new Set(("a an and are as at be but by can could do does for from has have how i if in into is it its me my "
    + "of on or should so suil that the their there this to want way what where which why will with would you your").split(" "));

  // Words of other tools and of everyday speech, with the manual's words for them.
  static SYNONYMS = {
    bastion: "jump", become: "sudo", config: "configuration", delete: "remove", directory: "folder",
    folder: "directory", host: "node", machine: "host", node: "host", playbook: "module", revert: "back",
    rollback: "back", server: "host", task: "resource command", undo: "back rollback", variable: "value data", vault: "secret",
  };

  // What a match counts in each part of an entry.
  static FIELDS = { name: 10, text: 1, code: 0.4, title: 0.5 };

  constructor(pages) {
    this.stems = new Map();
    this.synonyms = new Map(Object.entries(Search.SYNONYMS).map(([word, others]) => [this.stem(word), this.terms(others)]));
    this.entries = pages.flatMap(page => page.sections.flatMap(section =>
      [section, ...section.rows].map(source => ({ page, section, source, isRow: source !== section }))));
    const builder = new lunr.Builder();
    Object.entries(Search.FIELDS).forEach(([field, boost]) => builder.field(field, { boost }));
    this.entries.forEach(({ page, section, source, isRow }, id) => {
      const texts = { ...source, title: isRow ? `${page.title} ${section.name}` : page.title };
      const fields = Object.keys(Search.FIELDS).map(field =>
        [field, this.terms(texts[field]).flatMap(term => [...new Set([term, ...this.parts(term)])])]);
      builder.add({ id, ...Object.fromEntries(fields) }, { boost: page.weight * (isRow ? 0.7 : 1) });
    });
    this.index = builder.build();
  }

  stem(word) {
    if (!this.stems.has(word)) {
      this.stems.set(word, /^[a-z]+$/.test(word) ? lunr.stemmer(new lunr.Token(word)).toString() : word);
    }
    return this.stems.get(word);
  }

  // A name such as '--plan', '!LOOKUP' or 'merge.type-mismatch' is one word.
  words(text) {
    return text.toLowerCase().match(/(?:--|!)?[\p{L}\d]+(?:[._-][\p{L}\d]+)*/gu) ?? [];
  }

  terms(text) {
    return this.words(text).filter(word => !Search.STOP_WORDS.has(word)).map(word => this.stem(word));
  }

  // 'deployment.on_failure' is also found by 'on_failure' and by 'failure'.
  parts(term) {
    return /[!._-]/.test(term) ? [...new Set([...term.split("."), ...this.terms(term.replace(/[!._-]/g, " "))])] : [];
  }

  // The terms that can stand for a term of the query, each with its weight.
  alternatives(term, isLast) {
    const found = [[term, 1], ...(this.synonyms.get(term) ?? []).map(other => [other, 0.7])];
    const isKnown = term in this.index.invertedIndex;
    // '!LOOKUP' also finds the section 'Lookups'.
    if (!isKnown || /^(!|--)[a-z]+$/.test(term)) found.push(...this.parts(term).map(part => [part, 0.7]));
    // The last word may be unfinished: 'postg' for 'postgresql', or 'configurat' for the stem 'configur'.
    if (isLast && !isKnown) {
      found.push([`${term}*`, 0.7], ...[1, 2, 3].filter(cut => term.length - cut > 4).map(cut => [term.slice(0, -cut), 0.7]));
    }
    return found;
  }

  // The best entry of each section, best first, and a test for the words to mark.
  find(query) {
    const words = this.words(query);
    // In a sentence, 'when' is not the key of that name.
    const wanted = this.terms(words.length > 3 ? query.replace(/\bwhen\b/gi, "") : query)
      .flatMap((term, at, terms) => this.alternatives(term, at === terms.length - 1));
    const hits = wanted.length ? this.index.query(asked => wanted.forEach(([term, boost]) => asked.term(term, { boost }))) : [];
    const ranked = hits.map(({ ref, score, matchData }) => {
      const entry = this.entries[ref];
      const terms = Object.keys(matchData.metadata);
      const isExact = this.words(entry.source.name).join("_") === words.join("_");
      return { ...entry, terms, score: score * Math.min(terms.length, words.length) * (isExact ? 1.3 : 1) };
    }).sort((a, b) => b.score - a.score);
    const sections = new Set();
    const matched = new Set(ranked.flatMap(result => result.terms));
    return {
      results: ranked.filter(({ section }) => !sections.has(section) && sections.add(section)),
      matches: word => this.terms(word).some(term => [term, ...this.parts(term)].some(part => matched.has(part))),
    };
  }
}
