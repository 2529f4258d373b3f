import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { brokenAnchors, linkedFiles } from '../support/links.js';

describe('the pages of the manual', () => {
  it('link to files that are there', () => {
    const pages = execFileSync('git', ['ls-files', '*.md'], { encoding: 'utf8' }).trim().split('\n');
    const links = pages.flatMap((page) =>
      linkedFiles(page, readFileSync(page, 'utf8')).map((file) => ({ page, file })),
    );
    expect(links.length).toBeGreaterThan(100);
    expect(links.filter(({ file }) => !existsSync(file))).toEqual([]);
  });

  it('link to headings that exist', () => {
    const pages = execFileSync('git', ['grep', '-l', '](.*#', '*.md'], { encoding: 'utf8' }).trim().split('\n');
    expect(pages.flatMap((page) => brokenAnchors(page, (path) => readFileSync(path, 'utf8')))).toEqual([]);
    expect(brokenAnchors('a.md', () => '# One, two\n\n[a](#one-two) [b](b.md#three)')).toEqual(['a.md: b.md#three']);
  });

  it('exist where messages, alerts and examples name them', () => {
    const pattern = String.raw`docs/(guide|reference|design)/[a-z0-9-]+\.md(#[a-z0-9-]+)?`;
    const found = execFileSync('git', ['grep', '-ohE', pattern, 'src', 'examples', 'knowledge'], { encoding: 'utf8' });
    const links = [...new Set(found.trim().split('\n'))].map((link) => `[page](${link})`);
    expect(links.length).toBeGreaterThan(10);
    const index = links.join('\n');
    expect(linkedFiles('index.md', index).filter((file) => !existsSync(file))).toEqual([]);
    expect(brokenAnchors('index.md', (path) => (path === 'index.md' ? index : readFileSync(path, 'utf8')))).toEqual([]);
  });

  it('link to nothing in their code', () => {
    const page =
      'See [a](one.md) and ![b](../two.png), not `[c](three.md)`.\n\n    [d](four.md)\n\n[e](https://example.org)';
    expect(linkedFiles('docs/page.md', page)).toEqual(['docs/one.md', 'two.png']);
  });
});
