/** The text of a host program, imported as `#programs/PATH` or `#bundles/NAME`. */
declare const text: string;
export default text;
