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
  ['Evacuation of 50 instances: the first', 'evacuation', 'firstSeconds'],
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
  ['30 compute hosts, 100 instances', 'large.empty'],
  ['With 1,000 instances', 'large.idle'],
  ['Before the lesson, with its unused services stopped', 'large.class'],
  ['With 200 screens', 'large.screens'],
];

export function timeRows(figures) {
  const rows = TIMES.map(([title, name, field = 'seconds']) => {
    const both = ['small', 'large'].map((size) => figures[`${size}.${name}`]);
    const [small, large] = both.map((figure) => figure?.[field]);
    if (small === undefined) return [title, '', time(large), '', ''];
    const memory = both[0].peakMiB === undefined ? '' : `${both.map(({ peakMiB }) => whole(peakMiB)).join(', ')} MiB`;
    return [title, time(small), time(large), (large / small).toFixed(1), memory];
  });
  return [['', 'Small', 'Large', 'Factor', 'Peak memory'], ...rows];
}

export function loadRows(figures) {
  const rows = STATES.map(([title, name]) => {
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
  return `${seconds.toFixed(seconds < 10 ? 1 : 0)} s`;
}

function whole(number) {
  return Math.round(number).toLocaleString('en');
}
