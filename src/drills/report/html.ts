// The drill report as one HTML file: no scripts, no assets, nothing fetched. Drawn from the JSON report alone.
import { escapeMarkup as escape, pageFile, sectionMarkup, tableMarkup } from '../../lib/markup.ts';
import type { DrillReport, DrillResult } from '../../model/drill.ts';
import { chip, drillSection, noticed } from './drill-section.ts';
import { count, duration } from './figures.ts';
import { STYLE } from './style.ts';

export function htmlReport(report: DrillReport): string {
  const when = report.startedAt.replace('T', ' ').replace(/\.\d+Z$/, ' UTC');
  const where = report.lab ? 'on twin hosts' : 'on the real hosts';
  return pageFile({
    title: `Drills of ${report.cluster}: ${headline(report)}`,
    about: `Drills of ${report.cluster}`,
    heading: headline(report),
    lead: `${when}, ${where} · run ${report.runId}`,
    style: STYLE,
    body: [summary(report), ...report.drills.map(drillSection), surroundings(report), HOW],
  });
}

/** `All 4 drills passed`, `1 of 4 drills failed, 1 inconclusive` */
export function headline(report: DrillReport): string {
  const total = report.drills.length;
  const of = (verdict: DrillResult['verdict']): number =>
    report.drills.filter((drill) => drill.verdict === verdict).length;
  if (total === 0) return 'No drill was run';
  const tolerated = report.drills.filter((drill) => drill.tolerated !== undefined).length;
  const caveat = tolerated === 0 ? '' : `, ${total === 1 ? 'but' : tolerated} only with the twins' tolerance`;
  if (of('pass') === total) return `${total === 1 ? 'The drill' : `All ${total} drills`} passed${caveat}`;
  const parts = [
    of('fail') > 0 ? `${of('fail')} of ${total} drills failed` : `${of('pass')} of ${total} drills passed`,
    of('inconclusive') > 0 ? `${of('inconclusive')} inconclusive` : '',
    of('refused') > 0 ? `${of('refused')} refused` : '',
  ];
  return parts.filter((part) => part !== '').join(', ');
}

function summary({ drills }: DrillReport): string {
  const rows = drills.map((drill) => {
    const writes = drill.probes.find((probe) => probe.lostWrites !== undefined);
    const [most = drill.probes.length === 0 ? '' : 'nothing'] = noticed(drill);
    return [
      `<a href="#${escape(drill.name)}">${escape(drill.title)}</a><small>${escape(drill.fault.target)}</small>`,
      `${chip(drill.verdict)}${drill.tolerated === undefined ? '' : "<small>only with the twins' tolerance</small>"}`,
      most,
      writes === undefined ? '' : `${count(writes.lostWrites ?? 0)} of ${count(writes.acknowledgedWrites ?? 0)}`,
      drill.probes.length === 0 ? '' : escape(drill.serviceRestoredBy),
      drill.healSeconds === null ? '' : duration(drill.healSeconds),
    ];
  });
  if (rows.length === 0) return '';
  const columns = ['Drill', 'Verdict', 'Users noticed most', 'Writes lost', 'Service restored by', 'Healthy after'];
  return `<section class="card" aria-label="Summary">${tableMarkup(columns, rows)}</section>`;
}

function surroundings(report: DrillReport): string {
  const versions = Object.entries(report.versions).map(([name, version]) => [
    escape(name),
    `<code>${escape(version)}</code>`,
  ]);
  const differences = report.twinProfile.map((twin) => [
    `<code>${escape(twin.option)}</code>`,
    escape(twin.real),
    escape(twin.twin),
    escape(twin.reason),
  ]);
  const parts = [
    report.tolerance === 1
      ? ''
      : `<p class="soft">Limits and predictions were multiplied by ${report.tolerance}: this run judges order, loss and healing.</p>`,
    `<h3>To repeat it</h3><pre><code>${escape(report.command)}</code></pre>`,
    versions.length === 0 ? '' : `<h3>Versions</h3>${tableMarkup([], versions)}`,
    differences.length === 0
      ? ''
      : `<h3>Where twins differ from the real hosts</h3>${tableMarkup(['Option', 'Real', 'Twin', 'Why'], differences)}`,
  ];
  return sectionMarkup('What this was measured on', parts.join('\n'));
}

const HOW = `<footer class="small soft"><p>Requests are sent on schedule whatever is outstanding; an answer after the deadline counts as failed.
“Away, longest” is the longest interval between the send times of two successive successful requests, less one period;
for writes also the longest time without an acknowledgement. “Away, in all” is the sum of the intervals in which a request failed.
The control probe talks to an echo server that no fault touches: when it misses more than 100 ms or a third of the strictest limit,
the attempt proves nothing and is repeated.</p></footer>`;
