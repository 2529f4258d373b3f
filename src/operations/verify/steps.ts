// What is verified, in this order. Each step says which services and earlier steps it needs.
import type { VerifyStep } from './step.ts';
import { accountStep, logInStep, quotaStep } from './steps/account.ts';
import { consoleStep } from './steps/console.ts';
import { dashboardStep } from './steps/dashboard.ts';
import { desktopStep } from './steps/desktop.ts';
import { imageStep } from './steps/image.ts';
import { flavorStep, instancesStep, keyStep } from './steps/instances.ts';
import { loadBalancerStep } from './steps/load-balancer.ts';
import { migrationStep } from './steps/migration.ts';
import { networkStep, routerStep, securityGroupStep } from './steps/networks.ts';
import { objectStep } from './steps/object.ts';
import { betweenStep, floatingAddressStep, outsideStep, outwardStep } from './steps/reach.ts';
import { resizeStep } from './steps/resize.ts';
import { secretStep } from './steps/secret.ts';
import { snapshotStep } from './steps/snapshot.ts';
import { stackStep } from './steps/stack.ts';
import { alarmStep, measureStep } from './steps/telemetry.ts';
import { attachStep, detachStep, encryptedVolumeStep, volumeStep } from './steps/volume.ts';
import { singleSignOnStep } from './steps/single-sign-on.ts';

export const VERIFY_STEPS: readonly VerifyStep[] = [
  logInStep,
  accountStep,
  quotaStep,
  networkStep,
  routerStep,
  securityGroupStep,
  keyStep,
  flavorStep,
  imageStep,
  instancesStep,
  floatingAddressStep,
  outsideStep,
  betweenStep,
  outwardStep,
  loadBalancerStep,
  consoleStep,
  desktopStep,
  volumeStep,
  attachStep,
  secretStep,
  encryptedVolumeStep,
  migrationStep,
  detachStep,
  snapshotStep,
  resizeStep,
  measureStep,
  alarmStep,
  stackStep,
  objectStep,
  dashboardStep,
  singleSignOnStep,
];
