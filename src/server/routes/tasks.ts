// Repairs and drills: each is begun, says what it would do, and waits for an answer.
import { DrillName, DrillOffer, LastTask, TaskAnswer } from '../../console/contract/task.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

export function taskRoutes(behind: Pick<Behind, 'tasks'>): readonly Route[] {
  return [...beginRoutes(behind), ...answerRoutes(behind)];
}

function beginRoutes({ tasks }: Pick<Behind, 'tasks'>): readonly Route[] {
  return [
    route({
      method: 'POST',
      path: '/api/v1/repair',
      // It connects to all servers, and its journal is kept.
      role: 'act',
      summary: 'Finds out what `hastack recover` would do; /api/v1/task has the plan when it is there',
      input: NOTHING,
      answer: LastTask,
      handle(_, { name }) {
        tasks.repair(name);
        return { task: tasks.known };
      },
    }),
    route({
      method: 'GET',
      path: '/api/v1/drills',
      role: 'look',
      summary: 'The drills that can be made here',
      input: NOTHING,
      answer: DrillOffer,
      handle: () => tasks.offer(),
    }),
    route({
      method: 'POST',
      path: '/api/v1/drills',
      role: 'act',
      summary: 'Says what a drill would do, and waits for an answer',
      input: DrillName,
      answer: LastTask,
      handle({ name }, visitor) {
        tasks.drill(name, visitor.name);
        return { task: tasks.known };
      },
    }),
  ];
}

function answerRoutes({ tasks }: Pick<Behind, 'tasks'>): readonly Route[] {
  return [
    route({
      method: 'GET',
      path: '/api/v1/task',
      role: 'look',
      summary: 'The last repair or drill that was begun here: its plan, and how far it is',
      input: NOTHING,
      answer: LastTask,
      handle: () => ({ task: tasks.known }),
    }),
    route({
      method: 'POST',
      path: '/api/v1/task/answer',
      role: 'act',
      summary: 'Agrees to that plan, or not; answers when it has begun',
      input: TaskAnswer,
      answer: NOTHING,
      handle(answer) {
        tasks.answer(answer);
        return {};
      },
    }),
  ];
}
