// Tuning profiles: `tuning: small | standard | large | vdi`. A profile is nothing but options that anybody could write
// under `services` and `config`, laid below what the spec says itself; `check --explain` lists each with its reason.
// The values are declared with the services (services/).
import type { FileOverrides, OptionValue, ServiceOptions } from '../model/cluster.ts';
import type { Defaults } from './defaults.ts';
import { own } from './lookup.ts';
import { optionsFor } from './services.ts';
import type { ProfileOption } from './services.ts';
import type { Profile } from './services/service.ts';

/** Options of a service that the profile gives and the spec does not. */
export function profileOptions(profile: Profile, service: string, asked: ServiceOptions): readonly ProfileOption[] {
  return optionsFor(profile).filter(
    (each) => each.service === service && each.file === undefined && own(asked, each.option) === undefined,
  );
}

interface Tuning {
  readonly defaults: Defaults;
  /** Files that the operator brings, which a profile does not change. */
  readonly leaves: readonly string[];
}

/** The files of the spec with the options of the profile that they do not set themselves. */
export function withProfile(profile: Profile, files: FileOverrides, { defaults, leaves }: Tuning): FileOverrides {
  return optionsFor(profile).reduce<FileOverrides>((all, { file, section, option, value, why }) => {
    if (file === undefined || leaves.includes(file)) return all;
    const options = own(own(all, file), section);
    if (options !== undefined && Object.hasOwn(options, option)) return all;
    const at = ['config', file, section, option].filter((part) => part !== '');
    defaults.take<OptionValue>(at, undefined, { value, why });
    return { ...all, [file]: { ...own(all, file), [section]: { ...options, [option]: value } } };
  }, files);
}
