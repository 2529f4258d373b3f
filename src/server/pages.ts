// The two HTML pages there are: the one that asks for a link, all that is shown to who is not logged in, and the empty page
// that the scripts fill, with the first state in it, so that it is there at once.
import { createHash } from 'node:crypto';
import { escapeMarkup, LOGO } from '../lib/markup.ts';
import { PAGE_STYLE } from '../lib/page-style.ts';
import { languageOf, TEXTS } from '../console/texts/languages.ts';
import type { Texts } from '../console/texts/en.ts';
import type { PasswordTrouble } from './access.ts';

const ICON = `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">${LOGO}</svg>`)}`;
const HEAD = `<meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="${ICON}">`;

const LOG_IN_STYLE = `${PAGE_STYLE}
.door{min-height:100vh;display:grid;place-items:center;padding:1.5rem}
.door main{max-width:27rem;width:100%}
.door form{display:flex;gap:.5rem;margin-top:1.25rem}.door input{flex:1;min-width:0}
.door .password{display:grid;gap:.7rem;margin-bottom:1.25rem;padding-bottom:1.5rem;border-bottom:1px solid var(--line)}.door label{display:grid;gap:.2rem}
`;
/** Of the style that stands in the log-in page itself, for its policy. */
export const LOG_IN_STYLE_HASH = createHash('sha256').update(LOG_IN_STYLE).digest('base64');

export type LogInTrouble = 'unknown' | 'too-many' | PasswordTrouble;

interface Door {
  readonly trouble: LogInTrouble | undefined;
  /** Users of Keystone may log in. */
  readonly passwords: boolean;
}

export function logInPage(acceptLanguage: string | undefined, { trouble, passwords }: Door): string {
  const language = languageOf([acceptLanguage ?? '']);
  const { logIn } = TEXTS[language];
  const said = trouble === undefined ? '' : `<p class="trouble" role="alert">${escapeMarkup(logIn[trouble])}</p>`;
  return [
    `<!doctype html><html lang="${language}"><head>${HEAD}<title>hastack</title><style>${LOG_IN_STYLE}</style></head>`,
    `<body class="door"><main class="card"><p class="brand">hastack</p><h1>${escapeMarkup(logIn.title)}</h1>`,
    `${said}${passwords ? passwordForm(logIn) : ''}<p>${escapeMarkup(logIn.how)}</p>`,
    `<form method="post" action="/log-in"><input name="token" required autocomplete="off" spellcheck="false" aria-label="${escapeMarkup(logIn.field)}" placeholder="${escapeMarkup(logIn.field)}"><button${passwords ? '' : ' class="main"'}>${escapeMarkup(logIn.enter)}</button></form>`,
    '</main></body></html>\n',
  ].join('\n');
}

function passwordForm(say: Texts['logIn']): string {
  const field = (label: string, attributes: string): string =>
    `<label>${escapeMarkup(label)}<input required ${attributes}></label>`;
  return [
    '<form class="password" method="post" action="/log-in">',
    field(say.user, 'name="user" autocomplete="username" autocapitalize="none" spellcheck="false" autofocus'),
    field(say.password, 'name="password" type="password" autocomplete="current-password"'),
    field(say.domain, 'name="domain" value="Default" spellcheck="false"'),
    `<button class="main">${escapeMarkup(say.enter)}</button></form>`,
  ].join('');
}

/** Sent with the cookie. Browsers send a strict cookie only with a request that a page of ours begins: this is that page. */
export function enteredPage(): string {
  return `<!doctype html><html lang="en"><head>${HEAD}<meta http-equiv="refresh" content="0;url=/"><title>hastack</title></head><body><a href="/">hastack</a></body></html>\n`;
}

export interface Shell {
  readonly cluster: string;
  /** Addresses. */
  readonly script: string;
  readonly style: string;
  /** JSON documents by the id under which the scripts find them. */
  readonly data: Readonly<Record<string, string>>;
  /** The map of the cluster, as markup of our own. */
  readonly map: string;
}

export function shellPage({ cluster, script, style, data, map }: Shell): string {
  const documents = Object.entries(data).map(
    ([id, json]) => `<script type="application/json" id="${id}">${json.replaceAll('<', String.raw`\u003c`)}</script>`,
  );
  return [
    `<!doctype html><html lang="en"><head>${HEAD}<title>${escapeMarkup(cluster)} · hastack</title>`,
    `<link rel="stylesheet" href="${style}"><script type="module" src="${script}"></script></head>`,
    '<body><div id="app"></div><noscript>This page needs JavaScript. <code>hastack status</code> says the same in a terminal.</noscript>',
    `<template id="map">${map}</template>`,
    ...documents,
    '</body></html>\n',
  ].join('\n');
}
