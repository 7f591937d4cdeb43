// SPDX-License-Identifier: Apache-2.0
// Searches `sections`, which tools/manual writes.
"use strict";

const resultsMax = 30;

/** Remedies come before guides, and those before reference and design. */
function weightOf({ location }) {
  if (location.startsWith("troubleshooting")) return 1.8;
  if (/^(api|commands)/.test(location)) return 0.8;
  return /^(design\/|architecture|checks|contributing|recipes|formats|safety)/.test(location) ? 0.5 : 1;
}

// Flags, keys and dotted names are found by their parts.
lunr.tokenizer.separator = /[^\p{L}\p{N}]/u;
const index = lunr(function () {
  this.field("title", { boost: 2 });
  this.field("page", { boost: 0.5 });
  this.field("text");
  this.b(0.4); // a long table is as good an answer as a short paragraph
  sections.forEach((section, id) => this.add({ ...section, id }, { boost: weightOf(section) }));
});

/** The sections with words of the question, best first. No character has a special meaning. */
function search(question) {
  const words = lunr.tokenizer(question).filter(lunr.stopWordFilter).map(String);
  const find = (options) => (words.length > 0 ? index.query((query) => query.term(words, options)) : []);
  let hits = find({});
  if (hits.length === 0) hits = find({ usePipeline: false, wildcard: lunr.Query.wildcard.TRAILING });
  if (hits.length === 0) hits = find({ editDistance: 1 });
  return hits
    .map((hit) => ({ ...sections[hit.ref], score: hit.score, stems: Object.keys(hit.matchData.metadata) }))
    .sort((one, other) => other.score * other.stems.length - one.score * one.stems.length);
}

function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/** The passage with most of the words that were found, which are marked. */
function excerptOf({ text, stems }) {
  const parts = text.split(/([\p{L}\p{N}]+)/u);
  const found = parts.map((part) => stems.indexOf(String(lunr.stemmer(new lunr.Token(part.toLowerCase())))));
  const counts = found.map((stem, place) => (stem < 0 ? 0 : new Set(found.slice(place, place + 50)).size));
  const start = Math.max(0, counts.indexOf(Math.max(...counts)) - 12);
  const shown = parts.slice(start, start + 70).map((part, place) => (found[start + place] < 0 ? part : element("mark", part)));
  return element("p", start > 0 ? "… " : "", ...shown, start + shown.length < parts.length ? " …" : "");
}

function itemOf(result) {
  const link = element("a", result.page === result.title ? result.title : `${result.page} › ${result.title}`);
  link.href = result.location;
  return element("li", link, excerptOf(result));
}

function show(question) {
  const results = search(question);
  const shown = results.slice(0, resultsMax);
  const status = shown.length > 0 ? `${shown.length} of ${results.length} results` : "Nothing was found. Try other words.";
  document.querySelector("[role=status]").textContent = question.trim() ? status : "Type a question, a flag or a message above.";
  document.querySelector("#results").replaceChildren(...shown.map(itemOf));
}

const input = document.querySelector("input");
input.value = new URLSearchParams(location.search).get("q") ?? "";
show(input.value);
input.addEventListener("input", () => {
  show(input.value);
  history.replaceState(null, "", `?${new URLSearchParams({ q: input.value })}`);
});
