import { dirname, join, normalize } from 'node:path';
import { lexer, walkTokens } from 'marked';

/** The files that a page links to, as paths from the project's root. What stands in code is no link. */
export function linkedFiles(page: string, markdown: string): string[] {
  const targets: string[] = [];
  void walkTokens(lexer(markdown), (token) => {
    if (token.type !== 'link' && token.type !== 'image') return;
    const target = (token['href'] as string).split('#')[0] ?? '';
    if (target !== '' && !/^[a-z]+:/.test(target)) targets.push(normalize(join(dirname(page), target)));
  });
  return targets;
}

/** The links of a page whose `#fragment` matches no heading of their target. */
export function brokenAnchors(page: string, read: (path: string) => string): string[] {
  const broken: string[] = [];
  void walkTokens(lexer(read(page)), (token) => {
    if (token.type !== 'link') return;
    const [target = '', anchor] = (token['href'] as string).split('#');
    if (anchor === undefined || /^[a-z]+:/.test(target)) return;
    const markdown = read(target === '' ? page : join(dirname(page), target));
    if (!anchorsOf(markdown).includes(anchor)) broken.push(`${page}: ${target}#${anchor}`);
  });
  return broken;
}

function anchorsOf(markdown: string): string[] {
  return [...markdown.matchAll(/^#+ (.*)/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}
