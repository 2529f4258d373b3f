// The campus benchmark's tables for bench/table.mjs, as rows of cells, from the figures that its steps noted.
import { median } from '../lib/results.mjs';

/** Title, figure and field. */
const TIMES = [
  ['`status`', 'status'],
  ['`plan`, without changes', 'plan'],
  ['`apply`, without changes', 'apply'],
  ['`usage`', 'usage'],
  ['`doctor`, with all logs since the deployment', 'doctor'],
  ["The console's Instances page", 'console'],
  ['The plan of a drain, in the console', 'maintenance'],
  ["The inventory of the backups' first run", 'backups'],
  ['Creating a course without instances', 'course'],
  ['Ending it', 'end'],
  ['Evacuation of a host with about 60 instances: the first', 'evacuation', 'firstSeconds'],
  ['The last', 'evacuation'],
  ["Lesson: the slowest student's log-in", 'lesson', 'slowestLogInSeconds'],
  ["The teacher's log-in, until her class shows", 'lesson', 'classSeconds'],
  ['Start all, until every desktop runs', 'lesson', 'startSeconds'],
  ['Start all, until every screen is open', 'lesson'],
  ["Power cut of the edge's host, until every screen is back", 'edge'],
];
const STATES = [
  ['3 compute hosts', 'small.empty'],
  ['With 100 instances', 'small.idle'],
  ['Before the lesson, with its unused services stopped', 'small.class'],
  ['With 20 screens', 'small.screens'],
  ['30 compute hosts just after their deployment, 100 instances', 'large.empty'],
  ['With 1,000 instances', 'large.idle'],
  ['With 1,000 instances, before the lesson', 'large.class'],
  ['With 200 screens', 'large.screens'],
];

export function timeRows(figures) {
  const rows = TIMES.map(([title, name, field = 'seconds']) => {
    const both = ['small', 'large'].map((size) => figures[`${size}.${name}`]);
    const [small, large] = both.map((figure) => figure?.[field]);
    const peaks = both.flatMap((figure) => figure?.peakMiB ?? []);
    const memory = peaks.length === 0 ? '' : `${peaks.map(whole).join(', ')} MiB`;
    return [title, time(small), time(large), small && large ? (large / small).toFixed(1) : '', memory];
  });
  return [['', 'Small', 'Large', 'Factor', 'Peak memory'], ...rows];
}

export function loadRows(figures) {
  const rows = STATES.filter(([, name]) => name in figures).map(([title, name]) => {
    const { cores, memoryMiB, database, messaging, cache, queues } = figures[name];
    return [title, cores.toFixed(2), ...[memoryMiB, database, messaging, cache, queues].map(whole)];
  });
  return [['', 'Cores', 'MiB', 'MariaDB', 'RabbitMQ', 'memcached', 'Replicated queues'], ...rows];
}

export function rallyRows(figures) {
  const runs = Object.entries(figures);
  const rows = [...new Set(runs.map(([name]) => name.split('.')[1]))].map((variant) => {
    const own = runs.filter(([name]) => name.split('.')[1] === variant).map(([, figure]) => figure);
    return [
      variant,
      own.map(({ tokens }) => tokens.toFixed(0)).join(', '),
      own.map(({ boots }) => (boots * 60).toFixed(0)).join(', '),
      String(own.reduce((sum, { errors }) => sum + errors, 0)),
      whole(median(own.map(({ memoryMiB }) => memoryMiB))),
    ];
  });
  return [['', 'Tokens per second', 'Boots and lists per minute', 'Errors', 'MiB'], ...rows];
}

function time(seconds) {
  if (seconds === undefined) return '';
  return `${seconds.toFixed(seconds < 10 ? 1 : 0)} s`;
}

function whole(number) {
  return Math.round(number).toLocaleString('en');
}
