// What only the page of the failure matrix has: its map, its matrix, and the script that fails things. States carry words beside
// their colour.
import program from '#programs/render/simulation-page.js';
import { MAP_STYLE } from './simulation-map.ts';

export const STYLE = `
.down{background:var(--bad-line);color:var(--bad)}.part{background:var(--bad-bg);color:var(--bad)}.long{background:var(--mind-line);color:var(--mind)}.short{background:var(--mind-bg);color:var(--mind)}.blink{background:var(--good-bg);color:var(--good)}
.matrix{font-size:.88rem}.matrix td{padding:.25rem .4rem;border:2px solid var(--card);border-radius:7px;min-width:4.1rem}.matrix :is(td,th) abbr{text-decoration:none}.matrix .quiet{color:var(--soft);font-size:.8rem}
.matrix summary{color:inherit;list-style:none;font-size:inherit;text-decoration:underline dotted;text-underline-offset:3px}.matrix th:first-child{position:sticky;left:0;background:var(--card);white-space:nowrap}.matrix small{color:inherit}
.why{min-width:17rem;max-width:26rem;padding:.4rem 0}.why ol{list-style:decimal;padding-left:1.2rem;margin:.25rem 0}.why small{display:block}.improve{font-weight:600}
.controls{display:flex;gap:.75rem;flex-wrap:wrap;margin:.8rem 0}.controls :is(label,select){max-width:100%}#failed{font-weight:650}#why{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,20rem),1fr));gap:0 1.5rem}
.tiles{margin:.7rem 0;display:grid;grid-template-columns:repeat(auto-fill,minmax(min(11rem,46%),1fr));gap:.5rem}.tile{border:1px solid var(--line);border-radius:10px;padding:.5rem .7rem}.tile :is(b,small,span){display:block}.tile small{color:inherit}.tile .state{font-weight:650;margin-top:.2rem}.tile.unaffected .state{font-weight:400;color:var(--soft)}
.map{width:100%;min-width:46rem;height:auto;display:block;margin-top:.8rem}.map .el[data-element]{cursor:pointer}.map .el:focus-visible{outline:none}.map .el:focus-visible>rect{stroke:var(--accent);stroke-width:3}.map .el.failed>rect{fill:var(--bad-line);stroke:var(--bad);stroke-width:2}.map .el.hit>rect{stroke:var(--bad);stroke-width:2;stroke-dasharray:4 3}.map .el.failed>text{fill:var(--bad)}
${MAP_STYLE}
@media screen and (max-width:46rem){.matrix td{border:0;padding:.3rem .5rem;border-radius:7px}.matrix .unaffected{display:none}.matrix th:first-child{position:static;white-space:normal}.matrix [data-label]{padding-left:11rem}.matrix [data-label]::before{color:inherit;left:.5rem;top:.35rem;width:10.2rem}}
@media print{.controls,#failed{display:none}td,.tile,.map rect{print-color-adjust:exact;-webkit-print-color-adjust:exact}.map{min-width:0}}
`;

/** Plain script of the page: no library, nothing fetched. A pair that has no row has the effect of its worse half. */
export const SCRIPT = program;
