// The usage of the last days, for the console's chart. Changes nothing.
import { USAGE_DAYS } from '../console/contract/usage.ts';
import type { Usage } from '../console/contract/usage.ts';
import { usageFlow } from '../operations/usage/flow.ts';
import { isMetered } from '../model/telemetry.ts';
import type { UsageReport } from '../model/usage.ts';
import type { RunInput } from '../run/run.ts';

const DAY = 86_400;
const LARGEST = 5;
const UNKNOWN = { why: null, days: [], largest: [], gaps: [] };
const NO_HOURS = { vcpuHours: 0, memoryGiBHours: 0, diskGiBHours: 0, volumeGiBHours: 0 };

export async function recentUsage(input: RunInput): Promise<Usage> {
  if (!isMetered(input.cluster)) return { ...UNKNOWN, state: 'not-kept' };
  const to = Math.ceil(input.clock.now() / 1000);
  try {
    return chartOf(await usageFlow(input, { from: to - (to % DAY) - (USAGE_DAYS - 1) * DAY, to }));
  } catch (error) {
    return { ...UNKNOWN, state: 'silent', why: error instanceof Error ? error.message : String(error) };
  }
}

function chartOf({ from, days, courses, projects, gaps }: UsageReport): Usage {
  const users = [
    ...courses.map((course) => ({ ...course, id: `course ${course.name}`, isCourse: true })),
    ...projects.flatMap((each) =>
      each.course === null ? { ...each, name: each.name ?? each.id, isCourse: false } : [],
    ),
  ];
  return {
    state: 'known',
    why: null,
    days: Array.from({ length: USAGE_DAYS }, (_, index) => {
      const day = new Date(Date.parse(from) + index * DAY * 1000).toISOString().slice(0, 10);
      return days.find((each) => each.day === day) ?? { day, ...NO_HOURS };
    }),
    largest: users.toSorted((a, b) => b.vcpuHours - a.vcpuHours).slice(0, LARGEST),
    gaps: [...gaps],
  };
}
