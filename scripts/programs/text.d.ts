/** The text of a host program, imported as `#programs/PATH`. */
declare const text: string;
export default text;
