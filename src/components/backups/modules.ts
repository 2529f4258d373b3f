// The Python modules, by name.
import addresses from '#programs/backups/programs/addresses.py';
import agent from '#programs/backups/programs/agent.py';
import agents from '#programs/backups/programs/agents.py';
import appendOnly from '#programs/backups/programs/append_only.py';
import catalog from '#programs/backups/programs/catalog.py';
import ceph from '#programs/backups/programs/ceph.py';
import check from '#programs/backups/programs/check.py';
import choice from '#programs/backups/programs/choice.py';
import cloud from '#programs/backups/programs/cloud.py';
import controlPlane from '#programs/backups/programs/control_plane.py';
import disks from '#programs/backups/programs/disks.py';
import expiry from '#programs/backups/programs/expiry.py';
import glance from '#programs/backups/programs/glance.py';
import exporter from '#programs/backups/programs/export.py';
import exportRbd from '#programs/backups/programs/export_rbd.py';
import guests from '#programs/backups/programs/guests.py';
import imageRestore from '#programs/backups/programs/image_restore.py';
import images from '#programs/backups/programs/images.py';
import inventory from '#programs/backups/programs/inventory.py';
import job from '#programs/backups/programs/job.py';
import keys from '#programs/backups/programs/keys.py';
import parallel from '#programs/backups/programs/parallel.py';
import proof from '#programs/backups/programs/proof.py';
import records from '#programs/backups/programs/records.py';
import report from '#programs/backups/programs/report.py';
import repository from '#programs/backups/programs/repository.py';
import restore from '#programs/backups/programs/restore.py';
import restoring from '#programs/backups/programs/restoring.py';
import retention from '#programs/backups/programs/retention.py';
import room from '#programs/backups/programs/room.py';
import scheduler from '#programs/backups/programs/scheduler.py';
import settings from '#programs/backups/programs/settings.py';
import surroundings from '#programs/backups/programs/surroundings.py';
import take from '#programs/backups/programs/take.py';
import tpm from '#programs/backups/programs/tpm.py';
import variables from '#programs/backups/programs/variables.py';

export const AGENT_MODULES = { agent, ceph, disks, export: exporter, guests, room, settings, tpm, variables };

/** Beside those of the agent. */
export const SCHEDULER_MODULES = {
  addresses,
  agents,
  append_only: appendOnly,
  catalog,
  check,
  choice,
  cloud,
  control_plane: controlPlane,
  expiry,
  glance,
  image_restore: imageRestore,
  images,
  export_rbd: exportRbd,
  inventory,
  job,
  keys,
  parallel,
  proof,
  records,
  report,
  repository,
  restore,
  restoring,
  retention,
  scheduler,
  surroundings,
  take,
};
