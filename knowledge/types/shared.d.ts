/** The shared values of the signatures that the engine uses too. */
export const SHARED: { readonly 'host.cloud-programs': string };
