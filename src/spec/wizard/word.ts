// A validated name as a YAML scalar. Free text needs JSON.stringify instead.

/** As YAML reads it as text: a name may be a number or a truth value. */
export function word(text: string): string {
  return /^[A-Za-z]/.test(text) && !/^(true|false|null|yes|no|on|off|y|n)$/i.test(text) ? text : `'${text}'`;
}
