// Services that hang: their units are active, and their checks stay red. A service that lost its database or its broker
// in a way that no end told it of may wait for the kernel to give up, a quarter of an hour. So what stays red is
// restarted, when all that it needs is well: one host at a time, and services in the order in which they need each
// other. Pure, but for what it is given to read.
import type { HostView, Recovery, RecoveryOptions, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';
import type { Script } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { restartUnitScript } from '../../resources/unit-scripts.ts';

const RESTART_SECONDS = 180;
/** Services look for another broker or database by themselves: oslo.messaging and HAProxy take up to half a minute. */
const PATIENCE_SECONDS = 90;
/** What was mended just now needs a moment until it is called well. */
const PROVIDER_SECONDS = 30;
/** The same service serves again on a host where it was restarted so lately: the others are not waited for. */
const PROOF_SECONDS = 300;

export interface ServiceCheck {
  readonly component: string;
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
  /** The unit to restart when it stays red. */
  readonly restarts?: string;
}

export interface ServiceEvidence {
  readonly checks: readonly ServiceCheck[];
  /** Units that run, and for how many seconds. */
  readonly ages: ReadonlyMap<string, number>;
}

export interface HangingOptions {
  /** Per host: what asks it, and the units that may be restarted. */
  readonly health: ReadonlyMap<
    string,
    {
      readonly script: Script;
      readonly units: readonly string[];
      readonly parse: (output: string) => readonly ServiceCheck[];
    }
  >;
  /** Ids of components, each after those it needs. */
  readonly order: readonly string[];
  /** Ids of components that must be well before any service is blamed: databases, brokers, addresses. */
  readonly providers: readonly string[];
}

const AGE = 'age-of';

export function hangingServices(options: HangingOptions): Recovery<ServiceEvidence> {
  return {
    id: 'services',
    needs: options.providers,
    last: true,
    hosts: [...options.health.keys()],
    read: (host) => {
      const { script = { text: ':' }, units = [] } = options.health.get(host) ?? {};
      const ages = sh`for unit in ${units}; do
  since=$(systemctl show --timestamp=unix -P ActiveEnterTimestamp -- "$unit" | tr -d @)
  if systemctl --quiet is-active -- "$unit"; then echo ${AGE} "$unit" $(($(date +%s) - since)); fi
done`;
      return { timeout: (script.timeout ?? 60) + 20, text: `${units.length === 0 ? '' : ages}\n${script.text}` };
    },
    parse: (host, output) => ({
      checks: options.health.get(host)?.parse(output) ?? [],
      ages: new Map(
        output.split('\n').flatMap((line): readonly (readonly [string, number])[] => {
          const [head, unit = '', age = ''] = line.split(' ');
          return head === AGE ? [[unit, Number(age)]] : [];
        }),
      ),
    }),
    decide: (views, given) => ({ ...decideHanging(options, views, given), evidence: [] }),
  };
}

interface Service {
  readonly host: string;
  readonly component: string;
  readonly unit: string;
  readonly ok: boolean;
  readonly detail: string;
  readonly age: number;
}

export function decideHanging(
  { order, providers }: Pick<HangingOptions, 'order' | 'providers'>,
  views: readonly HostView<ServiceEvidence>[],
  { waited }: RecoveryOptions,
): RecoveryVerdict {
  const checks = views.flatMap((view) => (view.read ? view.view.checks : []));
  const lacking = checks.find(({ ok, component }) => !ok && providers.includes(component));
  // A restart would help nobody. What stays red is told at the end.
  if (lacking !== undefined)
    return waited < PROVIDER_SECONDS
      ? { kind: 'wait', reason: `${lacking.name}: ${lacking.detail}` }
      : { kind: 'nothing-to-do', left: [] };
  const services = views.flatMap(servicesOf);
  const [first] = services
    .filter(({ ok }) => !ok)
    .toSorted((a, b) => order.indexOf(a.component) - order.indexOf(b.component));
  if (first === undefined) return { kind: 'nothing-to-do', left: [] };
  // Those of later components may only be red because of it.
  const hanging = services.filter(({ ok, component }) => !ok && component === first.component);
  const proven = services.some(({ ok, unit, age }) => ok && unit === first.unit && age < PROOF_SECONDS);
  const ready = hanging.filter(({ age }) => age >= PATIENCE_SECONDS);
  const [step, ...more] = ready.map(restartStep);
  if (step === undefined || (waited < PROVIDER_SECONDS + PATIENCE_SECONDS && !proven))
    return { kind: 'wait', reason: `${first.unit} on ${first.host} is reconnecting: ${first.detail}` };
  return { kind: 'steps', steps: [step, ...more], warnings: [], left: [] };
}

function servicesOf(view: HostView<ServiceEvidence>): readonly Service[] {
  if (!view.read) return [];
  const { checks, ages } = view.view;
  return checks.flatMap(({ restarts: unit, component, ok, detail }) => {
    const age = unit === undefined ? undefined : ages.get(unit);
    return unit === undefined || age === undefined ? [] : [{ host: view.host, component, unit, ok, detail, age }];
  });
}

function restartStep({ host, unit }: Service): RecoveryStep {
  return {
    host,
    does: `restart ${unit}, which runs and does not serve`,
    script: {
      timeout: RESTART_SECONDS + 30,
      text: restartUnitScript({ name: unit, startTimeout: RESTART_SECONDS }),
    },
  };
}
