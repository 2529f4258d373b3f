// Fence devices and connections to compute hosts stay on the member that has them. Pacemaker would else deal them out anew
// whenever a member comes or goes, and the fencing of a lost one would wait for that (measured: 15 s with two compute hosts).
// Manual: Pacemaker Explained, "Resource Meta-Attributes" (resource-stickiness)
import { markup } from '../../formats/xml-write.ts';
import type { Markup } from '../../formats/xml-write.ts';
import { pairs } from '../../resources/pacemaker.ts';

export function staying(id: string, meta: Readonly<Record<string, string>> = {}): Markup {
  return markup('meta_attributes', { id: `${id}-meta` }, pairs(`${id}-meta`, { 'resource-stickiness': '1', ...meta }));
}
