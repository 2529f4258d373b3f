// The shell scripts that build images. Constant texts: everything variable comes in as a positional parameter.
// They run under flock (one build of an image at a time), in mount and process namespaces of their own (a kill
// at any moment leaves no mount and no process) and rename the finished image into place at the very end.
// Manuals: mmdebstrap(1), unshare(1), mount(8) (overlay: volatile), invoke-rc.d(8) (policy-rc.d).
import goldenBase from '#programs/lab/golden-base.sh';
import goldenLayer from '#programs/lab/golden-layer.sh';

/** Parameters: final directory, building directory, then everything for mmdebstrap (the target is last but mirrors). */
export const BASE_SCRIPT = goldenBase;

/** Parameters: final directory, building directory, root of the base, directory for packages, package names. */
export const LAYER_SCRIPT = goldenLayer;
