// The log-in form, and the bar above every page except a screen.
import { remembered } from '../../console/browser.ts';
import { h } from '../../console/view.ts';
import type { Element } from '../../console/view.ts';
import { logIn, logOut, startSingleSignOn } from './actions.ts';
import { button, monitor, trouble } from './parts.ts';
import type { View } from './parts.ts';
import { TEXTS } from './texts.ts';
import type { PortalSession } from '../../model/portal.ts';

export function bar({ app, t }: View): Element {
  const user = app.state.session?.user;
  const other = app.state.language === 'en' ? 'ko' : 'en';
  const switchLanguage = (): void => {
    remembered('language', other);
    app.change({ language: other });
  };
  return h(
    'header',
    { key: 'bar', class: 'bar' },
    h(
      'div',
      {},
      h('img', { src: '/icon.svg', alt: '' }),
      h('span', { class: 'brand' }, t.title),
      user && h('span', { key: 'user', class: 'who soft' }, user.name),
      h(
        'button',
        { key: 'language', type: 'button', lang: other, on: { click: switchLanguage } },
        TEXTS[other].language,
      ),
      user && button(t.logOut, async () => logOut(app)),
    ),
  );
}

export function loginView({ app, t }: View, { domains, singleSignOn }: PortalSession): Element {
  const submit = (event: Event): void => {
    event.preventDefault();
    void logIn(app, event.currentTarget as HTMLFormElement);
  };
  const user = {
    name: 'user',
    autocomplete: 'username',
    autocapitalize: 'none',
    spellcheck: 'false',
    'data-first': true,
  };
  const password = { name: 'password', type: 'password', autocomplete: 'current-password' };
  const options = domains.map((name) => h('option', { value: name }, name === 'Default' ? t.ownAccounts : name));
  return h(
    'main',
    { key: 'login', class: 'login' },
    h(
      'form',
      { class: 'card', method: 'post', on: { submit } },
      monitor('running'),
      h('h1', {}, t.logIn),
      h('p', { class: 'soft' }, t.welcome),
      singleSignOn !== undefined && [
        h(
          'button',
          { key: 'sso', type: 'button', class: 'main', 'data-first': true, on: { click: startSingleSignOn } },
          singleSignOn,
        ),
        h('p', { key: 'or', class: 'soft or' }, t.orOwnAccount),
      ],
      h('label', {}, t.user, h('input', { ...user, required: true, maxlength: 255 })),
      h('label', {}, t.password, h('input', { ...password, required: true })),
      domains.length > 1 && h('label', {}, t.domain, h('select', { name: 'domain' }, options)),
      trouble(t, app.state.problem),
      h(
        'button',
        { key: 'submit', class: singleSignOn === undefined ? 'main' : '' },
        app.state.isLoggingIn === true ? t.loggingIn : t.logIn,
      ),
    ),
  );
}
