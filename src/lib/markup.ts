// Markup that pages and reports share: escaping, tables, and pages that are files of their own, in which everything is inside and
// nothing is fetched. They look as the console does. Pure.
import { PAGE_STYLE } from './page-style.ts';

/** Text for XML and HTML, elements and attributes; characters that XML forbids are left out. */
export function escapeMarkup(text: string): string {
  return text
    .replaceAll(/[\u0000-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]/g, '')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

/** A sentence with its `code`, and the warning before a destructive step (model/remedy.ts). */
export function proseMarkup(text: string): string {
  return escapeMarkup(text)
    .replaceAll(/`([^`]+)`/g, '<code>$1</code>')
    .replaceAll(/\[DESTRUCTIVE: [^\]]+\]/g, '<strong class="destructive">$&</strong>');
}

/** A paragraph that begins with what it answers. */
export function labelledMarkup(label: string, text = ''): string {
  return `<p><strong>${escapeMarkup(label)}:</strong> ${proseMarkup(text)}</p>`;
}

/** A list under a heading, or nothing when it is empty. Items are markup. */
export function headedList(heading: string, items: readonly string[], shown = items.length): string {
  return items.length === 0
    ? ''
    : `<article><h3>${proseMarkup(heading)}</h3>${foldedList(items, shown, 'of these')}</article>`;
}

/** A list of which the first few are in sight, the others behind a line that opens. Items are markup. */
export function foldedList(items: readonly string[], shown: number, what: string): string {
  const list = (some: readonly string[]) => `<ul>${some.map((item) => `<li>${item}</li>`).join('')}</ul>`;
  const rest = items.slice(shown);
  if (rest.length < 2) return list(items);
  return `${list(items.slice(0, shown))}<details><summary>${rest.length} more ${what}</summary>${list(rest)}</details>`;
}

interface Page {
  /** Of the window. */
  readonly title: string;
  /** What made it, and of what. */
  readonly about: string;
  readonly heading: string;
  readonly lead: string;
  /** What only this page has. */
  readonly style?: string;
  /** Markup. */
  readonly body: readonly string[];
}

const FILE_STYLE = `
.file{max-width:72rem;margin:0 auto;padding:1.75rem 1.5rem 4rem;display:grid;gap:1.25rem;grid-template-columns:minmax(0,1fr)}
.file>header{display:grid;gap:.35rem;margin-bottom:.5rem}.file>header h1{font-size:2rem}.about{display:flex;align-items:center;gap:.55rem;color:var(--soft);font-size:.9rem}.about svg{width:1.5rem;height:1.5rem;flex:none}
.file .card>*+*{margin-top:.9rem}.file .card>h2+p{margin-top:.3rem}.scroll{overflow-x:auto}
@media screen and (max-width:46rem){.file{padding:1.1rem 1rem 3rem}.file>header h1{font-size:1.5rem}}
@media print{.file{max-width:none;padding:0}.card{padding:.8rem 1rem}a{color:inherit;text-decoration:none}}
`;

/** In a box of 32. */
export const LOGO =
  '<rect width="32" height="32" rx="8" fill="#1f6feb"/><path d="M9 8v16M23 8v16M9 16h14" stroke="#fff" stroke-width="3.4" stroke-linecap="round"/>';

export function pageFile({ title, about, heading, lead, style = '', body }: Page): string {
  return [
    '<!doctype html>',
    '<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${escapeMarkup(title)}</title><style>${PAGE_STYLE}${FILE_STYLE}${style}</style></head><body><main class="file">`,
    `<header><p class="about"><svg viewBox="0 0 32 32" aria-hidden="true">${LOGO}</svg>${escapeMarkup(about)}</p>`,
    `<h1>${escapeMarkup(heading)}</h1><p class="soft">${escapeMarkup(lead)}</p></header>`,
    ...body.filter((part) => part !== ''),
    '</main></body></html>',
    '',
  ].join('\n');
}

/** The first cell names its row. Cells are markup; on a phone each says what column it is of. */
export function tableMarkup(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const head = columns.map((column) => `<th scope="col">${escapeMarkup(column)}</th>`);
  const lines = rows.map(([name = '', ...cells]) => {
    const rest = cells.map((cell, index) => {
      const label = cell === '' ? '' : escapeMarkup(columns[index + 1] ?? '');
      return `<td${label === '' ? '' : ` data-label="${label}"`}>${cell}</td>`;
    });
    return `<tr><th scope="row">${name}</th>${rest.join('')}</tr>`;
  });
  const top = columns.length === 0 ? '' : `<thead><tr>${head.join('')}</tr></thead>`;
  return `<table class="fit">${top}<tbody>${lines.join('\n')}</tbody></table>`;
}

export function sectionMarkup(heading: string, content: string): string {
  const id = heading.toLowerCase().replaceAll(/[^a-z]+/g, '-');
  return `<section class="card" aria-labelledby="${id}"><h2 id="${id}">${escapeMarkup(heading)}</h2>${content}</section>`;
}

const FINDINGS_STYLE = `
.file>h2{margin-top:1rem}.file article{background:var(--card);border:1px solid var(--line);border-left-width:5px;border-radius:14px;padding:1.1rem 1.25rem;overflow-wrap:anywhere;display:grid;gap:.55rem;grid-template-columns:minmax(0,1fr)}
.file :is(ul,ol){padding-left:1.2rem;display:grid;gap:.2rem}.file ul{list-style:disc}.file ol{list-style:decimal}.file small{color:var(--soft)}
article.critical{border-left-color:var(--bad)}article.warning{border-left-color:var(--mind)}article.info{border-left-color:var(--blue)}
.destructive,.critical .severity{color:var(--bad)}.warning .severity{color:var(--mind)}.info .severity{color:var(--blue)}
article code{background:var(--mute-bg);border-radius:4px;padding:.05rem .3rem}article pre code{background:none;padding:0}
`;

/** A page of findings: articles with the class of their severity. The body is markup. */
export function findingsPage(title: string, lead: string, body: readonly string[]): string {
  return pageFile({ title, about: 'hastack', heading: title, lead, style: FINDINGS_STYLE, body });
}
